namespace ElementWaitsInAWrapper.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<(long Due, byte[] Job)> _delayed = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Delay(long due) => _delayed.Enqueue((due, _ready.Dequeue()));

        public void Wake() => _ready.Enqueue(_delayed.Dequeue().Job);
    }
}

namespace ElementWaitsInAWrapper.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<(long Due, byte[] Job)> _delayed = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Delay(long due) => _delayed.Enqueue((due, _ready.Dequeue()));

        public void Wake() => _ready.Enqueue(_delayed.Dequeue().Job);

        public int Drop()
        {
            var item = _delayed.Dequeue(); // MT2008
            return item.Job.Length;
        }
    }
}

namespace ElementPassesThreeStages.Correct
{
    public sealed record Flight(byte[] Body, long SentAt);

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Dictionary<long, Flight> _sent = [];
        private readonly PriorityQueue<Flight, long> _cooling = new();
        private readonly Stack<byte[]> _retries = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send(long now) => _sent.Add(now, new Flight(_ready.Dequeue(), now));

        public void Fail(long id)
        {
            if (_sent.Remove(id, out var flight))
                _cooling.Enqueue(flight, id);
        }

        public void Wake() => _retries.Push(_cooling.Dequeue().Body);

        public void Retry() => _ready.Enqueue(_retries.Pop());
    }
}

namespace ElementPassesThreeStages.Faulty
{
    public sealed record Flight(byte[] Body, long SentAt);

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Dictionary<long, Flight> _sent = [];
        private readonly PriorityQueue<Flight, long> _cooling = new();
        private readonly Stack<byte[]> _retries = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send(long now) => _sent.Add(now, new Flight(_ready.Dequeue(), now));

        public void Fail(long id)
        {
            if (_sent.Remove(id, out var flight))
                _cooling.Enqueue(flight, id);
        }

        public void Wake() => _retries.Push(_cooling.Dequeue().Body);

        public void Retry() => _ready.Enqueue(_retries.Pop());

        public void Abort() => _cooling.Clear(); // MT2008
    }
}

namespace OnlyOneOfTwoStagesIsCounted.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _parked = [];
        private readonly Stack<byte[]> _free = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Park() => _parked.Add(_ready.Dequeue());

        public void Resume()
        {
            foreach (var item in _parked)
                _ready.Enqueue(item);
            _parked.Clear();
        }

        public void Finish()
        {
            var item = _ready.Dequeue();
            _bytes -= item.Length;
            _free.Push(item); // MT5001
        }

        public byte[] Rent() => _free.Pop();
    }
}

namespace ElementsMoveThroughALocalList.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly PriorityQueue<byte[], int> _later = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Park()
        {
            var batch = new List<byte[]>();
            while (_ready.TryDequeue(out var item))
                batch.Add(item);
            foreach (var item in batch)
                _later.Enqueue(item, 0);
        }

        public void Wake() => _ready.Enqueue(_later.Dequeue());
    }
}

namespace HelpersDoTheHalvesOfAMove.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<(int Tries, byte[] Job)> _later = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Delay() => Park(Take());

        public void Wake() => _ready.Enqueue(_later.Dequeue().Job);

        private byte[] Take() => _ready.Dequeue();

        private void Park(byte[] job) => _later.Enqueue((1, job));
    }
}

namespace WrappedElementWaitsInAField.Correct
{
    public sealed record Flight(byte[] Body);

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private Flight? _current;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Start()
        {
            if (_current is null)
                _current = new Flight(_ready.Dequeue());
        }

        public void Retry()
        {
            if (_current is null)
                return;
            _ready.Enqueue(_current.Body);
            _current = null;
        }

        public void Finish()
        {
            if (_current is null)
                return;
            _bytes -= _current.Body.Length;
            _current = null;
        }
    }
}

namespace WrappedElementWaitsInAField.Faulty
{
    public sealed record Flight(byte[] Body);

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private Flight? _current;

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Start()
        {
            if (_current is null)
                _current = new Flight(_ready.Dequeue());
        }

        public void Retry()
        {
            if (_current is null)
                return;
            _ready.Enqueue(_current.Body);
            _current = null;
        }

        public void Finish()
        {
            if (_current is null)
                return;
            _bytes -= _current.Body.Length;
            _current = null;
        }

        public void Abort() => _current = null; // MT5001
    }
}

namespace FactoryWrapsTheElement.Correct
{
    public sealed record Flight(byte[] Body)
    {
        public static Flight Of(byte[] body) => new(body);
    }

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<Flight> _sent = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send() => _sent.Enqueue(Flight.Of(_ready.Dequeue())); // MT5001

        public void Retry() => _ready.Enqueue(_sent.Dequeue().Body);
    }
}

namespace ElementWaitsInAnArray.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly byte[]?[] _window = new byte[8][];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send(int at) => _window[at] = _ready.Dequeue(); // MT5001

        public void Retry(int at)
        {
            _ready.Enqueue(_window[at]!);
            _window[at] = null;
        }
    }
}

namespace ElementWaitsInAnArray.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly byte[]?[] _window = new byte[8][];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send(int at) => _window[at] = _ready.Dequeue(); // MT5001

        public void Retry(int at)
        {
            _ready.Enqueue(_window[at]!);
            _window[at] = null;
        }

        public void Drop() => _ready.Dequeue(); // MT2008
    }
}

namespace ElementWaitsInANestedQueue.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Dictionary<int, Queue<byte[]>> _byPeer = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Send(int peer) => _byPeer[peer].Enqueue(_ready.Dequeue()); // MT5001

        public void Retry(int peer) => _ready.Enqueue(_byPeer[peer].Dequeue());
    }
}

namespace ElementsAreSealedAsABatch.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<byte[][]> _sealed = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Seal()
        {
            _sealed.Enqueue(_ready.ToArray());
            _ready.Clear(); // MT5001
        }

        public void Acknowledge()
        {
            foreach (var item in _sealed.Dequeue())
                _bytes -= item.Length;
        }
    }
}

namespace PayloadLeavesItsStoredCost.Correct
{
    public sealed record Weighted(byte[] Body, long Cost);

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Stack<Weighted> _active = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _active.Pop().Cost;

        public void Start()
        {
            var item = _ready.Dequeue();
            _active.Push(new(item, item.Length));
        }

        public void Requeue()
        {
            var item = _active.Pop(); // MT5001
            _bytes -= _ready.Dequeue().Length;
            _ready.Enqueue(item.Body);
        }
    }
}

namespace OnlyAChecksumMoves.Faulty
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<int> _sums = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Finish() => _bytes -= _ready.Dequeue().Length;

        public void Drop() => _sums.Enqueue(_ready.Dequeue().GetHashCode()); // MT2008

        public int Next() => _sums.Dequeue();
    }
}

namespace ElementHasAReferenceCount.Correct
{
    public sealed class Shared(byte[] body, int readers)
    {
        public byte[] Body { get; } = body;

        public bool Release() => Interlocked.Decrement(ref readers) == 0;
    }

    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly Queue<Shared> _deliveries = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Publish(byte[] body, int readers)
        {
            var shared = new Shared(body, readers);
            _bytes += body.Length;
            for (var i = 0; i < readers; i++)
                _deliveries.Enqueue(shared);
        }

        public void Deliver()
        {
            var shared = _deliveries.Dequeue(); // MT5001
            if (shared.Release())
                _bytes -= shared.Body.Length;
        }
    }
}

namespace NextClassTakesOverTheCount.Correct
{
    public sealed class Outbox(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);

        public void Forward(Wire wire) => wire.Adopt(_ready.Dequeue()); // MT5001
    }

    public sealed class Wire(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _sent = new();

        public void Adopt(byte[] item) => _sent.Enqueue(item); // MT5001

        public void Acknowledge() => trace.Subtract(_sent.Dequeue().Length);
    }
}

namespace ReaderCountsWhatItReturns.Correct
{
    public sealed class Reader(MemoryTrace trace, int length)
    {
        public byte[] Read()
        {
            trace.Add(length);
            return new byte[length];
        }
    }

    public sealed class Window(Reader reader, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Load() => _ready.Enqueue(reader.Read()); // MT5001

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);
    }
}

namespace ReaderCountsWhatItReturns.Faulty
{
    public sealed class Reader(MemoryTrace trace, int length)
    {
        public byte[] Read()
        {
            trace.Add(length);
            var item = new byte[length];
            trace.Subtract(length);
            return item;
        }
    }

    public sealed class Window(Reader reader, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Load() => _ready.Enqueue(reader.Read()); // MT2008

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);
    }
}

namespace CallerSubtractsWhatItTakes.Correct
{
    public sealed class Outbox(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);

        public byte[] Take() => _ready.Dequeue(); // MT5001
    }

    public sealed class Wire(Outbox outbox, MemoryTrace trace)
    {
        public void Send() => trace.Subtract(outbox.Take().Length);
    }
}

namespace CallerSubtractsWhatItTakes.Faulty
{
    public sealed class Outbox(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);

        public byte[] Take() => _ready.Dequeue(); // MT2008
    }

    public sealed class Wire(Outbox outbox, MemoryTrace trace)
    {
        public void Send()
        {
            var item = outbox.Take();
            trace.Add(item.Length);
            trace.Subtract(item.Length);
        }
    }
}

namespace ElementIsMarkedBeforeItsRemoval.Correct
{
    public sealed record Part(byte[] Data, bool IsBusy)
    {
        public Part AsBusy() => new(Data, true);

        public bool Equals(Part? other) => Data == other?.Data;

        public override int GetHashCode() => Data.GetHashCode();
    }

    public sealed class Writer
    {
        private readonly List<Part> _parts = [];

        [CountsMemory]
        private long _bytes;

        public void Add(Part part)
        {
            _parts.Add(part);
            _bytes += part.Data.Length;
        }

        public void Flush(int at)
        {
            var part = _parts[at];
            _parts[at] = part.AsBusy();
            _bytes -= part.Data.Length; // MT5001
            _parts.Remove(part);
        }
    }
}

namespace LoopSeparatesTheHalvesOfAMove.Correct
{
    public sealed class Sender
    {
        private readonly Queue<byte[]> _ready = new();
        private readonly List<byte[]> _sent = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            _bytes += item.Length;
        }

        public void Send(List<int>[] peers)
        {
            var item = _ready.Dequeue();
            foreach (var peer in peers)
                peer.Add(1);
            _sent.Add(item);
        }

        public void Acknowledge()
        {
            _bytes -= _sent.Sum(item => item.Length);
            _sent.Clear();
        }
    }
}

namespace MovedElementIsAddedAgain.Faulty
{
    public sealed class Sender(MemoryTrace trace)
    {
        private readonly List<byte[]> _ready = [];
        private readonly Queue<byte[]> _sent = new();

        public void Add(byte[] item)
        {
            _ready.Add(item);
            trace.Add(item.Length);
        }

        public void Send()
        {
            var item = _ready[0];
            _ready.RemoveAt(0);
            _sent.Enqueue(item);
            trace.Add(item.Length); // MT5001
        }

        public void Acknowledge() => trace.Subtract(_sent.Dequeue().Length);
    }
}

namespace ElementIsSubtractedTwiceBesideAnotherAmount.Faulty
{
    public sealed class Sender(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _ready = new();

        public void Add(byte[] item)
        {
            _ready.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Open(byte[] header) => trace.Add(header.Length);

        public void Drop() => trace.Subtract(_ready.Dequeue().Length);

        public void Finish()
        {
            var item = _ready.Dequeue();
            trace.Subtract(item.Length);
            trace.Subtract(item.Length); // MT5001
        }
    }
}

namespace TraceBesideACounter.Correct
{
    public sealed class Cache(MemoryTrace trace)
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
            trace.Add(value.Length);
        }

        public void Remove(string key)
        {
            if (!_items.Remove(key, out var value))
                return;
            _bytes -= value.Length;
            trace.Subtract(value.Length);
        }
    }
}

namespace TraceBesideACounter.Faulty
{
    public sealed class Cache(MemoryTrace trace)
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
            trace.Add(value.Length);
        }

        public void Remove(string key)
        {
            if (!_items.Remove(key, out var value)) // MT2008
                return;
            _bytes -= value.Length;
        }
    }
}

namespace OnlyDisposeSubtracts.Correct
{
    public sealed class Table(MemoryTrace trace) : IDisposable
    {
        private readonly Dictionary<string, byte[]> _items = [];

        public void Put(string key, byte[] value)
        {
            if (_items.Remove(key, out var old))
                trace.Subtract(old.Length);
            trace.Add(value.Length);
            _items.Add(key, value);
        }

        public void Dispose() => trace.Subtract(_items.Values.Sum(value => (long)value.Length));
    }
}

namespace OnlyDisposeSubtracts.Faulty
{
    public sealed class Table(MemoryTrace trace) : IDisposable
    {
        private readonly Dictionary<string, byte[]> _items = [];

        public void Put(string key, byte[] value)
        {
            _items.Remove(key); // MT2008
            trace.Add(value.Length);
            _items.Add(key, value);
        }

        public void Dispose() => trace.Subtract(_items.Values.Sum(value => (long)value.Length));
    }
}

namespace HistoryBesideBytesInFlight.Correct
{
    public sealed class Fanout(MemoryTrace trace, List<Stream> peers)
    {
        private readonly Queue<byte[]> _frames = new();

        public void Send(byte[] item)
        {
            trace.Add(item.Length);
            _frames.Enqueue(item);
            foreach (var peer in peers)
                peer.Write(item);
            trace.Subtract(item.Length);
        }

        public void Forget() => _frames.Clear();
    }
}

namespace CloseLeavesItsElements.Correct
{
    public sealed class Batch(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _frames = new();

        public void Put(byte[] item)
        {
            _frames.Enqueue(item);
            trace.Add(item.Length);
        }

        public void Complete()
        {
            foreach (var frame in _frames)
                trace.Subtract(frame.Length);
        }
    }
}

namespace KeyIsParsedFromAnArgument.Faulty
{
    public static class Command
    {
        public static string KeyOf(byte[] command) => Convert.ToHexString(command, 0, 4);
    }

    public sealed class Table(MemoryTrace trace)
    {
        private readonly Dictionary<string, byte[]> _rows = [];

        public void Apply(byte[] command) => Set(Command.KeyOf(command), command);

        public void Drop(string key)
        {
            if (_rows.Remove(key, out var old))
                trace.Subtract(old.Length);
        }

        private void Set(string key, byte[] value)
        {
            _rows[key] = value; // MT2008
            trace.Add(value.Length);
        }
    }
}

namespace KeyIsParsedFromAnArgument.Correct
{
    public static class Command
    {
        public static string KeyOf(byte[] command) => Convert.ToHexString(command, 0, 4);
    }

    public sealed class Table(MemoryTrace trace)
    {
        private readonly Dictionary<string, byte[]> _rows = [];

        public void Apply(byte[] command) => Set(Command.KeyOf(command), command);

        public void Drop(string key)
        {
            if (_rows.Remove(key, out var old))
                trace.Subtract(old.Length);
        }

        private void Set(string key, byte[] value)
        {
            Drop(key);
            _rows[key] = value;
            trace.Add(value.Length);
        }
    }
}

namespace InternalClassDropsAnElement.Faulty
{
    internal sealed class Letters(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _letters = new();

        public void Park(byte[] letter)
        {
            trace.Add(letter.Length);
            _letters.Enqueue(letter);
        }

        public void Settle(bool isAccepted)
        {
            var letter = _letters.Dequeue(); // MT2008
            if (isAccepted)
                trace.Subtract(letter.Length);
        }
    }

    public static class Operator
    {
        public static void Run(MemoryTrace trace, bool isAccepted)
        {
            var letters = new Letters(trace);
            letters.Park([1]);
            letters.Settle(isAccepted);
        }
    }
}

namespace InternalClassDropsAnElement.Correct
{
    internal sealed class Letters(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _letters = new();

        public void Park(byte[] letter)
        {
            trace.Add(letter.Length);
            _letters.Enqueue(letter);
        }

        public void Settle(bool isAccepted)
        {
            var letter = _letters.Dequeue();
            trace.Subtract(letter.Length);
        }
    }

    public static class Operator
    {
        public static void Run(MemoryTrace trace, bool isAccepted)
        {
            var letters = new Letters(trace);
            letters.Park([1]);
            letters.Settle(isAccepted);
        }
    }
}

namespace TotalOfAHelperIsSubtractedAgain.Faulty
{
    public sealed class Letters(MemoryTrace trace)
    {
        private readonly List<byte[]> _letters = [];

        public void Add(byte[] letter)
        {
            _letters.Add(letter);
            trace.Add(letter.Length);
        }

        private long RemoveFirst()
        {
            long size = _letters[0].Length;
            _letters.RemoveAt(0);
            trace.Subtract(size);
            return size;
        }

        public long Evict(long bytes)
        {
            long freed = 0;
            while (freed < bytes && _letters.Count > 0)
                freed += RemoveFirst();
            trace.Subtract(freed); // MT2008
            return freed;
        }
    }
}

namespace TotalOfAHelperIsSubtractedAgain.Correct
{
    public sealed class Letters(MemoryTrace trace)
    {
        private readonly List<byte[]> _letters = [];

        public void Add(byte[] letter)
        {
            _letters.Add(letter);
            trace.Add(letter.Length);
        }

        private long RemoveFirst()
        {
            long size = _letters[0].Length;
            _letters.RemoveAt(0);
            trace.Subtract(size);
            return size;
        }

        public long Evict(long bytes)
        {
            long freed = 0;
            while (freed < bytes && _letters.Count > 0)
                freed += RemoveFirst();

            return freed;
        }
    }
}

namespace ElementIsClaimedAndSettledByTwoHelpers.Faulty
{
    public sealed class Letters(MemoryTrace trace)
    {
        private readonly List<byte[]> _letters = [];

        public void Add(byte[] letter)
        {
            _letters.Add(letter);
            trace.Add(letter.Length);
        }

        private long RemoveFirst()
        {
            long size = _letters[0].Length;
            _letters.RemoveAt(0);
            trace.Subtract(size);
            return size;
        }

        public void Drop() => RemoveFirst();

        public void Send(Func<byte[], bool> send)
        {
            if (Claim() is { } letter)
                Settle(letter, send(letter));
        }

        private byte[]? Claim()
        {
            if (_letters.Count == 0)
                return null;
            var claimed = _letters[0];
            _letters.RemoveAt(0); // MT2008
            return claimed;
        }

        private void Settle(byte[] letter, bool isSent)
        {
            if (isSent)
                trace.Subtract(letter.Length);
            else
                Add(letter);
        }
    }
}

namespace ElementIsClaimedAndSettledByTwoHelpers.Correct
{
    public sealed class Letters(MemoryTrace trace)
    {
        private readonly List<byte[]> _letters = [];

        public void Add(byte[] letter)
        {
            _letters.Add(letter);
            trace.Add(letter.Length);
        }

        private long RemoveFirst()
        {
            long size = _letters[0].Length;
            _letters.RemoveAt(0);
            trace.Subtract(size);
            return size;
        }

        public void Drop() => RemoveFirst();

        public void Send(Func<byte[], bool> send)
        {
            if (Claim() is { } letter)
                Settle(letter, send(letter));
        }

        private byte[]? Claim()
        {
            if (_letters.Count == 0)
                return null;
            var claimed = _letters[0];
            _letters.RemoveAt(0); // MT2002
            return claimed;
        }

        private void Settle(byte[] letter, bool isSent)
        {
            if (isSent)
                trace.Subtract(letter.Length);
            else
                _letters.Insert(0, letter);
        }
    }
}

namespace ElementIsQueuedAgainAndSubtracted.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Outbox(IPages pages, MemoryTrace trace)
    {
        readonly Queue<byte[]> _frames = new(); // MT5001

        public void Push()
        {
            var frame = pages.Get().ToArray();
            _frames.Enqueue(frame);
            trace.Add(frame.Length);
        }

        public async Task FlushAsync(System.IO.Stream output)
        {
            while (_frames.TryDequeue(out var frame))
            {
                try
                {
                    await output.WriteAsync(frame);
                }
                catch (System.IO.IOException)
                {
                    _frames.Enqueue(frame);
                    return;
                }
                finally
                {
                    trace.Subtract(frame.Length); // MT5001
                }
            }
        }
    }
}

namespace ElementIsQueuedAgainAndSubtracted.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Outbox(IPages pages, MemoryTrace trace)
    {
        readonly Queue<byte[]> _frames = new();

        public void Push()
        {
            var frame = pages.Get().ToArray();
            _frames.Enqueue(frame);
            trace.Add(frame.Length);
        }

        public async Task FlushAsync(System.IO.Stream output)
        {
            while (_frames.TryDequeue(out var frame))
            {
                try
                {
                    await output.WriteAsync(frame);
                }
                catch (System.IO.IOException)
                {
                    _frames.Enqueue(frame);
                    trace.Add(frame.Length);
                    return;
                }
                finally
                {
                    trace.Subtract(frame.Length);
                }
            }
        }
    }
}

namespace LeaseBesideAQueue.Correct
{
    public interface IPages
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    public sealed class Budget(MemoryTrace trace)
    {
        public void Charge([ReportsMemory] long bytes) => trace.Add(bytes);

        public void Refund([ReleasesMemory] long bytes) => trace.Subtract(bytes);

        public Lease Reserve([ReportsMemory] long bytes)
        {
            Charge(bytes);
            return new Lease(this, bytes);
        }
    }

    public sealed class Lease(Budget budget, long bytes) : IDisposable
    {
        private long _bytes = bytes;

        public void Dispose() => budget.Refund(Interlocked.Exchange(ref _bytes, 0));
    }

    public sealed class Outbox(IPages pages, Budget budget, Stream peer)
    {
        private readonly Queue<byte[]> _pending = new();

        public void Add(int id)
        {
            byte[] page = pages.Get(id);
            budget.Charge(page.Length);
            _pending.Enqueue(page);
        }

        public void Drop() => budget.Refund(_pending.Dequeue().Length);

        public async Task ReplyAsync(int id)
        {
            byte[] page = pages.Get(id);
            using var lease = budget.Reserve(page.Length);
            await peer.WriteAsync(page);
        }
    }
}

namespace CountedAfterAnUnboundedWrite.Undecided
{
    public interface IPages
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    public sealed class Outbox(IPages pages, MemoryTrace trace)
    {
        private readonly System.Threading.Channels.Channel<byte[]> _pending =
            System.Threading.Channels.Channel.CreateUnbounded<byte[]>();

        public void Add(int id)
        {
            byte[] page = pages.Get(id);
            _pending.Writer.TryWrite(page); // MT5001
            trace.Add(page.Length);
        }

        public void Drop()
        {
            if (_pending.Reader.TryRead(out var page))
                trace.Subtract(page.Length);
        }
    }
}

namespace LruCache.Correct
{
    public sealed class Lru(long limit)
    {
        private readonly Dictionary<string, LinkedListNode<(string Key, byte[] Value)>> _nodes = [];
        private readonly LinkedList<(string Key, byte[] Value)> _order = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key, byte[] value)
        {
            Remove(key);
            _nodes.Add(key, _order.AddFirst((key, value)));
            Count(key, value, add: true);
            while (_bytes > limit && _order.Last is { } oldest)
                Remove(oldest.Value.Key);
        }

        public void Remove(string key)
        {
            if (!_nodes.Remove(key, out var node))
                return;
            _order.Remove(node);
            Count(node.Value.Key, node.Value.Value, add: false);
        }

        private static long SizeOf(string key, byte[] value) => 2L * key.Length + value.Length + 64;

        private void Count(string key, byte[] value, bool add) =>
            _bytes += add ? SizeOf(key, value) : -SizeOf(key, value);
    }
}

namespace RemovalForgetsTheKey.Faulty
{
    public sealed class Table
    {
        private readonly Dictionary<string, byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key, byte[] value)
        {
            _rows.Add(key, value);
            _bytes += key.Length + value.Length;
        }

        public void Remove(string key)
        {
            if (_rows.Remove(key, out var old)) // MT2008
                _bytes -= old.Length;
        }
    }
}

namespace TraceAsCounter.Faulty
{
    public sealed class Window(MemoryTrace trace)
    {
        private readonly Queue<byte[]> _frames = [];

        public void Send(byte[] frame)
        {
            _frames.Enqueue(frame);
            trace.Add(frame.Length);
        }

        public void Acknowledge() => trace.Subtract(_frames.Dequeue().Length);

        public void Reset() => _frames.Clear(); // MT2008
    }
}

namespace BytesInFlight.Correct
{
    public sealed class Outbox
    {
        private readonly Queue<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;

        public void Send(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
        }

        public byte[] Take() => _frames.Dequeue();

        public void Done(byte[] frame) => _bytes -= frame.Length; // MT5001
    }
}

namespace PlainNumberReleasedTwice.Faulty
{
    public sealed class Quota(MemoryTrace trace)
    {
        public void Run(Stream input, Func<bool> work)
        {
            long bytes = input.ReadByte();
            trace.Add(bytes);
            try
            {
                if (!work())
                    trace.Subtract(bytes);
            }
            finally
            {
                trace.Subtract(bytes); // MT2003
            }
        }
    }
}

namespace PlainNumberInSeveralPlaces.Correct
{
    public sealed class Quota(MemoryTrace trace, MemoryTrace other)
    {
        public void Twice(Stream input)
        {
            long bytes = input.ReadByte();
            trace.Add(bytes);
            trace.Add(bytes);
            trace.Subtract(bytes);
            trace.Subtract(bytes);
        }

        public void Move(Stream input)
        {
            long bytes = input.ReadByte();
            trace.Add(bytes);
            other.Subtract(bytes);
            trace.Subtract(bytes);
        }
    }
}

namespace CountedBeforeTheyAreInserted.Correct
{
    public sealed class Prefetcher
    {
        private readonly Channel<byte[][]> _ready = Channel.CreateUnbounded<byte[][]>();
        private readonly ConcurrentDictionary<int, List<byte[][]>> _staged = new();

        [CountsMemory]
        private long _bytes;

        public async Task FetchAsync(int broker, byte[][][][] topics)
        {
            var staged = _staged.GetOrAdd(broker, static _ => []);
            staged.Clear();
            foreach (var topic in topics)
            {
                foreach (var partition in topic)
                {
                    _bytes += partition.Length; // MT5001
                    staged.Add(partition);
                }
            }

            Prepare(staged);
            for (var i = 0; i < staged.Count; i++)
                await _ready.Writer.WriteAsync(staged[i]);
        }

        public void Drain()
        {
            while (_ready.Reader.TryRead(out var partition))
                _bytes -= partition.Length;
        }

        private static void Prepare(List<byte[][]> staged) => staged.Reverse();
    }
}

namespace ConstructorCreatesTheCollectionLate.Correct
{
    public sealed class Window
    {
        private readonly Queue<byte[]> _packets;

        [CountsMemory]
        private long _bytes;

        public Window(Action<Window> register)
        {
            register(this);
            _packets = new();
        }

        public void Add(byte[] packet)
        {
            _packets.Enqueue(packet);
            _bytes += packet.Length;
        }

        public void Acknowledge() => _bytes -= _packets.Dequeue().Length;
    }
}

namespace VirtualMemberCountsForItsCaller.Correct
{
    public class Window(int capacity)
    {
        private readonly Queue<byte[]> _packets = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] packet)
        {
            MakeRoom(packet);
            _packets.Enqueue(packet);
        }

        protected virtual void MakeRoom(byte[] packet)
        {
            _bytes += packet.Length; // MT5001
            while (_bytes > capacity && _packets.Count > 0)
                _bytes -= _packets.Dequeue().Length;
        }
    }
}

namespace InternalCacheIsUsedByAnotherType.Faulty
{
    internal sealed class Blobs
    {
        private readonly Dictionary<string, byte[]> _items = [];

        [CountsMemory]
        private long _bytes;

        public bool Has(string key) => _items.ContainsKey(key);

        public void Put(string key, byte[] value)
        {
            _items[key] = value; // MT2008
            _bytes += value.Length;
        }

        public void PutNew(string key, byte[] value)
        {
            _items[key] = value; // MT5001
            _bytes += value.Length;
        }

        public void Drop(string key) => _items.Remove(key); // MT2008
    }

    public sealed class Service
    {
        private readonly Blobs _blobs = new();

        public void Store(string key, byte[] value) => _blobs.Put(key, value);

        public void Toggle(string key, byte[] value)
        {
            if (_blobs.Has(key))
                _blobs.Drop(key);
            else
                _blobs.PutNew(key, value);
        }
    }
}

namespace ListGoesToAnInterface.Correct
{
    public interface IRowWriter
    {
        void Write(IReadOnlyList<byte[]> rows);
    }

    public class WriteBuffer(IRowWriter writer)
    {
        private readonly List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] row)
        {
            _rows.Add(row);
            _bytes += row.Length;
        }

        public void Flush()
        {
            writer.Write(_rows);
            _rows.Clear();
            _bytes = 0;
        }
    }
}

namespace ListGoesToAnInterface.Faulty
{
    public interface IRowWriter
    {
        void Write(IReadOnlyList<byte[]> rows);
    }

    public class WriteBuffer(IRowWriter writer)
    {
        private readonly List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] row)
        {
            _rows.Add(row);
            _bytes += row.Length;
        }

        public void Flush()
        {
            writer.Write(_rows);
            _rows.Clear(); // MT2008
        }
    }
}

namespace ElementMovesWithItsReport.Correct
{
    public class Producer(Cache cache, MemoryTrace trace)
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Batch> _pending = new();

        public void Send()
        {
            var batch = cache.Take();
            trace.Add(batch.TotalBytes);
            Queue(batch);
        }

        protected void Queue([OwnsMemory(MemoryPortion.None)] Batch batch) => _pending.Enqueue(batch);

        [TracksMemory(MemoryPortion.None)]
        public Batch Take() => _pending.Dequeue();

        public void Acknowledge() => trace.Subtract(_pending.Dequeue().TotalBytes);
    }
}

namespace HelperUnlinksTheOldestNode.Correct
{
    public sealed record Item(int Key, byte[] Data);

    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<Item>> _index = [];
        private readonly LinkedList<Item> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Add(Item item)
        {
            _index.Add(item.Key, _order.AddFirst(item));
            _bytes += item.Data.Length;
            if (_bytes < 4096 || _order.Last is not { } oldest)
                return;
            Unlink();
            _index.Remove(oldest.Value.Key);
            _bytes -= oldest.Value.Data.Length;
        }

        private void Unlink() => _order.RemoveLast();
    }
}

namespace HelperUnlinksTheOldestNode.Faulty
{
    public sealed record Item(int Key, byte[] Data);

    public sealed class Lru
    {
        private readonly Dictionary<int, LinkedListNode<Item>> _index = [];
        private readonly LinkedList<Item> _order = new();

        [CountsMemory]
        private long _bytes;

        public void Add(Item item)
        {
            _index.Add(item.Key, _order.AddFirst(item));
            _bytes += item.Data.Length;
            if (_bytes < 4096 || _order.Last is not { } value)
                return;
            Unlink();
            _index.Remove(value.Value.Key); // MT2008
            Console.WriteLine(value.Value.Data.Length);
        }

        private void Unlink() => _order.RemoveLast();
    }
}

namespace ChannelCreationInParentheses.Correct
{
    using System.Threading.Channels;

    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames = (
            Channel.CreateBounded<byte[]>(new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.Wait })
        );

        [CountsMemory]
        private long _bytes;

        public void Post(byte[] frame)
        {
            if (_frames.Writer.TryWrite(frame))
                _bytes += frame.Length;
        }

        public void Take()
        {
            if (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace ChannelCreationInParentheses.Faulty
{
    using System.Threading.Channels;

    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames = (
            Channel.CreateBounded<byte[]>(new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropWrite })
        );

        [CountsMemory]
        private long _bytes;

        public void Post(byte[] frame)
        {
            if (_frames.Writer.TryWrite(frame))
                _bytes += frame.Length; // MT2008
        }

        public void Take()
        {
            if (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace CounterIsReadByReference.Correct
{
    using System.Collections.Concurrent;

    public sealed class LogShipper(long limit)
    {
        private readonly ConcurrentQueue<string> _lines = new();

        [CountsMemory]
        private long _queued;

        public void Write(string item)
        {
            _lines.Enqueue(item);
            Interlocked.Add(ref _queued, item.Length);
        }

        public void Shed()
        {
            while (Interlocked.Read(ref _queued) > limit && _lines.TryDequeue(out string? item))
            {
                Interlocked.Add(ref _queued, -item.Length);
            }
        }

        public async Task ShipAsync(TextWriter output)
        {
            while (_lines.TryDequeue(out string? item))
            {
                Interlocked.Add(ref _queued, -item.Length);
                await output.WriteLineAsync(item);
            }
        }
    }
}

namespace CounterIsReadByReference.Faulty
{
    using System.Collections.Concurrent;

    public sealed class LogShipper(long limit)
    {
        private readonly ConcurrentQueue<string> _lines = new();

        [CountsMemory]
        private long _queued;

        public void Write(string item)
        {
            _lines.Enqueue(item);
            Interlocked.Add(ref _queued, item.Length);
        }

        public void Shed()
        {
            while (Interlocked.Read(ref _queued) > limit && _lines.TryDequeue(out string? item)) // MT2008
            {
                Console.Error.WriteLine("dropped a line");
            }
        }

        public async Task ShipAsync(TextWriter output)
        {
            while (_lines.TryDequeue(out string? item))
            {
                Interlocked.Add(ref _queued, -item.Length);
                await output.WriteLineAsync(item);
            }
        }
    }
}

namespace CalleeCountsBothCopies.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();
        private readonly Queue<byte[]> _primary = new();

        private void Admit(byte[] first, byte[] second)
        {
            _primary.Enqueue(first);
            trace.Add(first.Length + second.Length);
        }

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            byte[] spare = copy.ToArray();
            Admit(copy, spare);
            _kept.Enqueue(spare);
        }

        public void DropPrimary() => trace.Subtract(_primary.Dequeue().Length);

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }
}

namespace CalleeCountsBothCopies.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _kept = new();
        private readonly Queue<byte[]> _primary = new();

        private void Admit(byte[] first, byte[] second)
        {
            _primary.Enqueue(first);
            trace.Add(first.Length);
        }

        public void Put(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            byte[] spare = copy.ToArray();
            Admit(copy, spare);
            _kept.Enqueue(spare); // MT2008
        }

        public void DropPrimary() => trace.Subtract(_primary.Dequeue().Length);

        public void Drop() => trace.Subtract(_kept.Dequeue().Length);
    }
}

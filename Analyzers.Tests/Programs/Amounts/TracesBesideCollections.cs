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

// A list with a capacity keeps spread pages.
namespace CapacityAndSpread.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Snapshot(ICache cache)
    {
        private List<Page> _pages = []; // MT1010

        public void Take(string[] keys) => _pages = [with(capacity: keys.Length), .. keys.Select(cache.Get)];
    }
}

// The pages enter the field as a constructor argument.
namespace ExistingItems.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Snapshot(ICache cache)
    {
        private List<Page> _pages = []; // MT1010

        public void Take(string first, string second)
        {
            Page[] pages = [cache.Get(first), cache.Get(second)];
            _pages = [with(pages)];
        }
    }
}

// Only the length of a page goes into the arguments.
namespace CapacityFromPayload.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Scratch(ICache cache)
    {
        private List<byte> _buffer = [];

        public void Prepare(string key) => _buffer = [with(capacity: cache.Get(key).Data.Length)];
    }
}

// A counted dictionary starts with a comparer, and is reset with one.
namespace CountedWithComparer.Correct
{
    public sealed class Store
    {
        private Dictionary<string, byte[]> _items = [with(StringComparer.Ordinal)];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key, byte[] value)
        {
            _items.Add(key, value);
            _bytes += value.Length;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var old))
                _bytes -= old.Length;
        }

        public void Reset()
        {
            _items = [with(StringComparer.Ordinal)];
            _bytes = 0;
        }
    }
}

// A counted queue is replaced by an empty one, and the counter stays.
namespace ResetForgetsCounter.Faulty
{
    public sealed class Frames
    {
        private Queue<byte[]> _frames = [with(capacity: 16)];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
        }

        public void Drop() => _bytes -= _frames.Dequeue().Length;

        public void Reset() => _frames = [with(capacity: 16)]; // MT2008
    }
}

// A counted queue is rebuilt from its own items.
namespace CompactKeepsItems.Correct
{
    public sealed class Frames
    {
        private Queue<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(byte[] frame)
        {
            _frames.Enqueue(frame);
            _bytes += frame.Length;
        }

        public void Drop() => _bytes -= _frames.Dequeue().Length;

        public void Compact() => _frames = [with(_frames)]; // MT5001
    }
}

// Copies are released through a list that is built from the first.
namespace CopiesReleasedFromSecondList.Correct
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        public void Apply(long first, long end)
        {
            CachedEntries[] copies = [cache.CopyRange(first, end)];
            List<CachedEntries> work = [with(copies)];
            foreach (CachedEntries entries in work)
            {
                trace.Report(entries);
                entries.Dispose();
            }
        }
    }
}

// A list of bytes copies a page through its constructor.
namespace ArgumentCopiesBytes.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Draft(ICache cache)
    {
        private List<byte> _bytes = []; // MT1010

        public void Open(string key) => _bytes = [with(cache.Get(key).Data)];
    }
}

namespace AddedSubtractedAndReset.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store
    {
        private readonly Dictionary<string, Item> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Put(string key)
        {
            var item = new Item();
            if (_items.TryGetValue(key, out var old))
                _bytes -= old.Size;
            _items[key] = item;
            _bytes += item.Size;
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var item))
                Interlocked.Add(ref _bytes, -item.Size);
        }

        public void Clear()
        {
            Interlocked.Exchange(ref _bytes, 0);
            _items.Clear();
        }

        public void Recount() => _bytes = _items.Values.Sum(item => item.Size);
    }
}

namespace ReplacedItemStaysCounted.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store
    {
        private readonly Dictionary<string, Item> _items = [];

        [CountsMemory]
        public long Bytes { get; private set; }

        public void Put(string key)
        {
            var item = new Item();
            Bytes += item.Size;
            _items[key] = item; // MT2001
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var item))
                Bytes = Math.Max(0, Bytes - item.Size);
        }
    }
}

namespace ClearedWithoutReset.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store(long limit)
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Item> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Put([OwnsMemory] Item item)
        {
            _items.Enqueue(item);
            _bytes += item.Size;
            while (_bytes > limit && _items.TryDequeue(out var old))
                _bytes -= old.Size;
        }

        public void Clear() => _items.Clear(); // MT2001
    }
}

namespace SubtractedAndKept.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Dictionary<string, Item> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Expire(string key)
        {
            if (_items.TryGetValue(key, out var item))
                _bytes -= item.Size; // MT2003
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var item))
                _bytes -= item.Size;
        }
    }
}

namespace OnlyResetReleases.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Table
    {
        private readonly List<Item> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Put(bool isDeletion)
        {
            var item = new Item(); // MT1002
            _items.Add(item);
            if (!isDeletion)
                _bytes += item.Size;
        }

        public void Flush()
        {
            _items.Clear();
            _bytes = 0;
        }
    }
}

namespace OnlyResetReleases.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Table
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<Item> _items = [];

        [CountsMemory]
        private long _bytes;

        public void Put()
        {
            var item = new Item();
            _items.Add(item);
            _bytes += item.Size;
        }

        public void Flush()
        {
            _items.Clear();
            _bytes = 0;
        }
    }
}

namespace SubtractedAfterSwap.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Table
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<string, Item> _items = new();

        [CountsMemory]
        private long _size;

        public void Replace(string key)
        {
            if (!_items.TryGetValue(key, out var prior))
                return;
            var item = new Item();
            _size += item.Size;
            _size -= _items.TryUpdate(key, item, prior) ? prior.Size : item.Size;
        }
    }
}

namespace SubtractedBeforeSwap.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Table
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<string, Item> _items = new();

        [CountsMemory]
        private long _size;

        public void Replace(string key)
        {
            if (!_items.TryGetValue(key, out var prior))
                return;
            var item = new Item();
            _size += item.Size;
            _size -= prior.Size; // MT2003
            if (!_items.TryUpdate(key, item, prior))
                _size -= item.Size;
        }
    }
}

namespace OwnMemberCountsTheCopy.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Meter
    {
        [CountsMemory]
        private long _size;

        public void Run(bool isExpired)
        {
            var item = new Item(); // MT2001
            Charge(item);
            if (isExpired)
                return;
            _size -= item.Size;
        }

        private void Charge([ReportsMemory] Item item) => _size += item.Size;
    }
}

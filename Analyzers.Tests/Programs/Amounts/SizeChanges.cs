namespace DifferenceIsReported.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }

        [ChangesMemory]
        public void Resize(int size) => Size = size;
    }

    public sealed class Store(MemoryTrace trace)
    {
        private readonly Dictionary<string, Item> _items = [];

        public void Put(string key, int size)
        {
            if (!_items.TryGetValue(key, out var item))
            {
                _items.Add(key, item = new Item());
                trace.Add(item.Size);
            }
            long before = item.Size;
            item.Resize(size);
            long growth = item.Size - before;
            if (growth > 0)
                trace.Add(growth);
            else if (growth < 0)
                trace.Subtract(-growth);
        }

        public void Empty(string key)
        {
            var item = _items[key];
            trace.Subtract(item.Size);
            item.Resize(0);
            trace.Add(item.Size);
        }

        public void Remove(string key)
        {
            if (_items.Remove(key, out var item))
                trace.Subtract(item.Size);
        }
    }
}

namespace StoredItemChanges.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }

        [ChangesMemory]
        public void Resize(int size) => Size = size;
    }

    public sealed class Store(MemoryTrace trace)
    {
        private readonly Dictionary<string, Item> _items = [];

        public void Put(string key)
        {
            var item = new Item();
            _items.Add(key, item);
            trace.Add(item.Size);
        }

        public void Update(string key, int size) => _items[key].Resize(size); // MT1005

        public void Remove(string key)
        {
            if (_items.Remove(key, out var item))
                trace.Subtract(item.Size);
        }
    }
}

namespace ReleaseAfterChange.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }

        [ChangesMemory]
        public void Resize(int size) => Size = size;
    }

    public sealed class Sender(MemoryTrace trace)
    {
        public void Send()
        {
            var item = new Item();
            long size = item.Size;
            trace.Add(size);
            item.Resize(9);
            trace.Subtract(size);
        }
    }
}

namespace ReleaseAfterChange.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }

        [ChangesMemory]
        public void Resize(int size) => Size = size;
    }

    public sealed class Sender(MemoryTrace trace)
    {
        public void Send()
        {
            var item = new Item();
            trace.Add(item.Size);
            item.Resize(9); // MT1005
            trace.Subtract(item.Size);
        }
    }
}

namespace WholeSizeIsAddedAgain.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }

        [ChangesMemory]
        public void Resize(int size) => Size = size;
    }

    public sealed class Builder(MemoryTrace trace)
    {
        public void Build()
        {
            var item = new Item();
            trace.Add(item.Size);
            item.Resize(64); // MT1005
            trace.Add(item.Size);
        }
    }
}

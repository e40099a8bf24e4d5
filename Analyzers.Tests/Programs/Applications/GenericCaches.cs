namespace ListOfAGenericCache.Correct
{
    sealed class Entry<T>
    {
        public string Key = "";
        public T? Value;
        public LinkedListNode<Entry<T>>? Node;
    }

    sealed class Lru<T>
    {
        private readonly Dictionary<string, Entry<T>> _entries = [];
        private readonly LinkedList<Entry<T>> _order = [];

        [LendsMemory(GrowingOnly = true)]
        public T? Get(string key) => _entries[key].Value;

        public void Set(string key, T value)
        {
            var entry = new Entry<T> { Key = key, Value = value };
            entry.Node = _order.AddFirst(entry);
            _entries.Add(key, entry);
        }

        public void Evict(string key)
        {
            if (_entries.Remove(key, out var entry))
                _order.Remove(entry.Node!);
        }
    }

    sealed class BlockCache
    {
        private readonly Lru<byte[]> _blocks = new();

        [LendsMemory(GrowingOnly = true)]
        public byte[]? Get(string key) => _blocks.Get(key);

        public void Set(string key, byte[] block) => _blocks.Set(key, block);
    }

    static class Tables
    {
        public static void KeepFooter(BlockCache cache) => cache.Set("footer", (byte[])cache.Get("0")!.Clone());
    }
}

namespace ListOfAGenericCache_OutlivesTheEntries.Faulty
{
    sealed class Entry<T>
    {
        public string Key = "";
        public T? Value;
        public LinkedListNode<Entry<T>>? Node;
    }

    sealed class Lru<T>
    {
        private readonly Dictionary<string, Entry<T>> _entries = [];
        private readonly LinkedList<Entry<T>> _order = [];

        [LendsMemory(GrowingOnly = true)]
        public T? Get(string key) => _entries[key].Value;

        public void Set(string key, T value)
        {
            var entry = new Entry<T> { Key = key, Value = value };
            entry.Node = _order.AddFirst(entry);
            _entries.Add(key, entry);
        }

        public void Evict(string key)
        {
            _entries.Remove(key);
        }
    }

    sealed class BlockCache
    {
        private readonly Lru<byte[]> _blocks = new(); // MT1010

        [LendsMemory(GrowingOnly = true)]
        public byte[]? Get(string key) => _blocks.Get(key);

        public void Set(string key, byte[] block) => _blocks.Set(key, block);
    }

    static class Tables
    {
        public static void KeepFooter(BlockCache cache) => cache.Set("footer", (byte[])cache.Get("0")!.Clone());
    }
}

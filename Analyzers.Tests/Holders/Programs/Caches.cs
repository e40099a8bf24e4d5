// The image stays after the page is unpinned.
namespace BeforeImageOutlivesPin.Faulty
{
    public sealed record Page(long Id, byte[] Data);

    public interface IPool
    {
        [LendsMemory]
        Page Pin(long id);

        void Unpin([ReleasesMemory] Page page);
    }

    public sealed class UndoLog(IPool pool)
    {
        private readonly Dictionary<long, byte[]> _images = []; // uncounted

        public void Save(long id)
        {
            Page page = pool.Pin(id);
            try
            {
                _images[id] = page.Data.ToArray();
            }
            finally
            {
                pool.Unpin(page);
            }
        }
    }
}

// The checkpoint is not storage that a lender returns from.
namespace CacheKeepsCheckpointCopies.Faulty
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;

        private readonly Dictionary<string, byte[]> _checkpoint = []; // uncounted

        public void Checkpoint(string key) => _checkpoint[key] = (byte[])Get(key).Data.Clone();
    }
}

// The bytes are cached again.
namespace CopyIsInsertedAsNewEntry.Correct
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;
    }

    public sealed class Commands(Cache cache)
    {
        public void Copy(string key, string target) =>
            cache.Put(target, new Entry(target, 1, cache.Get(key).Data.ToArray()));
    }
}

// A new copy on an existing entry is not cached again.
namespace DecodedTextIsAddedToEntry.Faulty
{
    using System.Text;

    public sealed class Entry(byte[] data)
    {
        public byte[] Data { get; } = data;
        public string? Text { get; set; } // uncounted
    }

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;
    }

    public sealed class Decoder(Cache cache)
    {
        public void Decode(string key)
        {
            Entry entry = cache.Get(key);
            entry.Text ??= Encoding.UTF8.GetString(entry.Data);
        }
    }
}

// The decorator never lends from its recording.
namespace DecoratorRecordsCopies.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class RecordingCache(ICache cache) : ICache
    {
        private readonly List<byte[]> _recording = []; // uncounted

        [LendsMemory]
        public Entry Get(string key)
        {
            Entry entry = cache.Get(key);
            _recording.Add(entry.Data.ToArray());
            return entry;
        }
    }
}

// Links between entries belong to the cache.
namespace EntriesLinkToEachOther.Correct
{
    public sealed class Entry(byte[] data)
    {
        public byte[] Data { get; } = data;
        public Entry? Next { get; set; }
        public Entry? Previous { get; set; }
    }

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;

        private Entry? _tail;

        public void Link(string key)
        {
            Entry entry = Get(key);
            entry.Previous = _tail;
            if (_tail is not null)
            {
                _tail.Next = entry;
            }
            _tail = entry;
        }
    }
}

// The current borrow of an enumerator is minor.
namespace EnumeratorHasCurrentBorrow.Correct
{
    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Cursor(ICache cache, string[] keys) : IEnumerator<Entry>
    {
        private int _next;

        private Entry? _current;

        public Entry Current => _current ?? throw new InvalidOperationException();

        object System.Collections.IEnumerator.Current => Current;

        public bool MoveNext()
        {
            _current = _next < keys.Length ? cache.Get(keys[_next++]) : null;
            return _current is not null;
        }

        public void Reset() => _next = 0;

        public void Dispose() => _current = null;
    }
}

// No lender returns from the archive.
namespace EvictedPayloadIsArchived.Faulty
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;

        public void Remove(string key) => _entries.Remove(key);
    }

    public sealed class Evictor(Cache cache)
    {
        private readonly List<byte[]> _evicted = []; // uncounted

        public void Evict(string key)
        {
            _evicted.Add(cache.Get(key).Data);
            cache.Remove(key);
        }
    }
}

// The entry moves into another cache.
namespace GenericTiersPromoteEntry.Correct
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Tier<T>
    {
        private readonly Dictionary<string, T> _items = [];

        [LendsMemory]
        public T Get(string key) => _items[key];

        public void Put(string key, T value) => _items[key] = value;
    }

    public sealed class Tiers(Tier<Entry> cold)
    {
        private readonly Tier<Entry> _hot = new();

        public void Promote(string key) => _hot.Put(key, cold.Get(key));
    }
}

// The list is the storage of the cache.
namespace HitMovesToFrontOfLru.Correct
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, LinkedListNode<Entry>> _nodes = [];
        private readonly LinkedList<Entry> _order = new();

        public void Add(Entry entry) => _nodes.Add(entry.Key, _order.AddFirst(entry));

        [LendsMemory]
        public Entry Get(string key) => _nodes[key].Value;

        public void Touch(string key)
        {
            Entry entry = Get(key);
            _order.Remove(_nodes[key]);
            _nodes[key] = _order.AddFirst(entry);
        }
    }
}

// The snapshot keeps the cached vectors.
namespace IndexerEntriesFillSnapshot.Faulty
{
    public sealed record Embedding(long Id, float[] Vector);

    public interface IEmbeddings
    {
        [LendsMemory]
        Embedding this[long id] { get; }
    }

    public sealed class Search(IEmbeddings cache)
    {
        public Dictionary<long, float[]> Snapshot { get; private set; } = []; // uncounted

        public void Rebuild(long[] ids) => Snapshot = ids.ToDictionary(id => id, id => cache[id].Vector);
    }
}

// The lender returns from its fast slot.
namespace LenderRemembersLastHit.Correct
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;

        private Entry? _last;

        [LendsMemory]
        public Entry GetFast(string key)
        {
            if (_last is null || _last.Key != key)
            {
                _last = Get(key);
            }
            return _last;
        }
    }
}

// The map is the storage of a second lender.
namespace NearCacheLendsWhatItStores.Correct
{
    public interface IEntry
    {
        string Key { get; }
        long Version { get; }
        ReadOnlyMemory<byte> Data { get; }
    }

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(string key);
    }

    public sealed class NearCache(ICache cache)
    {
        private readonly Dictionary<string, IEntry> _near = [];

        [LendsMemory]
        public IEntry Get(string key)
        {
            if (!_near.TryGetValue(key, out var entry))
            {
                _near[key] = entry = cache.Get(key);
            }
            return entry;
        }
    }
}

// The held pages go to a releasing member.
namespace PinnedPagesAreUnpinned.Correct
{
    public sealed record Page(long Id, byte[] Data);

    public interface IPool
    {
        [TracksMemory(MemoryPortion.None)]
        Page Pin(long id);

        void Unpin([ReleasesMemory] Page page);
    }

    public sealed class Transaction(IPool pool) : IDisposable
    {
        private readonly List<Page> _pinned = [];

        public void Touch(long id) => _pinned.Add(pool.Pin(id));

        public void Dispose()
        {
            foreach (Page page in _pinned)
            {
                pool.Unpin(page);
            }
            _pinned.Clear();
        }
    }
}

// Caching the entry again does not count the backlog.
namespace ReplicationLogSitsBesideCache.Faulty
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<string, Entry> _entries = [];

        [LendsMemory]
        public Entry Get(string key) => _entries[key];

        public void Put(string key, Entry entry) => _entries[key] = entry;
    }

    public sealed class Commands(Cache cache)
    {
        private readonly Queue<Entry> _backlog = new(); // uncounted

        public void Copy(string key, string target)
        {
            var entry = new Entry(target, 1, cache.Get(key).Data.ToArray());
            cache.Put(target, entry);
            _backlog.Enqueue(entry);
        }
    }
}

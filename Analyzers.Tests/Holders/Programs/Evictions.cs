namespace EvictedEntryMovesToSecondCounter.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly Queue<Page> _dirty = new();

        [CountsMemory]
        private long _dirtyBytes;

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _dirty.Enqueue(page);
            _dirtyBytes += page.Data.Length;
        }

        public void Drop() => _dirtyBytes -= _dirty.Dequeue().Data.Length;
    }
}

namespace GhostListKeepsOnlyKeys.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly List<(string Key, int Size)> _ghosts = [];

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _ghosts.Add((page.Key, page.Data.Length));
        }
    }
}

namespace HandlerCountsWhatItKeeps.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        public event Action<Page>? Evicted;

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            Evicted?.Invoke(page);
        }
    }

    public sealed class Victims(MemoryTrace trace)
    {
        private readonly Stack<byte[]> _kept = new();

        public void Watch(Cache cache) =>
            cache.Evicted += p =>
            {
                trace.Add(p.Data.Length);
                _kept.Push(p.Data);
            };

        public void Drop() => trace.Subtract(_kept.Pop().Length);
    }
}

namespace HandlerKeepsEvictedBytes.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        public event EventHandler<Page>? Evicted;

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            Evicted?.Invoke(this, page);
        }
    }

    public sealed class Undo
    {
        private readonly Stack<byte[]> _steps = new(); // uncounted

        public void Watch(Cache cache) => cache.Evicted += (_, p) => _steps.Push(p.Data);
    }
}

namespace HotListIsRebuiltOnEviction.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private List<Page> _hot = [];

        public void Touch(int id) => _hot.Add(_items[id]);

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _hot = _hot.Where(p => p != page).ToList();
        }
    }
}

namespace OrderListIsPrunedByHelper.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly List<Page> _order = [];

        public void Touch(int id) => _order.Add(_items[id]);

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            Prune(_order, page);
        }

        private static void Prune<T>(List<T> list, T item) => list.RemoveAll(x => ReferenceEquals(x, item));
    }
}

namespace RekeyedEntryIsPutBack.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Move(int id, int target)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            if (!_items.ContainsKey(target))
                Put(target, page);
        }
    }
}

namespace SubtractionWaitsForWriteBack.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly Queue<Page> _dirty = new();

        public void Evict(int id)
        {
            if (_items.Remove(id, out var page))
                _dirty.Enqueue(page);
        }

        public void Flush(FileStream file)
        {
            while (_dirty.TryDequeue(out var page))
            {
                _bytes -= page.Data.Length;
                file.Write(page.Data);
            }
        }
    }
}

namespace TombstoneDropsThePayload.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly List<Page> _tombstones = [];

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _tombstones.Add(page with { Data = [] });
        }
    }
}

namespace TouchedSetNeverLosesEntries.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly HashSet<Page> _touched = []; // uncounted

        public void Touch(int id) => _touched.Add(Get(id));

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
        }
    }
}

namespace VictimWaitsInUncountedQueue.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly Queue<Page> _dirty = new(); // uncounted

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _dirty.Enqueue(page);
        }

        public void Flush(FileStream file) => file.Write(_dirty.Dequeue().Data);
    }
}

namespace WeakListDoesNotKeepVictims.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        private readonly List<WeakReference<Page>> _victims = [];

        public void Evict(int id)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _victims.Add(new WeakReference<Page>(page));
        }
    }
}

namespace WriteBackTaskHasItsOwnCount.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _items = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _items[id];

        public void Put(int id, Page page)
        {
            _items.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Evict(int id, MemoryTrace trace)
        {
            if (!_items.Remove(id, out var page))
                return;
            _bytes -= page.Data.Length;
            _ = SaveAsync(page, trace);
        }

        private static async Task SaveAsync(Page page, MemoryTrace trace)
        {
            trace.Add(page.Data.Length);
            try
            {
                await File.WriteAllBytesAsync(page.Key, page.Data);
            }
            finally
            {
                trace.Subtract(page.Data.Length);
            }
        }
    }
}

namespace CacheListsItsEntry.Correct
{
    public sealed class Page(byte[] bytes)
    {
        public byte[] Bytes { get; } = bytes;

        public Page? Older { get; set; }
    }

    public sealed class Cache(Dictionary<int, Page> pages)
    {
        private readonly LinkedList<Page> _recent = [];

        [LendsMemory]
        public Page Get(int id) => pages[id];

        public void Touch(Page page) => _recent.AddFirst(page);
    }

    public sealed class Viewer(Cache cache)
    {
        public void Show(int id) => cache.Touch(cache.Get(id));
    }
}

namespace EntryLinksToEntry.Correct
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Page(byte[] bytes)
    {
        public byte[] Bytes { get; } = bytes;

        public Page? Older { get; set; }
    }

    public sealed class Order(ICache<Page> cache)
    {
        public void Link(Page newer, int id)
        {
            if (cache.TryGet(id, out var page))
                newer.Older = page;
        }
    }
}

namespace ListAroundGenericStore.Correct
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Page(byte[] bytes)
    {
        public byte[] Bytes { get; } = bytes;

        public Page? Older { get; set; }
    }

    public sealed class Recency(ICache<Page> cache)
    {
        private Page? _newest;

        public void Touch(int id)
        {
            if (!cache.TryGet(id, out var page))
                return;
            page.Older = _newest;
            _newest = page;
        }
    }
}

namespace ReaderKeepsLinkedEntry.Faulty
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Page(byte[] bytes)
    {
        public byte[] Bytes { get; } = bytes;

        public Page? Older { get; set; }
    }

    public sealed class Viewer(ICache<Page> cache)
    {
        public Page? Last { get; private set; } // MT1010

        public void Show(int id)
        {
            if (cache.TryGet(id, out var found))
                Last = found;
        }
    }
}

namespace LendingWrapperKeepsEntry.Faulty
{
    public interface ICache<T>
    {
        bool TryGet(int id, [LendsMemory] out T item);
    }

    public sealed class Page(byte[] bytes)
    {
        public byte[] Bytes { get; } = bytes;

        public Page? Older { get; set; }
    }

    public sealed class Reader(ICache<Page> cache)
    {
        public Page? Last { get; private set; } // MT1010

        [LendsMemory]
        public Page? Find(int id) => cache.TryGet(id, out var page) ? page : null;

        public void Note(int id) => Last = Find(id);
    }
}

namespace ListIsDropped.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Close(string file)
        {
            if (!_pages.Remove(file, out var pages))
                return;
            foreach (var page in pages)
                _bytes -= page.Length;
        }
    }
}

namespace ListIsDropped.Faulty
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Close(string file)
        {
            _pages.Remove(file); // MT2008
        }
    }
}

namespace ElementLeavesAnInnerList.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Trim(string file, int limit)
        {
            if (!_pages.TryGetValue(file, out var pages))
                return;
            while (pages.Count > limit)
            {
                _bytes -= pages[0].Length;
                pages.RemoveAt(0);
            }
            if (pages.Count == 0)
                _pages.Remove(file);
        }
    }
}

namespace ElementLeavesAnInnerList.Faulty
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Trim(string file, int limit)
        {
            if (!_pages.TryGetValue(file, out var pages))
                return;
            while (pages.Count > limit)
            {
                pages.RemoveAt(0); // MT2008
            }
            if (pages.Count == 0)
                _pages.Remove(file);
        }
    }
}

namespace DictionaryOfListsIsCleared.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Reset()
        {
            _bytes -= _pages.Values.Sum(pages => pages.Sum(page => page.Length));
            _pages.Clear();
        }
    }
}

namespace DictionaryOfListsIsCleared.Faulty
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Reset()
        {
            _pages.Clear(); // MT2008
        }
    }
}

namespace WaysToDropAList.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
                _pages[file] = pages = [];
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Sum(string file)
        {
            if (_pages.Remove(file, out var pages))
                _bytes -= pages.Sum(page => page.Length);
        }

        public void SubtractFirst(string file)
        {
            foreach (var page in _pages[file])
                _bytes -= page.Length;
            _pages.Remove(file);
        }

        public void Sweep()
        {
            var empty = new List<string>();
            foreach (var (file, pages) in _pages)
            {
                if (pages.Count == 0)
                    empty.Add(file);
            }
            foreach (var file in empty)
                _pages.Remove(file); // MT5001
        }

        public void Rename(string file, string name)
        {
            if (!_pages.ContainsKey(name) && _pages.Remove(file, out var pages))
                _pages.Add(name, pages);
        }

        public void Merge(string file, string target)
        {
            _pages[target].AddRange(_pages[file]);
            _pages.Remove(file);
        }

        public void Load(string file, List<byte[]> pages)
        {
            _pages.Add(file, pages);
            _bytes += pages.Sum(page => page.Length);
        }

        public void Reset()
        {
            _pages.Clear();
            _bytes = 0;
        }
    }
}

namespace QueueInEachElement.Correct
{
    public sealed class Router
    {
        private readonly ConcurrentDictionary<int, Lane> _lanes = new();

        [CountsMemory]
        private long _bytes;

        public void Post(int id, byte[] item)
        {
            LaneOf(id).Put(item);
            _bytes += item.Length;
        }

        public void Skip(int id)
        {
            if (LaneOf(id).Frames.TryDequeue(out var frame))
                _bytes -= frame.Length;
        }

        public void Close(int id)
        {
            if (!_lanes.TryRemove(id, out var lane))
                return;
            while (lane.Frames.TryDequeue(out var frame))
                _bytes -= frame.Length;
        }

        private Lane LaneOf(int id) => _lanes.GetOrAdd(id, _ => new Lane());

        private sealed class Lane
        {
            public Queue<byte[]> Frames { get; } = new();

            public void Put(byte[] frame) => Frames.Enqueue(frame);
        }
    }
}

namespace QueueInEachElement.Faulty
{
    public sealed class Router
    {
        private readonly ConcurrentDictionary<int, Lane> _lanes = new();

        [CountsMemory]
        private long _bytes;

        public void Post(int id, byte[] item)
        {
            LaneOf(id).Put(item);
            _bytes += item.Length;
        }

        public void Skip(int id)
        {
            LaneOf(id).Frames.TryDequeue(out _); // MT2008
        }

        public void Close(int id)
        {
            if (!_lanes.TryRemove(id, out var lane))
                return;
            while (lane.Frames.TryDequeue(out var frame))
                _bytes -= frame.Length;
        }

        private Lane LaneOf(int id) => _lanes.GetOrAdd(id, _ => new Lane());

        private sealed class Lane
        {
            public Queue<byte[]> Frames { get; } = new();

            public void Put(byte[] frame) => Frames.Enqueue(frame);
        }
    }
}

namespace ListHasAnOverhead.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, List<byte[]>> _pages = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_pages.TryGetValue(file, out var pages))
            {
                _pages[file] = pages = [];
                _bytes += 64;
            }
            pages.Add(item);
            _bytes += item.Length;
        }

        public void Pop(string file)
        {
            var pages = _pages[file];
            _bytes -= pages[0].Length;
            pages.RemoveAt(0);
            if (pages.Count == 0)
            {
                _pages.Remove(file);
                _bytes -= 64;
            }
        }
    }
}

namespace FlagSaysThatAListIsEmpty.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, Book> _books = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            _books[file].Pages.Add(item);
            _bytes += item.Length;
        }

        public void Close(string file)
        {
            if (_books.Remove(file, out var book) && !book.IsOnDisk) // MT5001
                _bytes -= book.Pages.Sum(page => page.Length);
        }

        private sealed record Book(List<byte[]> Pages, bool IsOnDisk);
    }
}

namespace ElementHasASubtotal.Correct
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, Book> _books = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_books.TryGetValue(file, out var book))
                _books[file] = book = new();
            book.Pages.Add(item);
            book.Bytes += item.Length;
            _bytes += item.Length;
        }

        public void Close(string file)
        {
            if (_books.Remove(file, out var book))
                _bytes -= book.Bytes;
        }

        private sealed class Book
        {
            public readonly List<byte[]> Pages = [];
            public long Bytes;
        }
    }
}

namespace ElementHasASubtotal.Faulty
{
    public sealed class Shelf
    {
        private readonly Dictionary<string, Book> _books = [];

        [CountsMemory]
        private long _bytes;

        public void Keep(string file, byte[] item)
        {
            if (!_books.TryGetValue(file, out var book))
                _books[file] = book = new();
            book.Pages.Add(item);
            book.Bytes += item.Length;
            _bytes += item.Length;
        }

        public void Close(string file)
        {
            _books.Remove(file); // MT2008
        }

        private sealed class Book
        {
            public readonly List<byte[]> Pages = [];
            public long Bytes;
        }
    }
}

namespace CollectionInAClassOfTheProject.Correct
{
    public sealed class Mailbox<T>
    {
        private readonly Queue<T> _letters = new();

        public bool IsEmpty => _letters.Count == 0;

        public void Post(T letter, string sender) => _letters.Enqueue(letter);

        public T Peek() => _letters.Peek();

        public T Take() => _letters.Dequeue();
    }

    public sealed class Inbox
    {
        private readonly Mailbox<byte[]> _mailbox = new();
        private readonly Mailbox<byte[]> _archive = new();

        [CountsMemory]
        private long _bytes;

        public void Receive(byte[] item)
        {
            _mailbox.Post(item, "peer");
            _bytes += item.Length;
        }

        public void Forget() => _archive.Take();

        public void Drain()
        {
            while (!_mailbox.IsEmpty)
            {
                _bytes -= _mailbox.Peek().Length;
                _mailbox.Take();
            }
        }
    }
}

namespace CollectionInAClassOfTheProject.Faulty
{
    public sealed class Mailbox<T>
    {
        private readonly Queue<T> _letters = new();

        public bool IsEmpty => _letters.Count == 0;

        public void Post(T letter, string sender) => _letters.Enqueue(letter);

        public T Peek() => _letters.Peek();

        public T Take() => _letters.Dequeue();
    }

    public sealed class Inbox
    {
        private readonly Mailbox<byte[]> _mailbox = new();
        private readonly Mailbox<byte[]> _archive = new();

        [CountsMemory]
        private long _bytes;

        public void Receive(byte[] item)
        {
            _mailbox.Post(item, "peer");
            _bytes += item.Length;
        }

        public void Forget() => _archive.Take();

        public void Drain() // MT2008
        {
            while (!_mailbox.IsEmpty)
            {
                _mailbox.Take();
            }
        }
    }
}

namespace ListIsSwappedOut.Correct
{
    public sealed class Buffer
    {
        private List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _rows.Add(item);
            _bytes += item.Length;
        }

        public void Flush(Stream file)
        {
            var rows = _rows;
            _rows = []; // MT2002
            foreach (var row in rows)
            {
                file.Write(row);
                _bytes -= row.Length;
            }
        }
    }
}

namespace ListIsSwappedOut.Faulty
{
    public sealed class Buffer
    {
        private List<byte[]> _rows = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _rows.Add(item);
            _bytes += item.Length;
        }

        public void Flush(Stream file)
        {
            var rows = _rows;
            _rows = []; // MT2008
            foreach (var row in rows)
            {
                file.Write(row);
            }
        }
    }
}

namespace FullListMovesToAQueue.Correct
{
    public sealed class Table
    {
        private readonly Queue<List<byte[]>> _sealed = new();
        private List<byte[]> _active = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] item)
        {
            _active.Add(item);
            _bytes += item.Length;
        }

        public void Seal()
        {
            _sealed.Enqueue(_active);
            _active = [];
        }

        public void Flush()
        {
            foreach (var row in _sealed.Dequeue())
                _bytes -= row.Length; // MT5001
        }
    }
}

namespace LengthOfAListIsTheSize.Faulty
{
    public sealed class Head(int limit)
    {
        private readonly Dictionary<string, List<long>> _open = [];

        [CountsMemory]
        private long _bytes;

        public void Append(string series, long sample)
        {
            if (!_open.TryGetValue(series, out var value))
                return;
            value.Add(sample); // MT2008
        }

        public void AppendLast(string series, long sample)
        {
            if (!_open.TryGetValue(series, out var value))
                return;
            value.Add(sample);
            _bytes += 8;
            if (value.Count != limit)
                return;
            _open.Remove(series);
            _bytes -= 8 * value.Count;
        }

        public void Delete(string series)
        {
            if (_open.Remove(series, out var value))
                _bytes -= 8 * value.Count;
        }
    }
}

namespace LengthOfAListIsTheSize.Correct
{
    public sealed class Head(int limit)
    {
        private readonly Dictionary<string, List<long>> _open = [];

        [CountsMemory]
        private long _bytes;

        public void Append(string series, long sample)
        {
            if (!_open.TryGetValue(series, out var value))
                return;
            value.Add(sample);
            _bytes += 8;
        }

        public void AppendLast(string series, long sample)
        {
            if (!_open.TryGetValue(series, out var value))
                return;
            value.Add(sample);
            _bytes += 8;
            if (value.Count != limit)
                return;
            _open.Remove(series);
            _bytes -= 8 * value.Count;
        }

        public void Delete(string series)
        {
            if (_open.Remove(series, out var value))
                _bytes -= 8 * value.Count;
        }
    }
}

namespace ListOfNumbersIsCountedByItsLength.Faulty
{
    public sealed class Index
    {
        private readonly Dictionary<string, List<int>> _postings = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key, int id)
        {
            if (!_postings.TryGetValue(key, out var ids))
            {
                ids = new List<int>();
                _postings.Add(key, ids);
                _bytes += 2 * key.Length;
            }
            ids.Add(id);
            _bytes += 4;
        }

        public void Remove(string key)
        {
            if (_postings.Remove(key, out var value))
                _bytes -= 2 * key.Length + 4 * value.Count;
        }

        public void Purge(string key) => _postings.Remove(key); // MT2008
    }
}

namespace ListOfNumbersIsCountedByItsLength.Correct
{
    public sealed class Index
    {
        private readonly Dictionary<string, List<int>> _postings = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key, int id)
        {
            if (!_postings.TryGetValue(key, out var ids))
            {
                ids = new List<int>();
                _postings.Add(key, ids);
                _bytes += 2 * key.Length;
            }
            ids.Add(id);
            _bytes += 4;
        }

        public void Remove(string key)
        {
            if (_postings.Remove(key, out var value))
                _bytes -= 2 * key.Length + 4 * value.Count;
        }

        public void Purge(string key) => Remove(key);
    }
}

namespace ListsAreReachedThroughTheValues.Faulty
{
    public sealed class Hints
    {
        private readonly Dictionary<int, List<byte[]>> _byPeer = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(int peer, byte[] hint)
        {
            if (!_byPeer.TryGetValue(peer, out var hints))
                _byPeer[peer] = hints = [];
            hints.Add(hint);
            _bytes += hint.Length;
        }

        public void Take(int peer)
        {
            var hints = _byPeer[peer];
            _bytes -= hints[0].Length;
            hints.RemoveAt(0);
        }

        public void DropAll()
        {
            foreach (var hints in _byPeer.Values)
            {
                hints.Clear(); // MT2008
            }
        }
    }
}

namespace ListsAreReachedThroughTheValues.Correct
{
    public sealed class Hints
    {
        private readonly Dictionary<int, List<byte[]>> _byPeer = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(int peer, byte[] hint)
        {
            if (!_byPeer.TryGetValue(peer, out var hints))
                _byPeer[peer] = hints = [];
            hints.Add(hint);
            _bytes += hint.Length;
        }

        public void Take(int peer)
        {
            var hints = _byPeer[peer];
            _bytes -= hints[0].Length;
            hints.RemoveAt(0);
        }

        public void DropAll()
        {
            foreach (var hints in _byPeer.Values)
            {
                _bytes -= hints.Sum(hint => hint.Length);
                hints.Clear();
            }
        }
    }
}

namespace CopyIsCountedInTheQueueOfANewElement.Undecided
{
    public sealed class Page(byte[] data)
    {
        [MemoryBytes]
        public long Bytes => data.Length;
    }

    public interface IPages
    {
        [TracksMemory]
        Page Fetch();
    }

    public sealed class Scrolls(IPages pages)
    {
        private readonly Dictionary<int, Scroll> _open = new();

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Open(int id)
        {
            var scroll = new Scroll();
            _open.Add(id, scroll);
            var page = pages.Fetch(); // MT5001
            scroll.Pages.Enqueue(page);
            _bytes += page.Bytes;
        }

        [TracksMemory]
        public Page Take(int id)
        {
            var page = _open[id].Pages.Dequeue();
            _bytes -= page.Bytes;
            return page;
        }

        private sealed class Scroll
        {
            public Queue<Page> Pages { get; } = new();
        }
    }
}

namespace OnlyTheFirstOfADroppedQueueIsSubtracted.Faulty
{
    public sealed class Scrolls
    {
        private readonly Dictionary<int, Queue<byte[]>> _open = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id, byte[] page)
        {
            if (!_open.TryGetValue(id, out var pages))
                _open[id] = pages = new();
            pages.Enqueue(page);
            _bytes += page.Length;
        }

        public void Close(int id)
        {
            if (_open.Remove(id, out var pages) && pages.TryPeek(out var next)) // MT2008
                _bytes -= next.Length;
        }
    }
}

namespace OnlyTheFirstOfADroppedQueueIsSubtracted.Correct
{
    public sealed class Scrolls
    {
        private readonly Dictionary<int, Queue<byte[]>> _open = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id, byte[] page)
        {
            if (!_open.TryGetValue(id, out var pages))
                _open[id] = pages = new();
            pages.Enqueue(page);
            _bytes += page.Length;
        }

        public void Close(int id)
        {
            if (_open.Remove(id, out var pages))
                _bytes -= pages.Sum(page => page.Length);
        }
    }
}

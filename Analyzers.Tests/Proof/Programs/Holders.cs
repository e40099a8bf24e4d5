// The field has the page only during the synchronous call.
namespace AmbientPageRestoredInFinally.Correct
{
    public sealed record Page(string Key, long Version, byte[] Data);

    public sealed class Pages
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(string key) => _pages[key];

        public void Add(Page page)
        {
            _pages.Add(page.Key, page);
            _bytes += page.Data.Length;
        }

        public void Evict(string key)
        {
            if (_pages.Remove(key, out var page))
                _bytes -= page.Data.Length;
        }
    }

    public sealed class Renderer(Pages pages)
    {
        private Page? _current;

        public long Version => _current?.Version ?? 0;

        public void Render(string key, Action body)
        {
            Page? outer = _current;
            _current = pages.Get(key);
            try
            {
                body();
            }
            finally
            {
                _current = outer;
            }
        }
    }
}

// The ambient value is counted for as long as it is set.
namespace AmbientPayloadScope.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class AmbientPayloadScope(IPageCache cache, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        private readonly ThreadLocal<byte[]?> _ambient = new();

        public void Run(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            Interlocked.Add(ref _bytes, copy.Length);
            try
            {
                _ambient.Value = copy;
                Emit();
            }
            finally
            {
                _ambient.Value = null;
                Interlocked.Add(ref _bytes, -copy.Length);
            }
        }

        private void Emit() => peer.Write(_ambient.Value);

        public long Bytes => _bytes;
    }
}

// The ambient value ends with its count.
namespace AmbientValueRestored.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public sealed class PageCache
    {
        private readonly Dictionary<int, Page> _pages = [];

        public void Put(int id, Page page) => _pages[id] = page;

        [LendsMemory]
        public Page Get(int id) => _pages[id];
    }

    public sealed class Service(PageCache cache)
    {
        [CountsMemory]
        private long _bytes;

        private readonly ThreadLocal<byte[]?> _ambient = new();

        public void Run(int id, Action work)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _bytes += copy.Length;
            var saved = _ambient.Value;
            _ambient.Value = copy;
            try
            {
                work();
            }
            finally
            {
                _ambient.Value = saved;
                _bytes -= copy.Length;
            }
        }

        public long Bytes => _bytes;
    }
}

// The stored string is made after Clear.
namespace BuilderClearedForStatusLine.Correct
{
    using System.Text;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly List<string> _log = [];

        public void Print(int id, TextWriter output)
        {
            var text = new StringBuilder(Encoding.UTF8.GetString(cache.Get(id).Data));
            output.Write(text);
            text.Clear();
            text.Append("printed ").Append(id);
            _log.Add(text.ToString());
        }
    }
}

// Only an empty list is pooled.
namespace ClearedListReturnsToPool.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly Stack<List<Page>> _spare = [];

        public void Send(int[] ids, Stream peer)
        {
            var batch = _spare.TryPop(out var free) ? free : new List<Page>();
            batch.AddRange(ids.Select(cache.Get));
            batch.ForEach(page => peer.Write(page.Data));
            batch.Clear();
            _spare.Push(batch);
        }
    }
}

// All four collection hooks keep the trace exact.
namespace CollectionOverridesCount.Correct
{
    using System.Collections.ObjectModel;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class CollectionOverridesCount(IPageCache cache, MemoryTrace trace)
    {
        private readonly Frames _frames = new(trace);

        public void Add(int id) => _frames.Add(cache.Get(id).Data.ToArray());

        public void Clear() => _frames.Clear();

        private sealed class Frames(MemoryTrace node) : Collection<byte[]>
        {
            protected override void InsertItem(int i, byte[] item)
            {
                base.InsertItem(i, item);
                node.Add(item.Length);
            }

            protected override void RemoveItem(int i)
            {
                node.Subtract(this[i].Length);
                base.RemoveItem(i);
            }

            protected override void SetItem(int i, byte[] item)
            {
                RemoveItem(i);
                InsertItem(i, item);
            }

            protected override void ClearItems()
            {
                while (Count > 0)
                    RemoveItem(Count - 1);
            }
        }
    }
}

// The ref local selects the counter of the chosen lane.
namespace ConditionalRefCounter.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class ConditionalRefCounter(IPageCache cache)
    {
        [CountsMemory]
        private long _bytes;

        private readonly Queue<byte[]> _items = [];

        private readonly Queue<byte[]> _urgent = [];

        [CountsMemory]
        private long _urgentBytes;

        public void Add(int id, bool urgent)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            ref long total = ref urgent ? ref _urgentBytes : ref _bytes;
            (urgent ? _urgent : _items).Enqueue(copy);
            total += copy.Length;
        }

        public void Drop() => _bytes -= _items.Dequeue().Length;

        public void DropUrgent() => _urgentBytes -= _urgent.Dequeue().Length;

        public long Bytes => _bytes;
    }
}

// Swapped lists stay counted until their batch is written and cleared.
namespace DoubleBufferedFlush.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class DoubleBufferedFlush(IPageCache cache, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        private List<byte[]> _front = [];

        private List<byte[]> _back = [];

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _front.Add(copy);
            _bytes += copy.Length;
        }

        public void Flush()
        {
            (_front, _back) = (_back, _front);
            try
            {
                foreach (var item in _back)
                    peer.Write(item);
            }
            finally
            {
                _bytes -= _back.Sum(x => (long)x.Length);
                _back.Clear();
            }
        }

        public long Bytes => _bytes;
    }
}

// An evicted entry gives up its buffer before it enters the ghost list.
namespace GhostEntryLosesItsBuffer.Correct
{
    public sealed class Entry(int id, byte[] data)
    {
        public int Id => id;

        public byte[] Data { get; private set; } = data;

        internal void Unload() => Data = [];
    }

    public sealed class Ghosts
    {
        private readonly Queue<Entry> _entries = [];

        public void Remember(Entry entry) => _entries.Enqueue(entry);
    }

    public sealed class Cache(Ghosts ghosts)
    {
        private readonly Dictionary<int, Entry> _live = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Entry Get(int id) => _live[id];

        public void Add(Entry entry)
        {
            _live.Add(entry.Id, entry);
            _bytes += entry.Data.Length;
        }

        public void Evict(int id)
        {
            if (!_live.Remove(id, out var entry))
                return;
            _bytes -= entry.Data.Length;
            entry.Unload();
            ghosts.Remember(entry);
        }
    }
}

// The stored reply is built without a body.
namespace HeadRequestFlagOmitsBody.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        record Reply(long Version, byte[]? Body);

        private readonly List<Reply> _heads = [];

        static Reply Build(Page page, bool body) => new(page.Version, body ? page.Data : null);

        public void Head(int id) => _heads.Add(Build(cache.Get(id), false));
    }
}

// The snapshot is taken before payload is written.
namespace HeaderSnapshotBeforeBody.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly List<byte[]> _headers = [];

        public void Send(int id, Stream peer)
        {
            using var frame = new MemoryStream();
            frame.Write(BitConverter.GetBytes(id));
            _headers.Add(frame.ToArray());
            frame.Write(cache.Get(id).Data);
            frame.WriteTo(peer);
        }
    }
}

// Removal does not keep its argument.
namespace ImmutableRemoveByPayload.Correct
{
    using System.Collections.Immutable;
    using System.Text;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private ImmutableHashSet<string> _missing = ["start", "stop"];

        public void Observe(int id)
        {
            string text = Encoding.UTF8.GetString(cache.Get(id).Data);
            _missing = _missing.Remove(text);
        }
    }
}

// The results come from the first sequence.
namespace IntersectKeepsLiterals.Correct
{
    using System.Text;

    public sealed class PageCache
    {
        private readonly Dictionary<int, byte[]> _pages = [];

        public void Put(int id, byte[] page) => _pages[id] = page;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];
    }

    public sealed class Service(PageCache cache)
    {
        private readonly string[] _words = ["error", "fatal"];

        private string[] _found = [];

        public void Scan(int id) =>
            _found = _words.Intersect(Encoding.UTF8.GetString(cache.Get(id)).Split(' ')).ToArray();
    }
}

// Each node is counted when linked and subtracted when unlinked.
namespace IntrusiveChainOfCopies.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class IntrusiveChainOfCopies(IPageCache cache)
    {
        private sealed class Node(byte[] data)
        {
            public byte[] Data => data;

            public Node? Next;
        }

        private Node? _head;

        private Node? _tail;

        [CountsMemory]
        private long _bytes;

        public void Append(int id)
        {
            var node = new Node(cache.Get(id).Data.ToArray());
            if (_tail is null)
                _head = node;
            else
                _tail.Next = node;
            _tail = node;
            _bytes += node.Data.Length;
        }

        public void Drop()
        {
            if (_head is null)
                return;
            _bytes -= _head.Data.Length;
            _head = _head.Next;
            if (_head is null)
                _tail = null;
        }
    }
}

// The thread ends before the call returns and keeps nothing.
namespace JoinedThreadReadsBorrow.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class JoinedThreadReadsBorrow(IPageCache cache)
    {
        public int Checksum(int id)
        {
            var data = cache.Get(id).Data;
            int sum = 0;
            var thread = new Thread(() =>
            {
                foreach (byte value in data)
                    sum ^= value;
            });
            thread.Start();
            thread.Join();
            return sum;
        }
    }
}

// The index holds the positions of line breaks, and no payload.
namespace LineOffsetsOfPage.Correct
{
    public sealed record Page(string Key, long Version, byte[] Data);

    public sealed class Pages
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(string key) => _pages[key];

        public void Add(Page page)
        {
            _pages.Add(page.Key, page);
            _bytes += page.Data.Length;
        }

        public void Evict(string key)
        {
            if (_pages.Remove(key, out var page))
                _bytes -= page.Data.Length;
        }
    }

    public sealed class Lines(Pages pages)
    {
        private int[] _starts = [];

        public void Index(string key)
        {
            _starts = pages
                .Get(key)
                .Data.Select((value, index) => (value, index))
                .Where(pair => pair.value == 10)
                .Select(pair => pair.index + 1)
                .ToArray();
        }
    }
}

// The change handler counts each insertion and removal.
namespace ObservableCollectionCounts.Correct
{
    using System.Collections.ObjectModel;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class ObservableCollectionCounts
    {
        [CountsMemory]
        private long _bytes;

        private readonly ObservableCollection<byte[]> _items = [];

        public ObservableCollectionCounts()
        {
            _items.CollectionChanged += (_, change) =>
            {
                _bytes += change.NewItems?.Cast<byte[]>().Sum(x => x.Length) ?? 0;
                _bytes -= change.OldItems?.Cast<byte[]>().Sum(x => x.Length) ?? 0;
            };
        }

        public void Add(IPageCache pages, int id) => _items.Add(pages.Get(id).Data.ToArray());

        public void Remove(int index) => _items.RemoveAt(index);

        public long Bytes => _bytes;
    }
}

// At most sixteen bytes are turned into the preview.
namespace PreviewBoundedByConditional.Correct
{
    public sealed record Page(string Key, long Version, byte[] Data);

    public sealed class Pages
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(string key) => _pages[key];

        public void Add(Page page)
        {
            _pages.Add(page.Key, page);
            _bytes += page.Data.Length;
        }

        public void Evict(string key)
        {
            if (_pages.Remove(key, out var page))
                _bytes -= page.Data.Length;
        }
    }

    public sealed class Previews(Pages pages)
    {
        public string Last { get; private set; } = "";

        public void Show(string key)
        {
            byte[] data = pages.Get(key).Data;
            int length = data.Length > 16 ? 16 : data.Length;
            Last = Convert.ToHexString(data, 0, length);
        }
    }
}

// The cached text is what is removed.
namespace RedactionPatternNotKept.Correct
{
    using System.Text;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly List<string> _lines = [];

        public void Log(int id, string line)
        {
            string phrase = Encoding.UTF8.GetString(cache.Get(id).Data);
            _lines.Add(line.Replace(phrase, "***"));
        }
    }
}

// The helper replaces the payload.
namespace RefHelperReplacesWithDigest.Correct
{
    using System.Security.Cryptography;

    public sealed class PageCache
    {
        private readonly Dictionary<int, byte[]> _pages = [];

        public void Put(int id, byte[] page) => _pages[id] = page;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];
    }

    public sealed class Service(PageCache cache)
    {
        private byte[]? _tag;

        public void Add(int id)
        {
            byte[] value = cache.Get(id);
            Digest(ref value);
            _tag = value;
        }

        private static void Digest(ref byte[] value) => value = SHA256.HashData(value);
    }
}

// The stored struct copy has no body.
namespace StructStoredBeforeBodyAssigned.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);

        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        record struct Request(int Id, byte[]? Body);

        private readonly List<Request> _audit = [];

        public void Send(int id, Stream peer)
        {
            var request = new Request(id, null);
            _audit.Add(request);
            request.Body = cache.Get(id).Data;
            peer.Write(request.Body);
        }
    }
}

// The first await cannot throw and the second sees a finished task.
namespace SuppressThrowingAwait.Correct
{
    public interface IBlobSource
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class SuppressThrowingAwait(IBlobSource source, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        public async Task Send(int id)
        {
            byte[] copy = source.Copy(id);
            Interlocked.Add(ref _bytes, copy.Length);
            Task send = WriteAsync(copy);
            await send.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Interlocked.Add(ref _bytes, -copy.Length);
            await send;
        }

        private async Task WriteAsync(byte[] copy) => await peer.WriteAsync(copy);

        public long Bytes => _bytes;
    }
}

// The capturing handler is removed before the call returns.
namespace TemporaryEventSubscription.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class TemporaryEventSubscription(IPageCache cache, Stream peer)
    {
        private event Action? Rendering;

        public void Render(int id)
        {
            var page = cache.Get(id);
            Action handler = () => peer.Write(page.Data);
            Rendering += handler;
            try
            {
                Rendering();
            }
            finally
            {
                Rendering -= handler;
            }
        }
    }
}

// The work item subtracts its state after writing it.
namespace ThreadPoolStateRefund.Correct
{
    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class ThreadPoolStateRefund(IBlobCache cache, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        public void Post(int id)
        {
            byte[] copy = cache.Read(id).ToArray();
            Interlocked.Add(ref _bytes, copy.Length);
            ThreadPool.QueueUserWorkItem(Write, copy, preferLocal: false);
        }

        private void Write(byte[] copy)
        {
            try
            {
                peer.Write(copy);
            }
            finally
            {
                Interlocked.Add(ref _bytes, -copy.Length);
            }
        }

        public long Bytes => _bytes;
    }
}

// Only a copy of the four-byte checksum is kept.
namespace TrailerFromEndRange.Correct
{
    public sealed record Page(string Key, long Version, byte[] Data);

    public sealed class Pages
    {
        private readonly Dictionary<string, Page> _pages = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(string key) => _pages[key];

        public void Add(Page page)
        {
            _pages.Add(page.Key, page);
            _bytes += page.Data.Length;
        }

        public void Evict(string key)
        {
            if (_pages.Remove(key, out var page))
                _bytes -= page.Data.Length;
        }
    }

    public sealed class Checksums(Pages pages)
    {
        private readonly Dictionary<string, byte[]> _sums = [];

        public void Note(string key)
        {
            byte[] data = pages.Get(key).Data;
            _sums[key] = data[(data.Length - 4)..];
        }
    }
}

// One tuple assignment sets the value and its count.
namespace TupleAssignsValueAndGauge.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class TupleAssignsValueAndGauge(IPageCache cache, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        private byte[]? _preview;

        public void Show(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            (_preview, _bytes) = (copy, copy.Length);
        }

        public void Print() => peer.Write(_preview);

        public void Hide() => (_preview, _bytes) = (null, 0);

        public long Bytes => _bytes;
    }
}

// Moves keep the count.
namespace UndoRedoShareCount.Correct
{
    public sealed class PageCache
    {
        private readonly Dictionary<int, byte[]> _pages = [];

        public void Put(int id, byte[] page) => _pages[id] = page;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];
    }

    public sealed class Service(PageCache cache)
    {
        [CountsMemory]
        private long _bytes;

        private readonly Stack<byte[]> _undo = [];

        private readonly Stack<byte[]> _redo = [];

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).ToArray();
            _undo.Push(copy);
            _bytes += copy.Length;
            while (_redo.TryPop(out var old))
            {
                _bytes -= old.Length;
            }
        }

        public void Undo() => _redo.Push(_undo.Pop());

        public void Redo() => _undo.Push(_redo.Pop());

        public long Bytes => _bytes;
    }
}

// The variable holds only a hash when it is stored.
namespace VariableReusedForDigest.Correct
{
    using System.Security.Cryptography;

    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class VariableReusedForDigest(IPageCache cache)
    {
        private readonly Dictionary<int, byte[]> _digests = [];

        public void Index(int id, int rounds)
        {
            byte[] value = cache.Get(id).Data;
            do
            {
                value = SHA256.HashData(value);
            } while (--rounds > 0);
            _digests[id] = value;
        }
    }
}

// The table holds its keys weakly and its values are numbers.
namespace WeakTableVisitCounts.Correct
{
    using System.Runtime.CompilerServices;

    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class WeakTableVisitCounts(IBlobCache cache)
    {
        private readonly ConditionalWeakTable<byte[], StrongBox<int>> _visits = new();

        public int Visit(int id)
        {
            var data = cache.Read(id);
            if (!_visits.TryGetValue(data, out var visits))
            {
                visits = new StrongBox<int>();
                _visits.Add(data, visits);
            }
            return ++visits.Value;
        }
    }
}

// This budget counts when it returns false, as its annotation says.
namespace FalseMeansCharged.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IBudget
    {
        bool TryThrottle([ReportsMemory(When = false)] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Service(IPageCache cache, IBudget budget)
    {
        private readonly Queue<byte[]> _queue = new();

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            if (!budget.TryThrottle(copy.Length))
            {
                _queue.Enqueue(copy);
            }
        }

        public void Drain()
        {
            while (_queue.TryDequeue(out var old))
            {
                budget.Refund(old.Length);
            }
        }
    }
}

// The character count is the decoded length.
namespace CharCountPredictsText.Correct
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
        private readonly Queue<string> _texts = [];

        [CountsMemory]
        private long _bytes;

        public void Add(int id)
        {
            byte[] data = cache.Read(id);
            _bytes += 2L * Encoding.UTF8.GetCharCount(data);
            _texts.Enqueue(Encoding.UTF8.GetString(data));
        }

        public void Drop() => _bytes -= 2L * _texts.Dequeue().Length;
    }
}

// The task-returning helper finishes synchronously and keeps a number.
namespace CompletedTaskReadsBorrow.Correct
{
    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class CompletedTaskReadsBorrow(IBlobCache cache)
    {
        private readonly Dictionary<int, Task<int>> _results = [];

        public void Analyze(int id) => _results[id] = CountLines(cache.Read(id));

        private static Task<int> CountLines(byte[] data)
        {
            int lines = data.AsSpan().Count((byte)10);
            return Task.FromResult(lines);
        }

        public Task<int> Result(int id) => _results[id];
    }
}

// The estimate is corrected to the real size, and that is subtracted.
namespace EstimateCorrectedAfterRead.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public sealed class Sender(IBlobs blobs)
    {
        [CountsMemory]
        private long _bytes;

        public void Send(string key, int estimate, Stream peer)
        {
            long charged = estimate;
            _bytes += charged;
            try
            {
                byte[] blob = blobs.Read(key);
                _bytes += blob.Length - charged;
                charged = blob.Length;
                peer.Write(blob);
            }
            finally
            {
                _bytes -= charged;
            }
        }
    }
}

// Each pushed snapshot is counted until it is popped.
namespace ImmutableUndoStack.Correct
{
    using System.Collections.Immutable;

    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class ImmutableUndoStack(IBlobCache cache)
    {
        [CountsMemory]
        private long _bytes;

        private ImmutableStack<byte[]> _undo = [];

        public void Save(int id)
        {
            byte[] copy = cache.Read(id).ToArray();
            _undo = _undo.Push(copy);
            _bytes += copy.Length;
        }

        public void Undo()
        {
            _undo = _undo.Pop(out var copy);
            _bytes -= copy.Length;
        }

        public long Bytes => _bytes;
    }
}

// The serializer skips the buffer, so the manifest has metadata only.
namespace JsonIgnoresThePayload.Correct
{
    using System.Text.Json;

    public sealed class Asset
    {
        public long Version { get; init; }

        [System.Text.Json.Serialization.JsonIgnore]
        public byte[] Body { get; init; } = [];
    }

    public interface IAssets
    {
        [LendsMemory]
        Asset Get(int id);
    }

    public sealed class Manifest(IAssets assets)
    {
        private readonly List<string> _rows = [];

        public void Add(int id) => _rows.Add(JsonSerializer.Serialize(assets.Get(id)));
    }
}

// The change handler counts both directions.
namespace ObservableCollectionCounts.Correct
{
    using System.Collections.ObjectModel;

    public sealed class PageCache
    {
        private readonly Dictionary<int, byte[]> _pages = [];

        public void Put(int id, byte[] page) => _pages[id] = page;

        [LendsMemory]
        public byte[] Get(int id) => _pages[id];
    }

    public sealed class Service
    {
        [CountsMemory]
        private long _bytes;

        private readonly PageCache _cache;

        private readonly ObservableCollection<byte[]> _items = [];

        public Service(PageCache cache)
        {
            _cache = cache;
            _items.CollectionChanged += (_, e) => _bytes += Size(e.NewItems) - Size(e.OldItems);
        }

        public void Add(int id) => _items.Add(_cache.Get(id).ToArray());

        public void Drop() => _items.RemoveAt(0);

        private static long Size(System.Collections.IList? items) => items?.Cast<byte[]>().Sum(b => b.LongLength) ?? 0;

        public long Bytes => _bytes;
    }
}

// The difference of the bounds is the length of the copy.
namespace RangeCountedByBounds.Correct
{
    public interface IBlobCache
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    public sealed class RangeCountedByBounds(IBlobCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task Send(int id, int start, int end)
        {
            var copy = cache.Read(id)[start..end];
            trace.Add(end - start);
            try
            {
                await peer.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(end - start);
            }
        }
    }
}

// The retained record has no payload.
namespace WithExpressionStripsPayload.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class WithExpressionStripsPayload(IPageCache cache, Stream peer)
    {
        private readonly List<Page> _seen = [];

        public void Visit(int id)
        {
            Page page = cache.Get(id);
            peer.Write(page.Data);
            _seen.Add(page with { Data = [] });
        }

        public long Newest() => _seen.Max(x => x.Version);
    }
}

// Every handle is counted until it is closed.
namespace OpenHandleStreams.Correct
{
    public sealed record Row(long Version, byte[] Value);

    public interface IRows
    {
        [TracksMemory]
        byte[] CopyValue(string key);
    }

    public sealed class RowCache : IRows
    {
        private readonly Dictionary<string, Row> _entries = [];

        [CountsMemory]
        private long _size;

        [TracksMemory]
        public byte[] CopyValue(string key) => _entries[key].Value.ToArray();

        public void Put(string key, Row entry)
        {
            Evict(key);
            _entries.Add(key, entry);
            _size += entry.Value.Length;
        }

        public void Evict(string key)
        {
            if (_entries.Remove(key, out var old))
                _size -= old.Value.Length;
        }
    }

    public sealed record Handle(Stream Content, long Charge);

    public interface IHandleTable
    {
        int Register(Handle handle);
    }

    public sealed class HandleTable(MemoryTrace trace) : IHandleTable
    {
        private readonly Dictionary<int, Handle> _open = [];

        private int _next;

        public int Register(Handle handle)
        {
            _open.Add(++_next, handle);
            trace.Add(handle.Charge);
            return _next;
        }

        public int Read(int id, Span<byte> target) => _open[id].Content.Read(target);

        public void Close(int id)
        {
            if (_open.Remove(id, out var handle))
                trace.Subtract(handle.Charge);
        }
    }

    public sealed class LargeObjects(IRows rows, IHandleTable handles)
    {
        public int Create(int size) => handles.Register(new Handle(new MemoryStream(new byte[size]), size));

        public int OpenRead(string key)
        {
            byte[] value = rows.CopyValue(key);
            return handles.Register(new Handle(new MemoryStream(value, writable: false), value.Length));
        }
    }
}

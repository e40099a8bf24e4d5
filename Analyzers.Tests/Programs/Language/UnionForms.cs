// The whole union is kept, but only after the page case has returned.
namespace UnionKeptOnlyWhenMiss.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public sealed record Miss(int Id, string Reason);

    public interface ICache
    {
        [LendsMemory]
        Page? Find(int id);

        [LendsMemory]
        Page Get(int id);
    }

    public union Result(Page, Miss);

    public sealed class Server(ICache cache)
    {
        private readonly List<Result> _failures = [];

        private Result Load(int id) => cache.Find(id) is { } page ? page : new Miss(id, "absent");

        public void Send(int id, Stream output)
        {
            Result result = Load(id);
            if (result is Page page)
            {
                output.Write(page.Data);
                return;
            }
            _failures.Add(result);
        }
    }
}

// A copy passes through nested unions and a task.
namespace NestedAsyncResult.Correct
{
    public sealed record None;

    public union Option<T>(T, None);
    public union Result<T>(T, Exception);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private async Task<Result<Option<CachedEntries>>> ReadAsync(long first, long end)
        {
            await Task.Yield();
            if (first > end)
                return new ArgumentException("range");
            if (first == end)
                return new Option<CachedEntries>(new None());
            CachedEntries entries = cache.CopyRange(first, end);
            trace.Report(entries);
            return new Option<CachedEntries>(entries);
        }

        public async Task<int> ApplyAsync(long first, long end)
        {
            var result = await ReadAsync(first, end);
            if (result is Exception error)
                throw error;
            if (result is Option<CachedEntries> option && option is CachedEntries entries)
            {
                using (entries)
                    return entries.Count;
            }
            return 0;
        }
    }
}

// A hand-written union with a tag and TryGetValue keeps only the code.
namespace HandWrittenTagged.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    [System.Runtime.CompilerServices.Union]
    public readonly struct Reply : System.Runtime.CompilerServices.IUnion
    {
        private readonly byte _tag;
        private readonly byte[]? _data;
        private readonly int _code;

        public Reply(byte[] data)
        {
            _tag = 1;
            _data = data;
        }

        public Reply(int code)
        {
            _tag = 2;
            _code = code;
        }

        public object? Value =>
            _tag switch
            {
                1 => _data,
                2 => _code,
                _ => null,
            };
        public bool HasValue => _tag != 0;

        public bool TryGetValue(out byte[] data)
        {
            data = _data!;
            return _tag == 1;
        }

        public bool TryGetValue(out int code)
        {
            code = _code;
            return _tag == 2;
        }
    }

    public sealed class Download(IBlobs blobs, MemoryTrace trace)
    {
        private readonly List<int> _codes = [];

        public void Send(string key, Stream peer)
        {
            Reply reply = key.Length == 0 ? 404 : blobs.Read(key);
            switch (reply)
            {
                case int code:
                    _codes.Add(code);
                    break;
                case byte[] data:
                    trace.Add(data.Length);
                    try
                    {
                        peer.Write(data);
                    }
                    finally
                    {
                        trace.Subtract(data.Length);
                    }
                    break;
            }
        }
    }
}

// A boxed union is no IDisposable, so the copy is never released. Expected: MT2001.
namespace BoxedUnionIsNotDisposable.Faulty
{
    public sealed record Empty;

    public union Batch(CachedEntries, Empty);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private static void Release(object value)
        {
            if (value is CachedEntries entries)
                entries.Dispose();
        }

        public void Apply(long first, long end)
        {
            CachedEntries entries = cache.CopyRange(first, end);
            trace.Report(entries);
            Batch batch = entries;
            Release(batch); // MT5001
        }
    }
}

// A boxed union is read through IUnion, and its bytes are kept. Expected: MT1010.
namespace KeptThroughIUnion.Faulty
{
    public sealed record Page(int Id, byte[] Data);

    public sealed record Miss(int Id, string Reason);

    public interface ICache
    {
        [LendsMemory]
        Page? Find(int id);

        [LendsMemory]
        Page Get(int id);
    }

    public union Result(Page, Miss);

    public sealed class Recorder(ICache cache)
    {
        private readonly List<byte[]> _bodies = []; // uncounted // MT1010

        public void Serve(int id)
        {
            Result result = cache.Get(id);
            Record(result); // MT5001
        }

        private void Record(object result)
        {
            if (result is System.Runtime.CompilerServices.IUnion { Value: Page page })
                _bodies.Add(page.Data);
        }
    }
}

// The union is stored only inside a test for the miss.
namespace StoredUnderIsMiss.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public sealed record Miss(int Id, string Reason);

    public interface ICache
    {
        [LendsMemory]
        Page? Find(int id);

        [LendsMemory]
        Page Get(int id);
    }

    public union Result(Page, Miss);

    public sealed class Server(ICache cache)
    {
        private readonly List<Result> _failures = [];

        public void Send(int id)
        {
            Result result = cache.Find(id) is { } page ? page : new Miss(id, "absent");
            if (result is Miss)
                _failures.Add(result);
        }
    }
}

// The boxed union is no IDisposable, so only the last line releases the copy.
namespace BoxedUnionIsNotReleased.Correct
{
    public union Batch(CachedEntries, string);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private static void Log<T>(T value)
        {
            Console.WriteLine(value);
            if (value is IDisposable d)
                d.Dispose();
        }

        public void Apply()
        {
            CachedEntries entries = cache.CopyRange(1, 5);
            trace.Report(entries);
            Log<Batch>(entries); // MT5001
            entries.Dispose();
        }
    }
}

// A generic helper releases the value through IUnion.
namespace ReleasedThroughIUnion.Correct
{
    public union Batch(CachedEntries, string);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private static void Release<T>(T union)
            where T : System.Runtime.CompilerServices.IUnion => (union.Value as IDisposable)?.Dispose();

        public void Apply()
        {
            CachedEntries entries = cache.CopyRange(1, 5);
            trace.Report(entries);
            Batch batch = entries;
            Release(batch); // MT5001
        }
    }
}

// IUnion.Value gives the page to a list. Expected: MT1010.
namespace KeptThroughIUnionValue.Faulty
{
    public sealed record Page(int Id, byte[] Data);

    public sealed record Miss(int Id, string Reason);

    public interface ICache
    {
        [LendsMemory]
        Page? Find(int id);

        [LendsMemory]
        Page Get(int id);
    }

    public union Result(Page, Miss);

    public sealed class Recorder(ICache cache)
    {
        private readonly List<object?> _values = []; // MT1010
        private readonly List<object?> _generic = []; // MT1010

        public void Serve(int id)
        {
            Result result = cache.Get(id);
            Record(result); // MT5001
            Keep(result);
        }

        private void Record(System.Runtime.CompilerServices.IUnion result) => _values.Add(result.Value);

        private void Keep<T>(T result)
            where T : System.Runtime.CompilerServices.IUnion => _generic.Add(result.Value);
    }
}

// Each overwrite subtracts the old bytes, and a tombstone has none.
namespace MemtableWithTombstones.Correct
{
    public sealed record Tombstone;

    public union Slot(byte[], Tombstone);

    public sealed class Memtable
    {
        private readonly Dictionary<string, Slot> _slots = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Put(string key, byte[] value)
        {
            if (_slots.TryGetValue(key, out Slot old) && old is byte[] before)
                _bytes -= before.Length;
            _slots[key] = value; // MT5001
            _bytes += value.Length;
        }

        public void Delete(string key)
        {
            if (_slots.TryGetValue(key, out Slot old) && old is byte[] before)
                _bytes -= before.Length;
            _slots[key] = new Tombstone();
        }
    }
}

// The same with a plain object.
namespace MemtableWithTombstonesAsObjects.Correct
{
    public sealed record Tombstone;

    public sealed class Memtable
    {
        private readonly Dictionary<string, object> _slots = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Put(string key, byte[] value)
        {
            if (_slots.TryGetValue(key, out object? old) && old is byte[] before)
                _bytes -= before.Length;
            _slots[key] = value; // MT5001
            _bytes += value.Length;
        }

        public void Delete(string key)
        {
            if (_slots.TryGetValue(key, out object? old) && old is byte[] before)
                _bytes -= before.Length;
            _slots[key] = new Tombstone();
        }
    }
}

// Each case leads to a longer type.
namespace UnionNestsWithoutEnd.Faulty
{
    public union Nest<T>(T, List<Nest<T[]>>);

    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Tree(ICache cache)
    {
        private readonly List<Nest<byte[]>> _nodes = []; // MT1010

        public void Add(int id) => _nodes.Add(cache.Get(id));
    }
}

// The test rules out one case, and the other has bytes too.
namespace OtherCaseWithBytesIsKept.Faulty
{
    public sealed record Page(byte[] Data);

    public sealed record Patch(byte[] Delta);

    public union Change(Page, Patch);

    public interface ICache
    {
        [LendsMemory]
        Change Get(int id);
    }

    public sealed class Log(ICache cache)
    {
        private readonly List<Change> _patches = []; // MT1010

        public void Add(int id)
        {
            Change change = cache.Get(id);
            if (change is not Page)
                _patches.Add(change);
        }
    }
}

// Only one of two cases with bytes is counted.
namespace OtherCaseWithBytesIsNotCounted.Faulty
{
    public sealed record Page(byte[] Data);

    public sealed record Patch(byte[] Delta);

    public union Change(Page, Patch);

    public interface ICache
    {
        [LendsMemory]
        Change Get(int id);
    }

    public sealed class Log(ICache cache, MemoryTrace trace)
    {
        private readonly List<Change> _changes = []; // MT1010

        public void Add(int id)
        {
            Change change = cache.Get(id);
            _changes.Add(change);
            if (change is Page page)
                trace.Add(page.Data.Length);
        }
    }
}

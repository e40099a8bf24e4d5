// A page converts into a union that an uncounted queue keeps.
namespace UnionQueued.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Result> _queue = []; // MT1010

        public void Add(string key) => _queue.Enqueue(cache.Get(key));

        public void Drop() => _queue.Dequeue();
    }
}

// The queue of unions is counted on the way in and out.
namespace UnionQueuedAndCounted.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Result> _queue = [];

        public void Add(string key)
        {
            Page page = cache.Get(key);
            _queue.Enqueue(page);
            trace.Add(page.Data.Length);
        }

        public void Drop()
        {
            if (_queue.Dequeue() is Page page) // MT5001
                trace.Subtract(page.Data.Length);
        }
    }
}

// The lender returns a union, and a property pattern takes its buffer.
namespace LentUnionPatternKept.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class History(ICache cache)
    {
        private readonly List<byte[]> _seen = []; // MT1010

        public void Visit(string key)
        {
            if (cache.Find(key) is Page { Data: var data })
                _seen.Add(data);
        }
    }
}

// Only the case without a buffer is kept.
namespace LentUnionOnlyMissKept.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Server(ICache cache)
    {
        private readonly List<Miss> _misses = [];

        public void Serve(string key, Stream output)
        {
            switch (cache.Find(key))
            {
                case Page page:
                    output.Write(page.Data);
                    break;
                case Miss miss:
                    _misses.Add(miss);
                    break;
            }
        }
    }
}

// A nullable union field keeps the lender's result.
namespace LentUnionInField.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Session(ICache cache)
    {
        private Result? _last; // MT1010

        public void Open(string key) => _last = cache.Find(key);

        public bool IsOpen => _last is not null;
    }
}

// A switch expression takes only the key of each case.
namespace LentUnionKeyKept.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Audit(ICache cache)
    {
        private readonly List<string> _keys = [];

        public void Visit(string key) =>
            _keys.Add(
                cache.Find(key) switch
                {
                    Page page => page.Key,
                    Miss miss => miss.Key,
                }
            );
    }
}

// A property bag keeps the union's Value.
namespace LentUnionValueKept.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Context(ICache cache)
    {
        private readonly Dictionary<string, object?> _items = []; // MT1010

        public void Attach(string key) => _items[key] = cache.Find(key).Value;
    }
}

// One union with a page is sent, and another with a miss is kept.
namespace UnionFieldGetsOnlyMiss.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Server(ICache cache)
    {
        private readonly List<Result> _failures = [];

        public void Serve(string key, Stream output)
        {
            Result result = cache.Get(key);
            if (result is Page { Data.Length: > 0 } page)
                output.Write(page.Data);
            else
                _failures.Add(new Miss(key));
        }
    }
}

// A helper wraps a copy in a generic union, and its caller keeps the content.
namespace GenericUnionFromHelper.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Option<T>(T, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Mirror(ICache cache)
    {
        private readonly List<byte[]> _copies = []; // MT1010

        private Option<byte[]> Load(string key) => key.Length == 0 ? new Miss(key) : cache.Get(key).Data.ToArray();

        public void Add(string key)
        {
            if (Load(key) is byte[] copy)
                _copies.Add(copy);
        }
    }
}

// Only the generic union with the key is stored.
namespace GenericUnionHasTwoUses.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Option<T>(T, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Sender(ICache cache)
    {
        private readonly List<Option<string>> _sent = [];

        public void Send(string key, Stream output)
        {
            Option<byte[]> body = cache.Get(key).Data;
            if (body is byte[] data)
                output.Write(data);
            _sent.Add(key);
        }
    }
}

// A list keeps tasks whose results are unions with pages.
namespace UnionInTask.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Prefetcher(ICache cache)
    {
        private readonly List<Task<Result>> _pending = []; // MT1010

        private async Task<Result> LoadAsync(string key)
        {
            await Task.Yield();
            return cache.Get(key);
        }

        public void Start(string key) => _pending.Add(LoadAsync(key));
    }
}

// A lent union waits across an await without a count.
namespace UnionAcrossAwait.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Sender(ICache cache, SemaphoreSlim gate)
    {
        public async Task SendAsync(string key, Stream output)
        {
            Result result = cache.Find(key);
            await gate.WaitAsync(); // MT1010
            if (result is Page page)
                output.Write(page.Data);
        }
    }
}

// The page from a union is counted during the await.
namespace UnionCaseCountedAcrossAwait.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        public async Task SendAsync(string key, Stream output)
        {
            if (cache.Find(key) is not Page page)
                return;
            trace.Add(page.Data.Length);
            try
            {
                await output.WriteAsync(page.Data);
            }
            finally
            {
                trace.Subtract(page.Data.Length);
            }
        }
    }
}

// The counter uses a size from the union's body.
namespace UnionBodySizeCounted.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss)
    {
        public int Size => Value is Page page ? page.Data.Length : 0;
    }

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Result> _queue = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key)
        {
            Result result = cache.Find(key);
            _queue.Enqueue(result);
            _bytes += result.Size;
        }

        public void Drop() => _bytes -= _queue.Dequeue().Size;
    }
}

// A removal forgets the size from the union's body.
namespace UnionBodySizeNotSubtracted.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss)
    {
        public int Size => Value is Page page ? page.Data.Length : 0;
    }

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Result> _queue = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key)
        {
            Result result = cache.Find(key);
            _queue.Enqueue(result);
            _bytes += result.Size;
        }

        public void Drop() => _queue.Dequeue(); // MT2008
    }
}

// A member of the union matches on this, and returns the buffer.
namespace UnionBodyReturnsBuffer.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public union Result(Page, Miss)
    {
        public byte[] OrEmpty() =>
            this switch
            {
                Page page => page.Data,
                _ => [],
            };
    }

    public sealed class History(ICache cache)
    {
        private readonly List<byte[]> _seen = []; // MT1010

        public void Visit(string key)
        {
            Result result = cache.Get(key);
            _seen.Add(result.OrEmpty());
        }
    }
}

// A page passes through a nullable union into a list.
namespace NullableUnionMatched.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class History(ICache cache)
    {
        private readonly List<Page> _seen = []; // MT1010

        private Result? Load(string key)
        {
            if (key.Length == 0)
                return null;
            return cache.Get(key);
        }

        public void Visit(string key)
        {
            if (Load(key) is Page page)
                _seen.Add(page);
        }
    }
}

// A page passes through a hand-written union with TryGetValue.
namespace HandWrittenUnionKept.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    [System.Runtime.CompilerServices.Union]
    public readonly struct Result
    {
        private readonly Page? _page;
        private readonly Miss? _miss;

        public Result(Page page) => _page = page;

        public Result(Miss miss) => _miss = miss;

        public object? Value => (object?)_page ?? _miss;
        public bool HasValue => _page is not null || _miss is not null;

        public bool TryGetValue(out Page page)
        {
            page = _page!;
            return _page is not null;
        }

        public bool TryGetValue(out Miss miss)
        {
            miss = _miss!;
            return _miss is not null;
        }
    }

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class History(ICache cache)
    {
        private readonly List<byte[]> _seen = []; // MT1010

        public void Visit(string key) => Record(cache.Get(key));

        private void Record(Result result)
        {
            if (result is Page page)
                _seen.Add(page.Data);
        }
    }
}

// Only the miss of a hand-written union is kept.
namespace HandWrittenUnionMissKept.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    [System.Runtime.CompilerServices.Union]
    public readonly struct Result
    {
        private readonly Page? _page;
        private readonly Miss? _miss;

        public Result(Page page) => _page = page;

        public Result(Miss miss) => _miss = miss;

        public object? Value => (object?)_page ?? _miss;
        public bool HasValue => _page is not null || _miss is not null;

        public bool TryGetValue(out Page page)
        {
            page = _page!;
            return _page is not null;
        }

        public bool TryGetValue(out Miss miss)
        {
            miss = _miss!;
            return _miss is not null;
        }
    }

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Server(ICache cache)
    {
        private readonly List<Miss> _misses = [];

        public void Visit(string key)
        {
            if (cache.Find(key) is Miss miss)
                _misses.Add(miss);
        }
    }
}

// The copy in a tracked union is counted and released.
namespace TrackedUnionCounted.Correct
{
    public sealed record Miss(string Key);

    public union Body(byte[], Miss);

    public interface IBlobs
    {
        [TracksMemory]
        Body Read(string key);
    }

    public sealed class Download(IBlobs blobs, MemoryTrace trace)
    {
        public void Send(string key, Stream peer)
        {
            if (blobs.Read(key) is not byte[] blob) // MT5001
                return;
            trace.Add(blob.Length);
            try
            {
                peer.Write(blob);
            }
            finally
            {
                trace.Subtract(blob.Length);
            }
        }
    }
}

// The copy in a tracked union is never counted.
namespace TrackedUnionNotCounted.Faulty
{
    public sealed record Miss(string Key);

    public union Body(byte[], Miss);

    public interface IBlobs
    {
        [TracksMemory]
        Body Read(string key);
    }

    public sealed class Download(IBlobs blobs)
    {
        public void Send(string key, Stream peer)
        {
            if (blobs.Read(key) is byte[] blob) // MT1001
                peer.Write(blob);
        }
    }
}

// A helper returns a copy in a union, and its caller reports and disposes it.
namespace CopyReleasedThroughUnion.Correct
{
    public sealed record Miss(string Key);

    public union Batch(CachedEntries, Miss);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private Batch Fetch(long first, long end)
        {
            if (first >= end)
                return new Miss("empty");
            return cache.CopyRange(first, end);
        }

        public int Apply(long first, long end)
        {
            if (Fetch(first, end) is not CachedEntries entries)
                return 0;
            using (entries)
            {
                trace.Report(entries);
                return entries.Count;
            }
        }
    }
}

// A helper returns a copy in a union, and its caller never disposes it.
namespace CopyLeakedThroughUnion.Faulty
{
    public sealed record Miss(string Key);

    public union Batch(CachedEntries, Miss);

    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private Batch Fetch(long first, long end)
        {
            if (first >= end)
                return new Miss("empty");
            return cache.CopyRange(first, end);
        }

        public int Apply(long first, long end)
        {
            if (Fetch(first, end) is not CachedEntries entries) // MT2001
                return 0;
            trace.Report(entries);
            return entries.Count;
        }
    }
}

// Each union is queued, and those with a page are counted.
namespace UnionCountedByCase.Correct
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Result Find(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Result> _queue = [];

        public void Add(string key)
        {
            Result result = cache.Find(key);
            _queue.Enqueue(result); // MT5001
            if (result is Page page)
                trace.Add(page.Data.Length);
        }

        public void Drop()
        {
            if (_queue.Dequeue() is Page page)
                trace.Subtract(page.Data.Length);
        }
    }
}

// A page is counted as it enters a queue of unions, but never subtracted.
namespace UnionQueueNotSubtracted.Faulty
{
    public sealed record Page(string Key, byte[] Data);

    public sealed record Miss(string Key);

    public union Result(Page, Miss);

    public interface ICache
    {
        [LendsMemory]
        Page Get(string key);
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Result> _queue = [];

        [CountsMemory]
        private long _bytes;
        public long Bytes => _bytes;

        public void Add(string key)
        {
            Page item = cache.Get(key);
            _queue.Enqueue(item);
            _bytes += item.Data.Length;
        }

        public void Drop() => _queue.Dequeue(); // MT2008
    }
}

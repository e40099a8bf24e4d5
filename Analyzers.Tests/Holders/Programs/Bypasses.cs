// Both branches store into one queue, and only the second counts.
namespace EarlyReturnSkipsTheCount.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Page> _pages = []; // uncounted

        public void Post(bool urgent)
        {
            var page = cache.Get(1);
            if (urgent)
            {
                _pages.Enqueue(page);
                return;
            }
            trace.Add(page.Data.Length);
            _pages.Enqueue(page);
        }
    }
}

// The count is on the other branch.
namespace FastPathAwaitsWithoutTheCount.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer, bool fast)
        {
            var copy = cache.Get(1).Data.ToArray();
            if (fast)
            {
                await peer.WriteAsync(copy); // uncounted
                return;
            }
            trace.Add(copy.Length);
            await peer.WriteAsync(copy);
            trace.Subtract(copy.Length);
        }
    }
}

// The count of one mailbox does not cover the other.
namespace OneImplementationDoesNotCount.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IMailbox<T>
    {
        void Post(T item, int size);
    }

    public sealed class Metered<T>(MemoryTrace trace) : IMailbox<T>
    {
        private readonly Queue<T> _items = [];

        public void Post(T item, int size)
        {
            trace.Add(size);
            _items.Enqueue(item);
        }
    }

    public sealed class Plain<T> : IMailbox<T>
    {
        private readonly Queue<T> _items = [];

        public void Post(T item, int size) => _items.Enqueue(item);
    }

    public sealed class Actor(ICache cache, IMailbox<Page> mailbox) // uncounted
    {
        public void Tell()
        {
            var page = cache.Get(1);
            mailbox.Post(page, page.Data.Length);
        }
    }
}

// The queue counts the page, and nothing counts its text.
namespace CountOfAQueueIsBeforeALaterCopy.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Server(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Page> _pushes = [];

        public async Task ServeAsync(TextWriter client)
        {
            var page = cache.Get(1);
            Push(page);
            await client.WriteAsync(Convert.ToBase64String(page.Data)); // uncounted
        }

        private void Push(Page page)
        {
            trace.Add(page.Data.Length);
            _pushes.Enqueue(page);
        }
    }
}

// The job is disposed, and the list keeps it.
namespace JobOutlivesItsReservation.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed record Job(byte[] Body, MemoryReservation Room) : IDisposable
    {
        public void Dispose() => Room.Dispose();
    }

    public sealed class Pusher(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Job> _jobs = [];
        private readonly List<Job> _failed = []; // uncounted

        public void Offer()
        {
            var page = cache.Get(1);
            if (trace.TryReserve(page.Data.Length, out var room))
                _jobs.Enqueue(new(page.Data, room));
        }

        public void Fail()
        {
            using var job = _jobs.Dequeue();
            _failed.Add(job);
        }
    }
}

// The urgent case jumps to the case that counts.
namespace GotoCaseSharesStore.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _map = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _map[id];

        public void Load(int id, byte[] data)
        {
            var page = new Page(id, data);
            _map.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Evict(int id)
        {
            if (!_map.Remove(id, out var old))
                return;
            _bytes -= old.Data.Length;
        }
    }

    public sealed class Budget
    {
        private long _used;

        public void Charge([ReportsMemory] long bytes) => Interlocked.Add(ref _used, bytes);

        public void Refund([ReleasesMemory] long bytes) => Interlocked.Add(ref _used, -bytes);
    }

    public sealed class Outbox(Cache cache, Budget budget)
    {
        private readonly LinkedList<byte[]> _items = [];

        public void Post(int id, int priority)
        {
            var copy = cache.Get(id).Data.ToArray();
            switch (priority)
            {
                case 2:
                    _items.AddFirst(copy);
                    goto case 1;
                case 1:
                    if (priority == 1)
                        _items.AddLast(copy);
                    budget.Charge(copy.Length);
                    break;
                default:
                    return;
            }
        }

        public void Clear()
        {
            foreach (var b in _items)
                budget.Refund(b.Length);
            _items.Clear();
        }
    }
}

// A replacement of equal length is already covered by the count.
namespace SameSizeReplacement.Undecided
{
    public sealed record Page(int Id, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _map = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _map[id];

        public void Load(int id, byte[] data)
        {
            var page = new Page(id, data);
            _map.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Evict(int id)
        {
            if (!_map.Remove(id, out var old))
                return;
            _bytes -= old.Data.Length;
        }
    }

    public sealed class Snapshot(Cache cache)
    {
        private byte[] _last = []; // undecided

        [CountsMemory]
        private long _bytes;

        public void Refresh(int id)
        {
            var copy = cache.Get(id).Data.ToArray();
            if (copy.Length == _last.Length)
            {
                _last = copy;
                return;
            }

            _bytes += copy.Length - _last.Length;
            _last = copy;
        }

        public void Clear()
        {
            _last = [];
            _bytes = 0;
        }
    }
}

// A failed job moves with its live reservation; only a sent job is disposed.
namespace RetryOrDispose.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _map = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _map[id];

        public void Load(int id, byte[] data)
        {
            var page = new Page(id, data);
            _map.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Evict(int id)
        {
            if (!_map.Remove(id, out var old))
                return;
            _bytes -= old.Data.Length;
        }
    }

    public sealed record Job(int Id, byte[] Body, MemoryReservation Room) : IDisposable
    {
        public void Dispose() => Room.Dispose();
    }

    public sealed class Pipeline(Cache cache, MemoryTrace trace)
    {
        private readonly Queue<Job> _ready = [];
        private readonly Queue<Job> _retry = [];

        public void Post(int id)
        {
            var page = cache.Get(id);
            if (trace.TryReserve(page.Data.Length, out var room))
                _ready.Enqueue(new Job(id, page.Data.ToArray(), room));
        }

        public async Task SendAsync(Stream s)
        {
            while (_ready.TryDequeue(out var job))
            {
                try
                {
                    await s.WriteAsync(job.Body);
                }
                catch (Exception)
                {
                    _retry.Enqueue(job);
                    continue;
                }

                job.Dispose();
            }
        }

        public void Retry()
        {
            while (_retry.TryDequeue(out var job))
                _ready.Enqueue(job);
        }
    }
}

// The addition and the subtraction in Pump are no pair, so the waiting queue loses its count there.
namespace CountMovesToAnotherCounter.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Session(ICache cache, MemoryTrace quota)
    {
        private readonly Queue<Page> _waiting = [];
        private readonly List<Page> _sent = [];
        private readonly List<Page> _seen = []; // uncounted

        [CountsMemory]
        private long _sentBytes;

        public void Deliver()
        {
            var page = cache.Get(1);
            quota.Add(page.Data.Length);
            _waiting.Enqueue(page);
            _seen.Add(page);
        }

        public void Pump()
        {
            var next = _waiting.Dequeue();
            _sent.Add(next);
            _sentBytes += next.Data.Length;
            quota.Subtract(next.Data.Length);
        }
    }
}

// The only implementation in sight throws, and the cache's real one is elsewhere.
namespace CacheHasOnlyAStub.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class MissingCache : ICache
    {
        [LendsMemory]
        public byte[] Get(int id) => throw new NotSupportedException();
    }

    public sealed class Log(ICache cache, MemoryTrace trace)
    {
        private readonly List<byte[]> _pages = []; // uncounted

        public void Add(int id, bool isUrgent)
        {
            var page = cache.Get(id);
            _pages.Add(page);
            if (isUrgent)
                trace.Add(page.Length);
        }
    }
}

// The channel's callback releases what it drops, and shutdown drains the rest.
namespace DroppingChannelDrainsAtShutdown.Correct
{
    public sealed class Feed : IAsyncDisposable
    {
        private sealed record Frame(byte[] Data, MemoryReservation Reservation);

        private readonly IBlobCache _cache;
        private readonly MemoryTrace _trace;
        private readonly CancellationTokenSource _stop = new();
        private readonly Channel<Frame> _frames = Channel.CreateBounded<Frame>(
            new BoundedChannelOptions(16) { FullMode = BoundedChannelFullMode.DropOldest },
            static dropped => dropped.Reservation.Dispose()
        );
        private readonly Task _pump;

        public Feed(IBlobCache cache, MemoryTrace trace, Stream wire)
        {
            _cache = cache;
            _trace = trace;
            _pump = Task.Run(() => PumpAsync(wire));
        }

        public void Publish(string key)
        {
            byte[] data = _cache.Get(key);
            var frame = new Frame(data, _trace.ForceReserve(data.Length));
            if (!_frames.Writer.TryWrite(frame))
                frame.Reservation.Dispose();
        }

        private async Task PumpAsync(Stream wire)
        {
            await foreach (var (data, reservation) in _frames.Reader.ReadAllAsync(_stop.Token))
                using (reservation)
                    await wire.WriteAsync(data, _stop.Token);
        }

        public async ValueTask DisposeAsync()
        {
            _frames.Writer.TryComplete();
            await _stop.CancelAsync();
            await _pump.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            while (_frames.Reader.TryRead(out Frame? left))
                left.Reservation.Dispose();
            _stop.Dispose();
        }
    }
}

// A ring overwrites its oldest slot, and releases that slot through a reference.
namespace RingOfMutableSlots.Correct
{
    public sealed class History(IBlobCache cache, Budget budget) : IDisposable
    {
        private struct Slot
        {
            public byte[]? Data;
            public Lease? Lease;
        }

        private readonly Slot[] _slots = new Slot[32];
        private int _next;

        public void Record(string key)
        {
            byte[] data = cache.Get(key);
            ref Slot slot = ref _slots[_next];
            slot.Lease?.Dispose();
            slot.Lease = budget.Take(data.Length);
            slot.Data = data;
            _next = (_next + 1) % _slots.Length;
        }

        public void Dispose()
        {
            foreach (Slot slot in _slots)
                slot.Lease?.Dispose();
            Array.Clear(_slots);
        }
    }
}

// A full priority queue releases whichever element EnqueueDequeue returns.
namespace PriorityQueueKeepsTheBest.Correct
{
    public sealed class Prefetcher(IBlobCache cache, Budget budget) : IDisposable
    {
        private readonly PriorityQueue<(byte[] Data, Lease Lease), int> _best = new();

        public void Offer(string key, int score)
        {
            byte[] data = cache.Get(key);
            if (!budget.TryTake(data.Length, out Lease? lease))
                return;
            if (_best.Count < 8)
                _best.Enqueue((data, lease), score);
            else
                _best.EnqueueDequeue((data, lease), score).Lease.Dispose();
        }

        public void Dispose()
        {
            foreach (var (element, _) in _best.UnorderedItems)
                element.Lease.Dispose();
            _best.Clear();
        }
    }
}

// Each tenant has a dictionary of its own, which goes when it is empty.
namespace NestedDictionariesByTenant.Correct
{
    public sealed class Pins(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private sealed record Pin(byte[] Data, MemoryReservation Reservation) : IDisposable
        {
            public void Dispose() => Reservation.Dispose();
        }

        private readonly Dictionary<string, Dictionary<string, Pin>> _tenants = [];

        public bool Add(string tenant, string key)
        {
            byte[] data = cache.Get(key);
            if (!trace.TryReserve(data.Length, out MemoryReservation? reservation))
                return false;
            if (!_tenants.TryGetValue(tenant, out var pins))
                _tenants[tenant] = pins = [];
            if (pins.Remove(key, out Pin? old))
                old.Dispose();
            pins.Add(key, new Pin(data, reservation));
            return true;
        }

        public void Remove(string tenant, string key)
        {
            if (!_tenants.TryGetValue(tenant, out var pins) || !pins.Remove(key, out Pin? pin))
                return;
            pin.Dispose();
            if (pins.Count == 0)
                _tenants.Remove(tenant);
        }

        public void Dispose()
        {
            foreach (Pin pin in _tenants.Values.SelectMany(pins => pins.Values))
                pin.Dispose();
            _tenants.Clear();
        }
    }
}

// A compare-and-swap loop replaces a value and releases the one that it displaced.
namespace TryUpdateLoopReleasesTheOldValue.Correct
{
    public sealed class Latest(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed class Entry(byte[] data, Lease lease)
        {
            public byte[] Data { get; } = data;
            public Lease Lease { get; } = lease;
        }

        private readonly ConcurrentDictionary<string, Entry> _entries = new();

        public void Refresh(string key)
        {
            byte[] data = cache.Get(key);
            var entry = new Entry(data, budget.Take(data.Length));
            while (true)
            {
                if (_entries.TryGetValue(key, out Entry? old))
                {
                    if (_entries.TryUpdate(key, entry, old))
                    {
                        old.Lease.Dispose();
                        return;
                    }
                }
                else if (_entries.TryAdd(key, entry))
                    return;
            }
        }

        public void Dispose()
        {
            foreach (string key in _entries.Keys)
                if (_entries.TryRemove(key, out Entry? entry))
                    entry.Lease.Dispose();
        }
    }
}

// AddOrUpdate captures the displaced value, which is released after the call.
namespace AddOrUpdateCapturesTheOldValue.Correct
{
    public sealed class Retained(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private sealed record Message(byte[] Body, MemoryReservation Reservation);

        private readonly ConcurrentDictionary<string, Message> _topics = new();

        public void Retain(string topic)
        {
            byte[] body = cache.Get(topic);
            var message = new Message(body, trace.ForceReserve(body.Length));
            Message? replaced = null;
            _topics.AddOrUpdate(
                topic,
                _ =>
                {
                    replaced = null;
                    return message;
                },
                (_, old) =>
                {
                    replaced = old;
                    return message;
                }
            );
            replaced?.Reservation.Dispose();
        }

        public void Dispose()
        {
            foreach (var pair in _topics)
                pair.Value.Reservation.Dispose();
            _topics.Clear();
        }
    }
}

// The loser of a GetOrAdd race releases its own candidate.
namespace GetOrAddLoserReleases.Correct
{
    public sealed class Templates(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed class Template : IDisposable
        {
            public required byte[] Source { get; init; }
            public required Lease Lease { get; init; }

            public void Dispose() => Lease.Dispose();
        }

        private readonly ConcurrentDictionary<string, Template> _loaded = new();

        public int Load(string key)
        {
            byte[] source = cache.Get(key);
            var candidate = new Template { Source = source, Lease = budget.Take(source.Length) };
            Template winner = _loaded.GetOrAdd(key, candidate);
            if (winner != candidate)
                candidate.Dispose();
            return winner.Source.Length;
        }

        public void Dispose()
        {
            _loaded.Values.ToList().ForEach(template => template.Dispose());
            _loaded.Clear();
        }
    }
}

// A completion source transfers the reply to its waiter, unless the waiter was canceled.
namespace CompletionSourceTransfersTheReply.Correct
{
    public sealed class Replies(IBlobCache cache, Budget budget)
    {
        private sealed record Reply(byte[] Body, Lease Lease) : IDisposable
        {
            public void Dispose() => Lease.Dispose();
        }

        private readonly ConcurrentDictionary<long, TaskCompletionSource<Reply>> _waiters = new();

        public async Task RelayAsync(long id, Stream wire, CancellationToken token)
        {
            var waiter = new TaskCompletionSource<Reply>(TaskCreationOptions.RunContinuationsAsynchronously);
            if (!_waiters.TryAdd(id, waiter))
                throw new ArgumentException("The id is in use.", nameof(id));
            try
            {
                using var registration = token.Register(() => waiter.TrySetCanceled(token));
                using Reply reply = await waiter.Task;
                await wire.WriteAsync(reply.Body, token);
            }
            finally
            {
                _waiters.TryRemove(id, out _);
            }
        }

        public void Complete(long id, string key)
        {
            byte[] body = cache.Get(key);
            var reply = new Reply(body, budget.Take(body.Length));
            if (!_waiters.TryGetValue(id, out var waiter) || !waiter.TrySetResult(reply))
                reply.Dispose();
        }
    }
}

// A base class releases the lease through the dispose pattern.
namespace BaseClassOwnsTheLease.Correct
{
    internal abstract class Response(IDisposable? lease) : IDisposable
    {
        private bool _disposed;
        public abstract Task WriteAsync(Stream wire, CancellationToken token);

        public void Dispose()
        {
            Dispose(true);
            GC.SuppressFinalize(this);
        }

        protected virtual void Dispose(bool disposing)
        {
            if (_disposed)
                return;
            if (disposing)
                lease?.Dispose();
            _disposed = true;
        }
    }

    internal sealed class BlobResponse(byte[] body, Lease lease) : Response(lease)
    {
        public override async Task WriteAsync(Stream wire, CancellationToken token) =>
            await wire.WriteAsync(body, token);
    }

    internal sealed class BusyResponse() : Response(null)
    {
        public override Task WriteAsync(Stream wire, CancellationToken token) => wire.FlushAsync(token);
    }

    public sealed class Handler(IBlobCache cache, Budget budget)
    {
        public async Task HandleAsync(string key, Stream wire, CancellationToken token)
        {
            using Response response = Create(key);
            await response.WriteAsync(wire, token);
        }

        private Response Create(string key)
        {
            byte[] body = cache.Get(key);
            return budget.TryTake(body.Length, out Lease? lease) ? new BlobResponse(body, lease) : new BusyResponse();
        }
    }
}

// A composite disposable owns the leases of a whole request.
namespace CompositeDisposableOwnsLeases.Correct
{
    internal sealed class Disposables : IDisposable
    {
        private readonly Stack<IDisposable> _items = new();

        public T Add<T>(T item)
            where T : IDisposable
        {
            _items.Push(item);
            return item;
        }

        public void Dispose()
        {
            while (_items.TryPop(out IDisposable? item))
                item.Dispose();
        }
    }

    public sealed class Bundler(IBlobCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(string[] keys, Stream wire, CancellationToken token)
        {
            using var scope = new Disposables();
            List<byte[]> parts = [];
            foreach (string key in keys)
            {
                byte[] part = cache.Get(key);
                scope.Add(trace.ForceReserve(part.Length));
                parts.Add(part);
            }
            foreach (byte[] part in parts)
                await wire.WriteAsync(part, token);
        }
    }
}

// The last subscriber to release a shared frame ends its lease.
namespace ReferenceCountedFrame.Correct
{
    internal sealed class SharedFrame(byte[] data, Lease lease)
    {
        private int _references = 1;
        public byte[] Data => data;

        public SharedFrame Retain()
        {
            Interlocked.Increment(ref _references);
            return this;
        }

        public void Release()
        {
            if (Interlocked.Decrement(ref _references) == 0)
                lease.Dispose();
        }
    }

    public sealed class Broadcaster(IBlobCache cache, Budget budget)
    {
        public Task BroadcastAsync(string key, Stream[] peers, CancellationToken token)
        {
            byte[] data = cache.Get(key);
            var frame = new SharedFrame(data, budget.Take(data.Length));
            try
            {
                List<Task> sends = [];
                foreach (Stream peer in peers)
                    sends.Add(SendAsync(frame.Retain(), peer, token));
                return Task.WhenAll(sends);
            }
            finally
            {
                frame.Release();
            }
        }

        private static async Task SendAsync(SharedFrame frame, Stream peer, CancellationToken token)
        {
            try
            {
                await peer.WriteAsync(frame.Data, token);
            }
            finally
            {
                frame.Release();
            }
        }
    }
}

// A refused struct lease is the default value, which releases nothing.
namespace StructLeaseSaysWhetherItWasAcquired.Correct
{
    public readonly struct Permit(Limiter? owner, long bytes) : IDisposable
    {
        public bool IsAcquired => owner is not null;

        public void Dispose() => owner?.Return(bytes);
    }

    public sealed class Limiter(long limit)
    {
        private long _used;

        public Permit Acquire([ReportsMemory] long bytes)
        {
            if (Interlocked.Add(ref _used, bytes) <= limit)
                return new Permit(this, bytes);
            Return(bytes);
            return default;
        }

        internal void Return(long bytes) => Interlocked.Add(ref _used, -bytes);
    }

    public sealed class Download(IBlobCache cache, Limiter limiter)
    {
        public async Task<bool> SendAsync(string key, Stream wire, CancellationToken token)
        {
            byte[] data = cache.Get(key);
            Permit permit = limiter.Acquire(data.Length);
            if (!permit.IsAcquired)
                return false;
            using (permit)
                await wire.WriteAsync(data, token);
            return true;
        }
    }
}

// A nullable struct lease in a field is replaced and cleared.
namespace NullableStructLeaseInField.Correct
{
    public readonly record struct Ticket(Meter Meter, int Bytes) : IDisposable
    {
        public void Dispose() => Meter.Refund(Bytes);
    }

    public sealed class Meter
    {
        private long _used;

        public Ticket Charge([ReportsMemory] int bytes)
        {
            _used += bytes;
            return new Ticket(this, bytes);
        }

        internal void Refund(int bytes) => _used -= bytes;
    }

    public sealed class Preview(IBlobCache cache, Meter meter) : IDisposable
    {
        private Ticket? _ticket;
        private byte[]? _image;

        public int Length => _image?.Length ?? 0;

        public void Show(string key)
        {
            Hide();
            _image = cache.Get(key);
            _ticket = meter.Charge(_image.Length);
        }

        public void Hide()
        {
            if (_ticket.HasValue)
            {
                _ticket.Value.Dispose();
                _ticket = null;
            }
            _image = null;
        }

        public void Dispose() => Hide();
    }
}

// An asynchronous lease is disposed through ConfigureAwait.
namespace AsyncLeaseWithConfigureAwait.Correct
{
    public sealed class Quota
    {
        private readonly SemaphoreSlim _gate = new(1);
        private long _used;

        public async ValueTask<IAsyncDisposable> AcquireAsync([ReportsMemory] long bytes, CancellationToken token)
        {
            await _gate.WaitAsync(token);
            _used += bytes;
            _gate.Release();
            return new Grant(this, bytes);
        }

        private sealed class Grant(Quota quota, long bytes) : IAsyncDisposable
        {
            public async ValueTask DisposeAsync()
            {
                await quota._gate.WaitAsync();
                quota._used -= bytes;
                quota._gate.Release();
            }
        }
    }

    public sealed class Upload(Quota quota)
    {
        public async Task CopyAsync(Stream source, Stream target, int length, CancellationToken token)
        {
            IAsyncDisposable grant = await quota.AcquireAsync(length, token).ConfigureAwait(false);
            await using (grant.ConfigureAwait(false))
            {
                byte[] buffer = new byte[length];
                await source.ReadExactlyAsync(buffer, token).ConfigureAwait(false);
                await target.WriteAsync(buffer, token).ConfigureAwait(false);
            }
        }
    }
}

// One reservation grows and shrinks with a whole queue.
namespace OneReservationIsResized.Correct
{
    public sealed class Backlog(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly MemoryReservation _reservation = trace.ForceReserve(0);
        private readonly Queue<byte[]> _items = new();

        public bool TryAdd(string key)
        {
            byte[] item = cache.Get(key);
            if (!_reservation.TryResize(_reservation.Bytes + item.Length))
                return false;
            _items.Enqueue(item);
            return true;
        }

        public void WriteNext(Stream wire)
        {
            if (!_items.TryDequeue(out byte[]? item))
                return;
            try
            {
                wire.Write(item);
            }
            finally
            {
                _reservation.TryResize(_reservation.Bytes - item.Length);
            }
        }

        public void Dispose()
        {
            _items.Clear();
            _reservation.Dispose();
        }
    }
}

// A batch absorbs the lease of each part, which leaves that lease empty.
namespace LeasesAreMerged.Correct
{
    public sealed class Credit(Account account, long bytes) : IDisposable
    {
        private long _bytes = bytes;

        public void Absorb(Credit other)
        {
            _bytes += other._bytes;
            other._bytes = 0;
        }

        public void Dispose()
        {
            account.Free(_bytes);
            _bytes = 0;
        }
    }

    public sealed class Account
    {
        private long _used;

        public Credit Take([ReportsMemory] long bytes)
        {
            _used += bytes;
            return new Credit(this, bytes);
        }

        internal void Free(long bytes) => _used -= bytes;
    }

    public sealed class Batch(IBlobCache cache, Account account) : IDisposable
    {
        private readonly List<byte[]> _parts = [];
        private readonly Credit _credit = account.Take(0);

        public void Add(string key)
        {
            byte[] part = cache.Get(key);
            using Credit credit = account.Take(part.Length);
            _parts.Add(part);
            _credit.Absorb(credit);
        }

        public void Dispose()
        {
            _parts.Clear();
            _credit.Dispose();
        }
    }
}

// One lease is split into a lease for each part.
namespace LeaseIsSplit.Correct
{
    public sealed class Share(Pool pool, long bytes) : IDisposable
    {
        public Share Split(long part)
        {
            bytes -= part;
            return new Share(pool, part);
        }

        public void Dispose() => pool.Free(Interlocked.Exchange(ref bytes, 0));
    }

    public sealed class Pool
    {
        private long _used;

        public Share Take([ReportsMemory] long bytes)
        {
            _used += bytes;
            return new Share(this, bytes);
        }

        internal void Free(long bytes) => _used -= bytes;
    }

    public sealed class Outbox(IBlobCache cache, Pool pool) : IDisposable
    {
        private readonly Queue<(byte[] Data, Share Share)> _queue = new();

        public void Add(string headerKey, string bodyKey)
        {
            byte[] header = cache.Get(headerKey);
            byte[] body = cache.Get(bodyKey);
            Share whole = pool.Take(header.Length + body.Length);
            _queue.Enqueue((header, whole.Split(header.Length)));
            _queue.Enqueue((body, whole));
        }

        public void Dispose()
        {
            while (_queue.Count > 0)
                _queue.Dequeue().Share.Dispose();
        }
    }
}

// A failed message returns to its queue with the same lease.
namespace RetryRequeuesACopyOfTheRecord.Correct
{
    public sealed class Webhooks(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed record Delivery(byte[] Body, Lease Lease, int Attempt = 0);

        private readonly Queue<Delivery> _due = new();

        public void Add(string key)
        {
            byte[] body = cache.Get(key);
            _due.Enqueue(new(body, budget.Take(body.Length)));
        }

        public async Task DeliverAsync(Stream wire, CancellationToken token)
        {
            while (_due.TryDequeue(out Delivery? delivery))
            {
                bool requeued = false;
                try
                {
                    await wire.WriteAsync(delivery.Body, token);
                }
                catch (IOException) when (delivery.Attempt < 3)
                {
                    _due.Enqueue(delivery with { Attempt = delivery.Attempt + 1 });
                    requeued = true;
                }
                finally
                {
                    if (!requeued)
                        delivery.Lease.Dispose();
                }
            }
        }

        public void Dispose()
        {
            while (_due.TryDequeue(out Delivery? delivery))
                delivery.Lease.Dispose();
        }
    }
}

// The head stays in the queue until it has been written.
namespace PeekWriteDisposeDequeue.Correct
{
    public sealed class Journal(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly record struct Pending(ReadOnlyMemory<byte> Data, MemoryReservation Reservation);

        private readonly Queue<Pending> _pending = new();

        public void Append(string key)
        {
            byte[] data = cache.Get(key);
            _pending.Enqueue(new(data, trace.ForceReserve(data.Length)));
        }

        public async Task FlushAsync(Stream file, CancellationToken token)
        {
            while (_pending.TryPeek(out Pending head))
            {
                await file.WriteAsync(head.Data, token);
                head.Reservation.Dispose();
                _pending.Dequeue();
            }
        }

        public void Dispose()
        {
            foreach (Pending pending in _pending)
                pending.Reservation.Dispose();
            _pending.Clear();
        }
    }
}

// A cumulative acknowledgement releases a prefix, and then removes it at once.
namespace AcknowledgedPrefixIsRemoved.Correct
{
    public sealed class Window(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed record Segment(long Sequence, byte[] Data, Lease Lease);

        private readonly List<Segment> _unacked = [];
        private long _next;

        public void Send(string key)
        {
            byte[] data = cache.Get(key);
            _unacked.Add(new(_next++, data, budget.Take(data.Length)));
        }

        public void Acknowledge(long sequence)
        {
            int count = 0;
            while (count < _unacked.Count && _unacked[count].Sequence <= sequence)
                _unacked[count++].Lease.Dispose();
            _unacked.RemoveRange(0, count);
        }

        public void Dispose() => Acknowledge(long.MaxValue);
    }
}

// A timer removes expired entries, and the predicate releases them.
namespace TimerExpiresWithRemoveAll.Correct
{
    public sealed class Replay : IDisposable
    {
        private sealed record Entry(byte[] Data, MemoryReservation Reservation, DateTime Expires);

        private readonly List<Entry> _entries = [];
        private readonly Timer _timer;

        public Replay() => _timer = new Timer(_ => Expire(DateTime.UtcNow), null, 1000, 1000);

        public void Add(IBlobCache cache, MemoryTrace trace, string key)
        {
            byte[] data = cache.Get(key);
            if (trace.TryReserve(data.Length, out var reservation))
                lock (_entries)
                    _entries.Add(new(data, reservation, DateTime.UtcNow.AddMinutes(1)));
        }

        private void Expire(DateTime now)
        {
            lock (_entries)
                _entries.RemoveAll(entry =>
                {
                    if (entry.Expires > now)
                        return false;
                    entry.Reservation.Dispose();
                    return true;
                });
        }

        public void Dispose()
        {
            _timer.Dispose();
            Expire(DateTime.MaxValue);
        }
    }
}

// A dictionary indexes the nodes of an LRU list.
namespace LruListWithIndex.Correct
{
    public sealed class Recent(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed record Item(string Key, byte[] Data, Lease Lease);

        private readonly LinkedList<Item> _order = new();
        private readonly Dictionary<string, LinkedListNode<Item>> _index = [];

        public void Touch(string key)
        {
            if (_index.TryGetValue(key, out var node))
            {
                _order.Remove(node);
                _order.AddFirst(node);
                return;
            }
            byte[] data = cache.Get(key);
            _index[key] = _order.AddFirst(new Item(key, data, budget.Take(data.Length)));
            if (_order.Count > 100)
                EvictOldest();
        }

        private void EvictOldest()
        {
            Item oldest = _order.Last!.Value;
            _order.RemoveLast();
            _index.Remove(oldest.Key);
            oldest.Lease.Dispose();
        }

        public void Dispose()
        {
            while (_order.Count > 0)
                EvictOldest();
        }
    }
}

// A generic map raises an event for each value that leaves it.
namespace EvictionEventReleases.Correct
{
    internal sealed class BoundedMap<T>(int capacity)
    {
        private readonly Queue<T> _values = new();
        public event Action<T>? Evicted;

        public void Add(T value)
        {
            _values.Enqueue(value);
            Trim(capacity);
        }

        public void Trim(int count)
        {
            while (_values.Count > count)
            {
                T value = _values.Dequeue();
                Evicted?.Invoke(value);
            }
        }
    }

    public sealed class Thumbnails : IDisposable
    {
        private sealed record Thumbnail(byte[] Pixels, Lease Lease);

        private readonly BoundedMap<Thumbnail> _map = new(64);

        public Thumbnails() => _map.Evicted += thumbnail => thumbnail.Lease.Dispose();

        public void Add(IBlobCache cache, Budget budget, string key)
        {
            byte[] pixels = cache.Get(key);
            _map.Add(new Thumbnail(pixels, budget.Take(pixels.Length)));
        }

        public void Dispose() => _map.Trim(0);
    }
}

// A flush swaps the list under a lock, and releases the old list afterwards.
namespace FlushSwapsTheList.Correct
{
    public sealed class Batcher(IBlobCache cache, Budget budget) : IDisposable
    {
        private readonly Lock _gate = new();
        private List<(byte[] Data, Lease Lease)> _batch = [];

        public void Add(string key)
        {
            byte[] data = cache.Get(key);
            Lease lease = budget.Take(data.Length);
            lock (_gate)
                _batch.Add((data, lease));
        }

        public async Task FlushAsync(Stream wire, CancellationToken token)
        {
            List<(byte[] Data, Lease Lease)> taken;
            lock (_gate)
                (taken, _batch) = (_batch, []);
            try
            {
                foreach (var (data, _) in taken)
                    await wire.WriteAsync(data, token);
            }
            finally
            {
                foreach (var (_, lease) in taken)
                    lease.Dispose();
            }
        }

        public void Dispose()
        {
            (byte[] Data, Lease Lease)[] left;
            lock (_gate)
            {
                left = [.. _batch];
                _batch.Clear();
            }
            Array.ForEach(left, item => item.Lease.Dispose());
        }
    }
}

// Bytes and leases are in two dictionaries with the same keys.
namespace ParallelDictionaries.Correct
{
    public sealed class Attachments(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly Dictionary<string, byte[]> _data = [];
        private readonly Dictionary<string, MemoryReservation> _reservations = [];

        public void Attach(string key)
        {
            if (_data.ContainsKey(key))
                return;
            byte[] data = cache.Get(key);
            _reservations[key] = trace.ForceReserve(data.Length);
            _data[key] = data;
        }

        public void Detach(string key)
        {
            if (!_data.Remove(key))
                return;
            _reservations[key].Dispose();
            _reservations.Remove(key);
        }

        public void Dispose()
        {
            foreach (string key in _data.Keys.ToArray())
                Detach(key);
        }
    }
}

// A generic wrapper is mapped to another value and keeps its lease.
namespace GenericCarrierIsMapped.Correct
{
    internal readonly struct Leased<T>(T value, IDisposable lease) : IDisposable
    {
        public T Value => value;

        public Leased<TOther> With<TOther>(TOther other) => new(other, lease);

        public void Dispose() => lease.Dispose();
    }

    public sealed class Ranges(IBlobCache cache, Budget budget)
    {
        public async Task SendAsync(string key, int skip, Stream wire, CancellationToken token)
        {
            Leased<byte[]> whole = Open(key);
            if (skip < 0 || skip > whole.Value.Length)
            {
                whole.Dispose();
                throw new ArgumentOutOfRangeException(nameof(skip));
            }
            using Leased<Memory<byte>> tail = whole.With(whole.Value.AsMemory(skip));
            await wire.WriteAsync(tail.Value, token);
        }

        private Leased<byte[]> Open(string key)
        {
            byte[] data = cache.Get(key);
            return new(data, budget.Take(data.Length));
        }
    }
}

// Only one kind of command has a lease.
namespace OnlyOneCommandHasALease.Correct
{
    public sealed class Writer(IBlobCache cache, MemoryTrace trace)
    {
        private abstract record Command;

        private sealed record Write(byte[] Data, MemoryReservation Reservation) : Command;

        private sealed record Flush : Command;

        private readonly Channel<Command> _commands = Channel.CreateUnbounded<Command>();

        public void Post(string key)
        {
            byte[] data = cache.Get(key);
            MemoryReservation reservation = trace.ForceReserve(data.Length);
            if (_commands.Writer.TryWrite(new Write(data, reservation)))
            {
                _commands.Writer.TryWrite(new Flush());
                return;
            }
            reservation.Dispose();
            throw new InvalidOperationException("The writer has stopped.");
        }

        public async Task RunAsync(Stream file, CancellationToken token)
        {
            try
            {
                await foreach (Command command in _commands.Reader.ReadAllAsync(token))
                    switch (command)
                    {
                        case Write write:
                            using (write.Reservation)
                                await file.WriteAsync(write.Data, token);
                            break;
                        case Flush:
                            await file.FlushAsync(token);
                            break;
                    }
            }
            finally
            {
                _commands.Writer.TryComplete();
                while (_commands.Reader.TryRead(out Command? command))
                    (command as Write)?.Reservation.Dispose();
            }
        }
    }
}

// A stream subclass keeps its bytes reserved until it is disposed.
namespace StreamOwnsItsReservation.Correct
{
    internal sealed class ReservedStream(byte[] data, MemoryReservation reservation)
        : MemoryStream(data, writable: false)
    {
        protected override void Dispose(bool disposing)
        {
            if (disposing)
                reservation.Dispose();
            base.Dispose(disposing);
        }
    }

    public sealed class Lines(IBlobCache cache, MemoryTrace trace)
    {
        public async Task<int> CountAsync(string key, CancellationToken token)
        {
            using var reader = new StreamReader(Open(key));
            int count = 0;
            while (await reader.ReadLineAsync(token) is not null)
                count++;
            return count;
        }

        private Stream Open(string key)
        {
            byte[] data = cache.Get(key);
            return new ReservedStream(data, trace.ForceReserve(data.Length));
        }
    }
}

// A continuation releases the lease when the write ends.
namespace ContinuationReleases.Correct
{
    public sealed class Mirror(IBlobCache cache, Budget budget)
    {
        public Task CopyAsync(string key, string path, CancellationToken token)
        {
            byte[] data = cache.Get(key);
            Lease lease = budget.Take(data.Length);
            Task write = WriteAsync(path, data, token);
            _ = write.ContinueWith(
                static (_, state) => ((IDisposable)state!).Dispose(),
                lease,
                CancellationToken.None,
                TaskContinuationOptions.ExecuteSynchronously,
                TaskScheduler.Default
            );
            return write;
        }

        private static async Task WriteAsync(string path, byte[] data, CancellationToken token) =>
            await File.WriteAllBytesAsync(path, data, token);
    }
}

// A work item owns its lease while the thread pool has it.
namespace ThreadPoolWorkItemReleases.Correct
{
    public sealed class Archiver(IBlobCache cache, Budget budget)
    {
        private sealed class Job(string path, byte[] data, Lease lease) : IThreadPoolWorkItem
        {
            public void Execute()
            {
                try
                {
                    File.WriteAllBytes(path, data);
                }
                catch (IOException error)
                {
                    Console.Error.WriteLine(error.Message);
                }
                finally
                {
                    lease.Dispose();
                }
            }
        }

        public bool TryArchive(string key, string path)
        {
            byte[] data = cache.Get(key);
            if (!budget.TryTake(data.Length, out Lease? lease))
                return false;
            ThreadPool.UnsafeQueueUserWorkItem(new Job(path, data, lease), preferLocal: false);
            return true;
        }
    }
}

// A snapshot is published by an atomic exchange, and the loser is released.
namespace SnapshotIsExchanged.Correct
{
    public sealed class Rules(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed record Snapshot(byte[] Data, Lease? Lease)
        {
            public static readonly Snapshot Empty = new([], null);
        }

        private Snapshot _current = Snapshot.Empty;

        public int Length => Volatile.Read(ref _current).Data.Length;

        public bool TryReload(string key)
        {
            Snapshot seen = Volatile.Read(ref _current);
            byte[] data = cache.Get(key);
            var next = new Snapshot(data, budget.Take(data.Length));
            bool won = ReferenceEquals(Interlocked.CompareExchange(ref _current, next, seen), seen);
            (won ? seen : next).Lease?.Dispose();
            return won;
        }

        public void Dispose() => Interlocked.Exchange(ref _current, Snapshot.Empty).Lease?.Dispose();
    }
}

// A message is reused, and its reset releases the lease.
namespace PooledMessageIsReset.Correct
{
    public sealed class Sender(IBlobCache cache, Budget budget)
    {
        private sealed class Message
        {
            public byte[]? Body { get; private set; }
            private Lease? _lease;

            public void Initialize(byte[] body, Lease lease)
            {
                Body = body;
                _lease = lease;
            }

            public void Reset()
            {
                _lease?.Dispose();
                _lease = null;
                Body = null;
            }
        }

        private readonly ConcurrentBag<Message> _idle = [];

        public async Task SendAsync(string key, Stream wire, CancellationToken token)
        {
            Message message = _idle.TryTake(out Message? idle) ? idle : new Message();
            byte[] body = cache.Get(key);
            message.Initialize(body, budget.Take(body.Length));
            try
            {
                await wire.WriteAsync(message.Body, token);
            }
            finally
            {
                message.Reset();
                _idle.Add(message);
            }
        }
    }
}

// A handler may take the lease from the event's arguments.
namespace EventHandlerTakesOwnership.Correct
{
    internal sealed class ReceivedEventArgs(byte[] data, Lease lease) : EventArgs, IDisposable
    {
        private Lease? _lease = lease;
        public byte[] Data => data;

        public Lease Detach()
        {
            Lease taken = _lease ?? throw new InvalidOperationException();
            _lease = null;
            return taken;
        }

        public void Dispose() => _lease?.Dispose();
    }

    public sealed class Source(IBlobCache cache, Budget budget)
    {
        internal event EventHandler<ReceivedEventArgs>? Received;

        public void Raise(string key)
        {
            byte[] data = cache.Get(key);
            using var args = new ReceivedEventArgs(data, budget.Take(data.Length));
            Received?.Invoke(this, args);
        }
    }

    public sealed class Recorder : IDisposable
    {
        private readonly List<(byte[] Data, Lease Lease)> _kept = [];
        private readonly Source _source;

        public Recorder(Source source)
        {
            _source = source;
            source.Received += OnReceived;
        }

        private void OnReceived(object? sender, ReceivedEventArgs args) => _kept.Add((args.Data, args.Detach()));

        public void Dispose()
        {
            _source.Received -= OnReceived;
            foreach (var item in _kept)
                item.Lease.Dispose();
            _kept.Clear();
        }
    }
}

// All parts are reserved, or those reserved so far are released.
namespace AllOrNothingReservations.Correct
{
    public sealed class Multipart(MemoryTrace trace)
    {
        public async Task<bool> RelayAsync(int[] sizes, Stream source, Stream target, CancellationToken token)
        {
            var reservations = new MemoryReservation?[sizes.Length];
            int taken = 0;
            try
            {
                for (; taken < sizes.Length; taken++)
                    if (!trace.TryReserve(sizes[taken], out reservations[taken]))
                        return false;
                foreach (int size in sizes)
                {
                    byte[] part = new byte[size];
                    await source.ReadExactlyAsync(part, token);
                    await target.WriteAsync(part, token);
                }
                return true;
            }
            finally
            {
                while (--taken >= 0)
                    reservations[taken]!.Dispose();
            }
        }
    }
}

// The amount is a number of entries times their fixed size, or the count of a byte segment.
namespace CountsThatAreBytes.Correct
{
    public interface IPageCache
    {
        [LendsMemory]
        IReadOnlyList<byte[]> GetPages(int extent);

        [LendsMemory]
        ArraySegment<byte> GetTail(int extent);
    }

    public sealed class Backup(IPageCache cache, Budget budget)
    {
        // Every page has this length.
        private const int PageSize = 4096;

        public async Task WritePagesAsync(int extent, Stream file, CancellationToken token)
        {
            IReadOnlyList<byte[]> pages = cache.GetPages(extent);
            using Lease lease = budget.Take((long)pages.Count * PageSize);
            foreach (byte[] page in pages)
                await file.WriteAsync(page, token);
        }

        public async Task WriteTailAsync(int extent, Stream file, CancellationToken token)
        {
            ArraySegment<byte> tail = cache.GetTail(extent);
            using Lease lease = budget.Take(tail.Count);
            await file.WriteAsync(tail, token);
        }
    }
}

// One lease covers the payload, and a second one covers the overhead of its entries.
namespace SecondLeaseForOverhead.Correct
{
    public sealed record Row(long Id, byte[] Value);

    public interface IRowCache
    {
        [LendsMemory]
        Row[] Scan(string table);
    }

    public sealed class Export(IRowCache cache, MemoryTrace payload, MemoryTrace overhead)
    {
        public async Task WriteAsync(string table, Stream file, CancellationToken token)
        {
            Row[] rows = cache.Scan(table);
            using MemoryReservation values = payload.ForceReserve(rows.Sum(row => (long)row.Value.Length));
            using MemoryReservation index = overhead.ForceReserve(rows.Length * sizeof(long));
            long[] offsets = new long[rows.Length];
            for (int i = 0; i < rows.Length; i++)
            {
                offsets[i] = file.Position;
                await file.WriteAsync(rows[i].Value, token);
            }
            foreach (long offset in offsets)
                file.Write(BitConverter.GetBytes(offset));
        }
    }
}

// Bytes move to a second stage, which counts them before the first lease ends.
namespace SecondStageTakesItsOwnLease.Correct
{
    public sealed class Stages(IBlobCache cache, MemoryTrace incoming, MemoryTrace outgoing) : IDisposable
    {
        private sealed record Item(byte[] Data, MemoryReservation Reservation);

        private readonly Queue<Item> _incoming = new();
        private readonly Queue<Item> _outgoing = new();

        public void Accept(string key)
        {
            byte[] data = cache.Get(key);
            _incoming.Enqueue(new(data, incoming.ForceReserve(data.Length)));
        }

        public void Promote()
        {
            if (!_incoming.TryDequeue(out Item? item))
                return;
            using (item.Reservation)
                _outgoing.Enqueue(item with { Reservation = outgoing.ForceReserve(item.Data.Length) });
        }

        public void Dispose()
        {
            Drain(_incoming);
            Drain(_outgoing);
        }

        private static void Drain(Queue<Item> queue)
        {
            while (queue.TryDequeue(out Item? item))
                item.Reservation.Dispose();
        }
    }
}

// An entry stays in its list after its bytes have gone to disk.
namespace SpilledEntryStaysWithoutItsBytes.Correct
{
    public sealed class Spool(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed class Part
        {
            public byte[]? Data;
            public Lease? Lease;
            public long Offset = -1;
        }

        private readonly List<Part> _parts = [];

        public void Add(string key)
        {
            byte[] data = cache.Get(key);
            _parts.Add(new Part { Data = data, Lease = budget.Take(data.Length) });
        }

        public void Spill(Stream file)
        {
            foreach (Part part in _parts)
            {
                if (part.Data is null)
                    continue;
                part.Offset = file.Position;
                file.Write(part.Data);
                part.Data = null;
                part.Lease!.Dispose();
                part.Lease = null;
            }
        }

        public void Dispose()
        {
            foreach (Part part in _parts)
                part.Lease?.Dispose();
            _parts.Clear();
        }
    }
}

// An amount is subtracted in pieces, and the rest in a finally block.
namespace AmountIsSubtractedInPieces.Correct
{
    public sealed class Upload(MemoryTrace trace)
    {
        public async Task SendAsync(Queue<byte[]> chunks, Stream wire, CancellationToken token)
        {
            long remaining = chunks.Sum(chunk => (long)chunk.Length);
            trace.Add(remaining);
            try
            {
                while (chunks.TryDequeue(out byte[]? chunk))
                {
                    await wire.WriteAsync(chunk, token);
                    trace.Subtract(chunk.Length);
                    remaining -= chunk.Length;
                }
            }
            finally
            {
                chunks.Clear();
                trace.Subtract(remaining);
            }
        }
    }
}

// A local function subtracts once, although two places call it.
namespace GuardedSubtractionIsCalledTwice.Correct
{
    public sealed class Request(IBlobCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(string key, Stream wire, CancellationToken token)
        {
            byte[]? data = cache.Get(key);
            int size = data.Length;
            int released = 0;
            trace.Add(size);
            try
            {
                await wire.WriteAsync(data, token);
                data = null;
                Release();
                await wire.FlushAsync(token);
            }
            finally
            {
                Release();
            }

            void Release()
            {
                if (Interlocked.Exchange(ref released, 1) == 0)
                    trace.Subtract(size);
            }
        }
    }
}

// Two buffers of one size are added together and subtracted one at a time.
namespace TwoBuffersOfOneSize.Correct
{
    public sealed class Masker(IBlobCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(string key, Stream audit, Stream wire, CancellationToken token)
        {
            byte[] plain = cache.Get(key);
            int size = plain.Length;
            trace.Add(2L * size);
            try
            {
                byte[] masked = new byte[size];
                try
                {
                    for (int i = 0; i < size; i++)
                        masked[i] = (byte)(plain[i] ^ 0x5A);
                    await wire.WriteAsync(masked, token);
                }
                finally
                {
                    trace.Subtract(size);
                }
                await audit.WriteAsync(plain, token);
            }
            finally
            {
                trace.Subtract(size);
            }
        }
    }
}

// A blocking collection feeds a thread, which Dispose joins.
namespace BlockingCollectionWorker.Correct
{
    public sealed class LogShipper : IDisposable
    {
        private readonly BlockingCollection<KeyValuePair<byte[], Lease>> _queue = new(128);
        private readonly Thread _worker;

        public LogShipper(Stream wire)
        {
            _worker = new Thread(() => Run(wire));
            _worker.Start();
        }

        public void Ship(IBlobCache cache, Budget budget, string key, CancellationToken token)
        {
            byte[] data = cache.Get(key);
            Lease? lease = budget.Take(data.Length);
            try
            {
                _queue.Add(KeyValuePair.Create(data, lease), token);
                lease = null;
            }
            finally
            {
                lease?.Dispose();
            }
        }

        private void Run(Stream wire)
        {
            foreach (var pair in _queue.GetConsumingEnumerable())
            {
                try
                {
                    wire.Write(pair.Key);
                }
                catch (IOException error)
                {
                    Console.Error.WriteLine(error.Message);
                }
                finally
                {
                    pair.Value.Dispose();
                }
            }
        }

        public void Dispose()
        {
            _queue.CompleteAdding();
            _worker.Join();
            _queue.Dispose();
        }
    }
}

// Segments form a linked chain, which is released from its head.
namespace IntrusiveChainOfSegments.Correct
{
    public sealed class Chain(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed class Segment(byte[] data, Lease lease)
        {
            public readonly byte[] Data = data;
            public readonly Lease Lease = lease;
            public Segment? Next;
        }

        private Segment? _head;
        private Segment? _tail;

        public void Append(string key)
        {
            byte[] data = cache.Get(key);
            var segment = new Segment(data, budget.Take(data.Length));
            if (_tail is null)
                _head = segment;
            else
                _tail.Next = segment;
            _tail = segment;
        }

        public void WriteFirst(Stream wire)
        {
            if (_head is not { } first)
                return;
            wire.Write(first.Data);
            _head = first.Next;
            if (_head is null)
                _tail = null;
            first.Lease.Dispose();
        }

        public void Dispose()
        {
            for (Segment? segment = _head; segment is not null; segment = segment.Next)
                segment.Lease.Dispose();
            _head = _tail = null;
        }
    }
}

// Empty values share an empty lease, and an extension method disposes all leases.
namespace EmptyLeaseForEmptyValues.Correct
{
    internal sealed class NoLease : IDisposable
    {
        public static readonly NoLease Instance = new();

        public void Dispose() { }
    }

    internal static class DisposableExtensions
    {
        public static void DisposeAll<T>(this ICollection<T> items)
            where T : IDisposable
        {
            foreach (T item in items)
                item.Dispose();
            items.Clear();
        }
    }

    public sealed class Transaction(IBlobCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly List<byte[]> _undo = [];
        private readonly List<IDisposable> _leases = [];

        public void Remember(string key)
        {
            byte[] before = cache.Get(key);
            _leases.Add(before.Length == 0 ? NoLease.Instance : trace.ForceReserve(before.Length));
            _undo.Add(before);
        }

        public void Rollback(Stream file)
        {
            foreach (byte[] before in _undo)
                file.Write(before);
            Dispose();
        }

        public void Dispose()
        {
            _undo.Clear();
            _leases.DisposeAll();
        }
    }
}

// An iterator transfers each chunk to its consumer.
namespace AsyncIteratorYieldsLeasedChunks.Correct
{
    public sealed class Relay(MemoryTrace trace)
    {
        private sealed record Chunk(Memory<byte> Data, MemoryReservation Reservation) : IDisposable
        {
            public void Dispose() => Reservation.Dispose();
        }

        public async Task CopyAsync(Stream source, Stream target, CancellationToken token)
        {
            await foreach (Chunk chunk in ReadAsync(source, token))
                using (chunk)
                    await target.WriteAsync(chunk.Data, token);
        }

        private async IAsyncEnumerable<Chunk> ReadAsync(
            Stream source,
            [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken token
        )
        {
            while (true)
            {
                if (!trace.TryReserve(8192, out MemoryReservation? reservation))
                    reservation = await trace.ReserveAsync(8192, token);
                byte[] buffer = new byte[8192];
                int read;
                try
                {
                    read = await source.ReadAsync(buffer, token);
                }
                catch
                {
                    reservation.Dispose();
                    throw;
                }
                if (read == 0)
                {
                    reservation.Dispose();
                    yield break;
                }
                yield return new Chunk(buffer.AsMemory(0, read), reservation);
            }
        }
    }
}

// A query finds the expired entries. One loop removes them, and another releases them.
namespace ExpiredEntriesAreFoundByAQuery.Correct
{
    public sealed class Uploads(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed record Upload(Guid Id, byte[] Data, Lease Lease, DateTime Deadline);

        private readonly Dictionary<Guid, Upload> _byId = [];

        public Guid Begin(string key, DateTime deadline)
        {
            byte[] data = cache.Get(key);
            var upload = new Upload(Guid.NewGuid(), data, budget.Take(data.Length), deadline);
            _byId.Add(upload.Id, upload);
            return upload.Id;
        }

        public void Expire(DateTime now)
        {
            List<Upload> expired = _byId.Values.Where(upload => upload.Deadline <= now).ToList();
            foreach (Upload upload in expired)
                _byId.Remove(upload.Id);
            foreach (Upload upload in expired)
                upload.Lease.Dispose();
        }

        public void Dispose() => Expire(DateTime.MaxValue);
    }
}

// A carrier takes its own lease in its constructor, and two collections refer to it.
namespace CarrierInAnIndexAndAQueue.Correct
{
    public sealed class Inflight(IBlobCache cache, Budget budget) : IDisposable
    {
        private sealed class Packet : IDisposable
        {
            private readonly Lease _lease;

            public Packet(int id, byte[] data, Budget budget)
            {
                Id = id;
                Data = data;
                _lease = budget.Take(data.Length);
            }

            public int Id { get; }
            public byte[] Data { get; }

            public void Dispose() => _lease.Dispose();
        }

        private readonly Dictionary<int, Packet> _byId = [];
        private readonly List<Packet> _inOrder = [];
        private int _next;

        public void Add(string key)
        {
            var packet = new Packet(_next++, cache.Get(key), budget);
            _byId.Add(packet.Id, packet);
            _inOrder.Add(packet);
        }

        public void Resend(Stream wire)
        {
            foreach (Packet packet in _inOrder)
                wire.Write(packet.Data);
        }

        public void Acknowledge(int id)
        {
            if (_byId.Remove(id, out Packet? packet))
            {
                _inOrder.Remove(packet);
                packet.Dispose();
            }
        }

        public void Dispose()
        {
            foreach (Packet packet in _inOrder)
                packet.Dispose();
            _inOrder.Clear();
            _byId.Clear();
        }
    }
}

// A long method has many optional steps, and a flag says who owns the lease.
namespace ManyBranchesWithOneOwner.Correct
{
    public sealed class Router(IBlobCache cache, Budget budget) : IDisposable
    {
        private readonly Queue<(byte[] Data, Lease Lease)> _deferred = new();

        public async Task RouteAsync(
            string[] keys,
            Stream[] peers,
            bool flush,
            bool retry,
            bool defer,
            bool verbose,
            CancellationToken token
        )
        {
            foreach (string key in keys)
            {
                byte[] data = cache.Get(key);
                Lease? lease = null;
                bool transferred = false;
                try
                {
                    for (int attempt = 0; attempt < 3 && lease is null; attempt++)
                        budget.TryTake(data.Length, out lease);
                    if (lease is null)
                        continue;
                    int failures = 0;
                    foreach (Stream peer in peers)
                    {
                        if (!peer.CanWrite)
                            continue;
                        for (int attempt = 0; attempt < (retry ? 3 : 1); attempt++)
                        {
                            try
                            {
                                if (verbose)
                                    Console.WriteLine(key);
                                await peer.WriteAsync(data, token);
                                if (flush)
                                    await peer.FlushAsync(token);
                                break;
                            }
                            catch (IOException) when (retry)
                            {
                                failures++;
                                await Task.Delay(10 << attempt, token);
                            }
                        }
                    }
                    if (failures > 0 && defer)
                    {
                        _deferred.Enqueue((data, lease));
                        transferred = true;
                    }
                    if (failures > 10)
                        throw new IOException("Too many peers have failed.");
                }
                finally
                {
                    if (!transferred)
                        lease?.Dispose();
                }
            }
        }

        public void Dispose()
        {
            while (_deferred.TryDequeue(out var item))
                item.Lease.Dispose();
        }
    }
}

public interface IBlobCache
{
    [LendsMemory]
    byte[] Get(string key);
}

public sealed class Budget(long limit)
{
    private long _used;

    public Lease Take([ReportsMemory] long bytes)
    {
        Interlocked.Add(ref _used, bytes);
        return new Lease(this, bytes);
    }

    public bool TryTake([ReportsMemory] long bytes, [NotNullWhen(true)] out Lease? lease)
    {
        if (Interlocked.Add(ref _used, bytes) > limit)
        {
            Free(bytes);
            lease = null;
            return false;
        }
        lease = new Lease(this, bytes);
        return true;
    }

    internal void Free(long bytes) => Interlocked.Add(ref _used, -bytes);
}

public sealed class Lease(Budget budget, long bytes) : IDisposable
{
    public void Dispose() => budget.Free(Interlocked.Exchange(ref bytes, 0));
}

// The sum covers every entry in the batch.
namespace BatchIsCountedBySum.Correct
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

    public sealed class Batcher(ICache cache)
    {
        private readonly List<IEntry> _batch = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string[] keys)
        {
            var entries = keys.Select(cache.Get).ToList();
            _batch.AddRange(entries);
            _bytes += entries.Sum(entry => entry.Data.Length);
        }

        public void Clear()
        {
            _batch.Clear();
            _bytes = 0;
        }
    }
}

// Only admitted entries are stored.
namespace BudgetAdmitsEntry.Correct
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

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);

        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Outbox(ICache cache, IBudget budget)
    {
        private readonly Queue<IEntry> _queue = new();

        public void Post(string key)
        {
            IEntry entry = cache.Get(key);
            if (budget.TryCharge(entry.Data.Length))
            {
                _queue.Enqueue(entry);
            }
        }

        public void Acknowledge() => budget.Refund(_queue.Dequeue().Data.Length);
    }
}

// The count lasts only for the call.
namespace CountEndsBeforeHolder.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Sender(ICache<byte[]> cache, MemoryTrace trace)
    {
        private readonly List<byte[]> _sent = []; // uncounted

        public void Send(string key, Stream output)
        {
            Entry<byte[]> entry = cache.Get(key);
            trace.Add(entry.Data.Length);
            try
            {
                output.Write(entry.Data);
                _sent.Add(entry.Data);
            }
            finally
            {
                trace.Subtract(entry.Data.Length);
            }
        }
    }
}

// Rejected entries stay after their subtraction.
namespace DeadLettersLeaveTheCount.Faulty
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

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();
        private readonly List<Entry> _dead = []; // uncounted

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Reject()
        {
            Entry entry = _queue.Dequeue();
            _bytes -= entry.Data.Length;
            _dead.Add(entry);
        }
    }
}

// A constant is no size of the payload.
namespace ElementsAreCountedInsteadOfBytes.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Entry> _queue = new(); // uncounted

        public void Post(string key)
        {
            _queue.Enqueue(cache.Get(key));
            trace.Add(1);
        }
    }
}

// One count covers both stages.
namespace EntryMovesBetweenQueues.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Window(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();
        private readonly Queue<Entry> _inFlight = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Send() => _inFlight.Enqueue(_queue.Dequeue());

        public void Acknowledge() => _bytes -= _inFlight.Dequeue().Data.Length;
    }
}

// The queue counts through its weigher.
namespace GenericQueueUsesWeigher.Correct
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

    public sealed class WeightedQueue<T>(Func<T, long> weigh)
    {
        private readonly Queue<(T Item, long Size)> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Add(T item)
        {
            long size = weigh(item);
            _items.Enqueue((item, size));
            _bytes += size;
        }

        public void Drop() => _bytes -= _items.Dequeue().Size;
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly WeightedQueue<Entry> _queue = new(entry => entry.Data.Length);

        public void Post(string key) => _queue.Add(cache.Get(key));

        public void Acknowledge() => _queue.Drop();
    }
}

// The meter forwards sizes to a trace.
namespace MeterClassWrapsTrace.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    internal sealed class Meter(MemoryTrace trace)
    {
        public void Grow(long bytes) => trace.Add(bytes);

        public void Shrink(long bytes) => trace.Subtract(bytes);
    }

    public sealed class Outbox(ICache<byte[]> cache, MemoryTrace trace)
    {
        private readonly Meter _meter = new(trace);
        private readonly Queue<Entry<byte[]>> _queue = new();

        public void Post(string key)
        {
            Entry<byte[]> entry = cache.Get(key);
            _meter.Grow(entry.Data.Length);
            _queue.Enqueue(entry);
        }

        public void Acknowledge() => _meter.Shrink(_queue.Dequeue().Data.Length);
    }
}

// The amount leaves out the payload.
namespace OnlyKeyLengthIsCounted.Faulty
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

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _bodies = new(); // uncounted

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            trace.Add(entry.Key.Length);
            _bodies.Enqueue(entry.Data);
        }
    }
}

// A missing trace switches accounting off.
namespace OptionalTraceCounts.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Outbox(ICache cache, MemoryTrace? trace)
    {
        private readonly Queue<Entry> _queue = new();

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            trace?.Add(entry.Data.Length);
            _queue.Enqueue(entry);
        }

        public void Acknowledge()
        {
            Entry entry = _queue.Dequeue();
            trace?.Subtract(entry.Data.Length);
        }
    }
}

// The clone needs a count of its own.
namespace PeekedEntryIsCloned.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();
        private readonly List<byte[]> _samples = []; // uncounted

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Sample() => _samples.Add(_queue.Peek().Data.ToArray());

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// The overflow gets what the budget refused.
namespace RefusedEntriesOverflow.Faulty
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

    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);

        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Outbox(ICache cache, IBudget budget)
    {
        private readonly Queue<IEntry> _queue = new();
        private readonly List<IEntry> _overflow = []; // uncounted

        public void Post(string key)
        {
            IEntry entry = cache.Get(key);
            if (budget.TryCharge(entry.Data.Length))
            {
                _queue.Enqueue(entry);
            }
            else
            {
                _overflow.Add(entry);
            }
        }

        public void Acknowledge() => budget.Refund(_queue.Dequeue().Data.Length);
    }
}

// The reservation lasts as long as the element.
namespace ReservationTravelsWithEntry.Correct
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

    public sealed class Outbox(ICache cache, MemoryTrace budget)
    {
        private readonly Queue<(Entry Entry, MemoryReservation Reservation)> _queue = new();

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            if (budget.TryReserve(entry.Data.Length, out var reservation))
            {
                _queue.Enqueue((entry, reservation));
            }
        }

        public void Acknowledge() => _queue.Dequeue().Reservation.Dispose();
    }
}

// Only one of the two entries is counted.
namespace SecondEntryIsNotCounted.Faulty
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

    public sealed class Differ(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();
        private readonly List<Entry> _baselines = []; // uncounted

        [CountsMemory]
        private long _bytes;

        public void Post(string key, string baseline)
        {
            Entry entry = cache.Get(key);
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
            _baselines.Add(cache.Get(baseline));
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// The element carries the counted amount.
namespace SizeIsStoredInElement.Correct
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

    public sealed record Pending(Entry Entry, long Cost);

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Pending> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            var pending = new Pending(entry, entry.Data.Length + 64);
            _queue.Enqueue(pending);
            _bytes += pending.Cost;
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Cost;
    }
}

// The counter follows each replacement.
namespace SlotIsCountedByDifference.Correct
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

    public sealed class Viewer(ICache cache)
    {
        private byte[] _current = [];

        [CountsMemory]
        private long _bytes;

        public void Open(string key)
        {
            byte[] next = cache.Get(key).Data;
            Interlocked.Add(ref _bytes, next.Length - _current.Length);
            _current = next;
        }
    }
}

// The snapshot stays after the count is reset.
namespace SnapshotOutlivesCountedQueue.Faulty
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

    public sealed class Batcher(ICache cache)
    {
        private readonly Queue<IEntry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public IEntry[] LastBatch { get; private set; } = []; // uncounted

        public void Post(string key)
        {
            IEntry entry = cache.Get(key);
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Seal()
        {
            LastBatch = _queue.ToArray();
            _queue.Clear();
            _bytes = 0;
        }
    }
}

// Both indexes gain and lose an entry together.
namespace TwoIndexesShareOneCount.Correct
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

    public sealed class WorkingSet(ICache cache)
    {
        private readonly Dictionary<string, Entry> _byKey = [];
        private readonly SortedDictionary<(long, string), Entry> _byVersion = [];

        [CountsMemory]
        private long _bytes;

        public void Add(string key)
        {
            Entry entry = cache.Get(key);
            if (_byKey.TryAdd(key, entry))
            {
                _byVersion[(entry.Version, key)] = entry;
                _bytes += entry.Data.Length;
            }
        }

        public void Remove(string key)
        {
            if (_byKey.Remove(key, out var entry))
            {
                _byVersion.Remove((entry.Version, key));
                _bytes -= entry.Data.Length;
            }
        }
    }
}

// The count is on another branch than the store into the second queue.
namespace SecondQueueSkipsTheCounter.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _queue = [];
        private readonly Queue<byte[]> _urgent = []; // uncounted

        public void Add(int id) => Submit(id, cache.Get(id).Data.ToArray());

        private void Submit(int id, byte[] copy)
        {
            if (id == 0)
            {
                _urgent.Enqueue(copy);
                return;
            }

            _queue.Enqueue(copy);
            trace.Add(copy.Length);
        }

        public void Drop() => trace.Subtract((_urgent.Count > 0 ? _urgent : _queue).Dequeue().Length);
    }
}

// The grown buffer replaces the counted one.
namespace CountedBufferGrows.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Segment(ICache cache, MemoryTrace trace)
    {
        private byte[] _buffer = [];
        private int _length;

        public void Append(int id)
        {
            byte[] data = cache.Get(id).Data;
            trace.Add(data.Length);
            Grow(_length + data.Length);
            data.CopyTo(_buffer, _length);
            _length += data.Length;
        }

        private void Grow(int size) => Array.Resize(ref _buffer, size);
    }
}

namespace BodyOutlivesTheReservationBesideIt.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<(byte[] Body, IDisposable Room)> _parcels = [];
        private byte[]? _last; // uncounted

        public void Add(int id)
        {
            var body = cache.Get(id).Data.ToArray();
            if (trace.TryReserve(body.Length, out var room))
                _parcels.Enqueue((body, room));
        }

        public void Send()
        {
            var parcel = _parcels.Dequeue();
            using (parcel.Room)
                _last = parcel.Body;
        }
    }
}

// The report on the other branch says nothing about the index, so the paths decide.
namespace IndexBesideAnOwnedDictionary.Correct
{
    public sealed class Table(Cache cache, Trace trace)
    {
        [OwnsMemory]
        private readonly Dictionary<int, Batch> _batches = [];
        private readonly List<Batch> _order = [];

        public void Put(int key)
        {
            var batch = cache.Take();
            if (!_batches.TryAdd(key, batch))
            {
                trace.Report(batch);
                return;
            }
            _order.Add(batch);
        }
    }
}

namespace NegativeFactorEndsTheCount.Faulty
{
    public sealed record Page(string Text);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Viewer(ICache cache)
    {
        private readonly List<string> _shown = []; // uncounted

        [CountsMemory]
        private long _bytes;

        public void Show(int id)
        {
            var text = cache.Get(id).Text.ToUpperInvariant();
            Interlocked.Add(ref _bytes, 2L * text.Length);
            _shown.Add(text);
            Interlocked.Add(ref _bytes, -2L * text.Length);
        }
    }
}

// The subtraction in Post undoes only its own addition.
namespace PostingIsPutOff.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Outbox(ICache cache, MemoryTrace trace)
    {
        private readonly Channel<byte[]> _posted = Channel.CreateBounded<byte[]>(8);
        private readonly Queue<Action> _later = []; // uncounted

        public void Remind(int id)
        {
            var copy = cache.Get(id).Data.ToArray();
            Schedule(() => Post(copy));
        }

        public void Retry(int id)
        {
            _ = PostLaterAsync(cache.Get(id).Data.ToArray()); // undecided
        }

        private void Schedule(Action work) => _later.Enqueue(work);

        private async Task PostLaterAsync(byte[] copy)
        {
            await Task.Delay(1000);
            Post(copy);
        }

        private void Post(byte[] copy)
        {
            trace.Add(copy.Length);
            if (!_posted.Writer.TryWrite(copy))
                trace.Subtract(copy.Length);
        }
    }
}

namespace RetryCountsOnlyOneOfTwoBuffers.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Jobs(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<(byte[] Body, byte[] Index)> _jobs = []; // uncounted

        public void Offer() => Add((cache.Get(1).Data.ToArray(), cache.Get(2).Data.ToArray()));

        public void Retry()
        {
            var job = _jobs.Dequeue();
            trace.Subtract(job.Body.Length);
            Add(job);
        }

        private void Add((byte[] Body, byte[] Index) job)
        {
            _jobs.Enqueue(job);
            trace.Add(job.Body.Length);
        }
    }
}

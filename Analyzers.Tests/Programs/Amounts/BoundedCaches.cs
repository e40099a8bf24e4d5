namespace ExpiredItemStaysCharged.Faulty
{
    public sealed class CacheItem
    {
        [TracksMemory]
        public CacheItem(string key, byte[] value, DateTimeOffset expires) =>
            (Key, Value, Expires) = (key, value, expires);

        public string Key { get; }
        public byte[] Value { get; }
        public DateTimeOffset Expires { get; }

        [MemoryBytes]
        public long Size => Value.Length;
    }

    public sealed class BoundedCache(MemoryTrace trace, long limit, TimeProvider clock) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<string, CacheItem> _items = new();

        public event Action<string>? Dropped;

        public void Set(string key, byte[] value, DateTimeOffset expires)
        {
            var item = new CacheItem(key, value, expires); // MT2001
            if (!TryCharge(item.Size))
            {
                Dropped?.Invoke(key);
                return;
            }
            if (item.Expires <= clock.GetUtcNow())
            {
                Dropped?.Invoke(key);
                return;
            }
            if (!_items.TryAdd(key, item))
                trace.Subtract(item.Size);
        }

        public void Remove(string key)
        {
            if (_items.TryRemove(key, out var item))
                trace.Subtract(item.Size);
        }

        public void Dispose()
        {
            foreach (var key in _items.Keys)
                Remove(key);
        }

        private bool TryCharge([ReportsMemory(When = true)] long bytes)
        {
            if (trace.OwnBytes + bytes > limit)
                return false;
            trace.Add(bytes);
            return true;
        }
    }
}

namespace ExpiredItemStaysCharged.Correct
{
    public sealed class CacheItem
    {
        [TracksMemory]
        public CacheItem(string key, byte[] value, DateTimeOffset expires) =>
            (Key, Value, Expires) = (key, value, expires);

        public string Key { get; }
        public byte[] Value { get; }
        public DateTimeOffset Expires { get; }

        [MemoryBytes]
        public long Size => Value.Length;
    }

    public sealed class BoundedCache(MemoryTrace trace, long limit, TimeProvider clock) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<string, CacheItem> _items = new();

        public event Action<string>? Dropped;

        public void Set(string key, byte[] value, DateTimeOffset expires)
        {
            var item = new CacheItem(key, value, expires);
            if (!TryCharge(item.Size))
            {
                Dropped?.Invoke(key);
                return;
            }
            if (item.Expires <= clock.GetUtcNow())
            {
                trace.Subtract(item.Size);
                Dropped?.Invoke(key);
                return;
            }
            if (!_items.TryAdd(key, item))
                trace.Subtract(item.Size);
        }

        public void Remove(string key)
        {
            if (_items.TryRemove(key, out var item))
                trace.Subtract(item.Size);
        }

        public void Dispose()
        {
            foreach (var key in _items.Keys)
                Remove(key);
        }

        private bool TryCharge([ReportsMemory(When = true)] long bytes)
        {
            if (trace.OwnBytes + bytes > limit)
                return false;
            trace.Add(bytes);
            return true;
        }
    }
}

namespace FailedBatchStaysCharged.Faulty
{
    public sealed class OutgoingMessage(byte[] body)
    {
        public TaskCompletionSource Done { get; } = new();

        [MemoryBytes]
        public long Size => body.Length;
    }

    public sealed class BatchingProducer(MemoryTrace memory, SemaphoreSlim slots) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<OutgoingMessage> _batch = [];

        public void Add([OwnsMemory] OutgoingMessage message)
        {
            slots.Wait();
            memory.Add(message.Size);
            _batch.Add(message);
        }

        public void Acknowledged()
        {
            foreach (var message in _batch)
            {
                memory.Subtract(message.Size);
                message.Done.TrySetResult();
            }
            slots.Release(_batch.Count);
            _batch.Clear();
        }

        public void FailPending(Exception reason)
        {
            if (_batch.Count == 0)
                return;
            slots.Release(_batch.Count);
            foreach (var message in _batch)
                message.Done.TrySetException(reason);
            _batch.Clear(); // MT2001
        }

        public void Dispose()
        {
            memory.Subtract(_batch.Sum(m => m.Size));
            _batch.Clear();
        }
    }
}

namespace FailedBatchStaysCharged.Correct
{
    public sealed class OutgoingMessage(byte[] body)
    {
        public TaskCompletionSource Done { get; } = new();

        [MemoryBytes]
        public long Size => body.Length;
    }

    public sealed class BatchingProducer(MemoryTrace memory, SemaphoreSlim slots) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<OutgoingMessage> _batch = [];

        public void Add([OwnsMemory] OutgoingMessage message)
        {
            slots.Wait();
            memory.Add(message.Size);
            _batch.Add(message);
        }

        public void Acknowledged()
        {
            foreach (var message in _batch)
            {
                memory.Subtract(message.Size);
                message.Done.TrySetResult();
            }
            slots.Release(_batch.Count);
            _batch.Clear();
        }

        public void FailPending(Exception reason)
        {
            if (_batch.Count == 0)
                return;
            slots.Release(_batch.Count);
            memory.Subtract(_batch.Sum(m => m.Size));
            foreach (var message in _batch)
                message.Done.TrySetException(reason);
            _batch.Clear();
        }

        public void Dispose()
        {
            memory.Subtract(_batch.Sum(m => m.Size));
            _batch.Clear();
        }
    }
}

namespace MeterIsOptional.Correct
{
    public sealed class Parcel
    {
        [MemoryBytes]
        public long Weight { get; init; }
    }

    public sealed class Meter
    {
        public void Add([ReportsMemory] long bytes) { }
    }

    public sealed class Depot(Meter? meter)
    {
        [TracksMemory]
        static Parcel Pack() => new();

        public void Ship()
        {
            var parcel = Pack();
            meter?.Add(parcel.Weight);
        }
    }
}

namespace OwnedItemGrows.Faulty
{
    public sealed class Slot
    {
        [TracksMemory]
        public Slot(string key) => Key = key;

        public string Key { get; }
        public byte[] Value { get; private set; } = [];

        [MemoryBytes]
        public long Size => Value.Length;

        [ChangesMemory]
        public void Fill(byte[] value) => Value = value;
    }

    public sealed class LoadingCache(MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Dictionary<string, Slot> _slots = [];

        public async Task<Slot> GetOrLoadAsync(string key, Func<Task<byte[]>> load)
        {
            if (_slots.TryGetValue(key, out var known))
                return known;
            var slot = new Slot(key);
            trace.Add(slot.Size);
            _slots.Add(key, slot);
            slot.Fill(await load()); // MT1005
            return slot;
        }

        public void Remove(string key)
        {
            if (_slots.Remove(key, out var slot))
                trace.Subtract(slot.Size);
        }

        public void Dispose()
        {
            foreach (var slot in _slots.Values)
                trace.Subtract(slot.Size);
            _slots.Clear();
        }
    }
}

namespace OwnedItemGrows.Correct
{
    public sealed class Slot
    {
        [TracksMemory]
        public Slot(string key) => Key = key;

        public string Key { get; }
        public byte[] Value { get; private set; } = [];

        [MemoryBytes]
        public long Size => Value.Length;

        [ChangesMemory]
        public void Fill(byte[] value) => Value = value;
    }

    public sealed class LoadingCache(MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Dictionary<string, Slot> _slots = [];

        public async Task<Slot> GetOrLoadAsync(string key, Func<Task<byte[]>> load)
        {
            if (_slots.TryGetValue(key, out var known))
                return known;
            byte[] value = await load();
            var slot = new Slot(key);
            slot.Fill(value);
            trace.Add(slot.Size);
            _slots.Add(key, slot);
            return slot;
        }

        public void Remove(string key)
        {
            if (_slots.Remove(key, out var slot))
                trace.Subtract(slot.Size);
        }

        public void Dispose()
        {
            foreach (var slot in _slots.Values)
                trace.Subtract(slot.Size);
            _slots.Clear();
        }
    }
}

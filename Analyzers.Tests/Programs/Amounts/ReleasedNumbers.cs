namespace StoredNumberTransfersRelease.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace trace)
    {
        private readonly Dictionary<int, long> _sizes = [];

        public void Send(int id)
        {
            long size = new Item().Size;
            trace.Add(size);
            _sizes.Add(id, size);
        }

        public void Acknowledge(int id)
        {
            if (_sizes.Remove(id, out long size))
                trace.Subtract(size);
        }
    }
}

namespace StoredNumberTransfersRelease.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace trace)
    {
        private readonly Dictionary<int, long> _sizes = [];

        public void Send(int id, bool isClosed)
        {
            long size = new Item().Size; // MT2001
            trace.Add(size);
            if (isClosed)
                return;
            _sizes.Add(id, size);
        }

        public void Acknowledge(int id)
        {
            if (_sizes.Remove(id, out long size))
                trace.Subtract(size);
        }
    }
}

namespace CatchSkipsRelease.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace trace)
    {
        public async Task SendAsync(Func<Item, Task> send)
        {
            var item = new Item(); // MT2001
            trace.Add(item.Size);
            try
            {
                await send(item);
                trace.Subtract(item.Size);
            }
            catch (IOException) { }
        }
    }
}

namespace CallbackReleases.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace trace, Action<Item> post)
    {
        public void Send()
        {
            var item = new Item();
            trace.Add(item.Size);
            post(item); // MT5001
        }

        public void Sent(Item item) => trace.Subtract(item.Size);
    }
}

namespace ParameterSubtractedTwice.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace trace)
    {
        public void Sent(Item item, bool hasFailed)
        {
            if (hasFailed)
                trace.Subtract(item.Size);
            trace.Subtract(item.Size); // MT2003
        }
    }
}

namespace OptionalTrace.Correct
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Store(MemoryTrace? trace) : IDisposable
    {
        private readonly Queue<Item> _items = [];

        public void Put()
        {
            var item = new Item();
            if (trace is not null)
                trace.Add(item.Size);
            _items.Enqueue(item);
        }

        public void Dispose()
        {
            while (_items.TryDequeue(out var item))
                trace?.Subtract(item.Size);
        }
    }
}

namespace OptionalTrace.Faulty
{
    public sealed class Item
    {
        [TracksMemory]
        public Item() { }

        [MemoryBytes]
        public long Size { get; private set; }
    }

    public sealed class Sender(MemoryTrace? trace)
    {
        public void Send(bool isLarge)
        {
            var item = new Item(); // MT1002
            if (isLarge)
            {
                trace?.Add(item.Size);
                trace?.Subtract(item.Size);
            }
        }
    }
}

namespace RefusedCopyIsDropped.Correct
{
    public sealed class Sender(Cache cache, Trace trace)
    {
        public void Send(Sink sink)
        {
            var batch = cache.Take();
            if (!trace.TryReport(batch))
                throw new IOException($"No room for {batch.TotalBytes} bytes.");
            sink.Look(batch);
        }
    }
}

namespace RefusedCopyIsUsed.Faulty
{
    public sealed class Sender(Cache cache, Trace trace)
    {
        public void Send(Sink sink)
        {
            var batch = cache.Take(); // MT1002
            trace.TryReport(batch);
            sink.Look(batch);
        }
    }
}

namespace OtherNumberIsSubtracted.Faulty
{
    public sealed class Outbox(MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Message> _sent = new();

        public void Acknowledge() => trace.Subtract(_sent.Dequeue().CompressedSize); // MT2001

        public void Dispose() => trace.Subtract(_sent.Sum(message => message.Size));
    }

    public sealed class Message
    {
        [MemoryBytes]
        public long Size { get; init; }

        public long CompressedSize { get; init; }
    }
}

namespace OnlyAnotherNumberIsSubtracted.Correct
{
    public sealed class Sender(MemoryTrace trace)
    {
        public void Send([OwnsMemory] Message message)
        {
            trace.Add(message.Size);
            trace.Subtract(message.Weight); // MT5001
        }
    }

    public sealed class Message
    {
        [MemoryBytes]
        public long Size => Weight;

        public long Weight { get; init; }
    }
}

namespace ReportedCopyIsDisposedBesideNumbers.Correct
{
    public sealed class Reader(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _pinned = cache.RentReported();

        public void Count()
        {
            var lease = cache.Rent();
            trace.Add(lease.TotalBytes); // MT1009
            trace.Subtract(lease.TotalBytes);
        }

        public void Read()
        {
            using var lease = cache.RentReported();
        }

        public void Dispose() => _pinned.Dispose(); // MT5001
    }
}

namespace CountedCopyIsOnlyDisposed.Faulty
{
    public sealed class Backlog(Cache cache, Trace trace)
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Lease> _leases = new();

        public void Add()
        {
            var lease = cache.Rent();
            trace.Add(lease.TotalBytes);
            _leases.Enqueue(lease);
        }

        public void Finish()
        {
            using var lease = _leases.Dequeue();
            trace.Subtract(lease.TotalBytes);
        }

        public void Skip() => _leases.Dequeue().Dispose(); // MT2001
    }
}

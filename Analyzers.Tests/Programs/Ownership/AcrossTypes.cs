namespace OneTraceInTwoFieldsOfAHelper.Correct
{
    sealed class Lanes(MemoryTrace root)
    {
        public readonly MemoryTrace Incoming = root.Child("queue");
        public readonly MemoryTrace Outgoing = root.Child("queue");
    }

    public sealed class Node(EntryCache cache, MemoryTrace root)
    {
        private readonly Lanes _lanes = new(root);

        public void Read()
        {
            using var entries = cache.CopyRange(1, 9);
            _lanes.Incoming.Add(entries.TotalBytes); // MT1009
            _lanes.Outgoing.Subtract(entries.TotalBytes);
        }
    }
}

namespace OneTraceInTwoFieldsOfAHelper.Faulty
{
    sealed class Lanes(MemoryTrace root)
    {
        public readonly MemoryTrace Incoming = root.Child("queue");
        public readonly MemoryTrace Outgoing = root.Child("queue");
    }

    public sealed class Node(EntryCache cache, MemoryTrace root)
    {
        private readonly Lanes _lanes = new(root);

        public void Read()
        {
            using var entries = cache.CopyRange(1, 9); // MT2001
            _lanes.Incoming.Add(entries.TotalBytes);
        }
    }
}

namespace CallbackReturnsABorrow.Correct
{
    sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public T With<T>(Func<CachedEntries, T> read)
        {
            using var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            return read(entries);
        }
    }

    public sealed class Cluster(EntryCache cache, MemoryTrace trace)
    {
        private readonly Reader _reader = new(cache, trace);

        public object? Last { get; private set; }

        public void Refresh() => Last = _reader.With(entries => entries[0].Index);
    }
}

namespace CallbackReturnsABorrow.Faulty
{
    sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public T With<T>(Func<CachedEntries, T> read)
        {
            using var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            return read(entries);
        }
    }

    public sealed class Cluster(EntryCache cache, MemoryTrace trace)
    {
        private readonly Reader _reader = new(cache, trace);

        public object? Last { get; private set; }

        public void Refresh() => Last = _reader.With(entries => entries[0].Data); // MT1007
    }
}

namespace ObserverThatKeepsIsNotListed.Undecided
{
    interface IObserver
    {
        void See(LogEntry entry);
    }

    sealed class Audit : IObserver
    {
        private readonly Queue<object> _recent = new();

        public void See(LogEntry entry) => _recent.Enqueue(entry.Data);
    }

    sealed class Probe : IObserver
    {
        public void See(LogEntry entry) => System.Console.WriteLine(entry.Index);
    }

    public sealed class Hub(EntryCache cache)
    {
        private readonly IObserver[] _observers = [new Probe()];

        public void Publish(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            foreach (var observer in _observers)
                observer.See(entry);
        }
    }
}

namespace GenericMailboxRefuses.Correct
{
    using System.Threading.Channels;

    sealed class Mailbox<T>
        where T : IDisposable
    {
        private readonly Channel<T> _items = Channel.CreateBounded<T>(8);

        public bool Offer(T item) => _items.Writer.TryWrite(item);

        public void Drain(Action<T> handle)
        {
            while (_items.Reader.TryRead(out var item))
                handle(item);
        }
    }

    public sealed class Pipeline(EntryCache cache, MemoryTrace trace)
    {
        private readonly Mailbox<CachedEntries> _box = new();

        public void Commit()
        {
            var entries = cache.CopyRange(1, 9); // MT5001
            trace.Report(entries);
            if (!_box.Offer(entries))
                entries.Dispose();
        }

        public void Apply() => _box.Drain(entries => entries.Dispose());
    }
}

namespace GenericMailboxRefuses.Faulty
{
    using System.Threading.Channels;

    sealed class Mailbox<T>
        where T : IDisposable
    {
        private readonly Channel<T> _items = Channel.CreateBounded<T>(8);

        public bool Offer(T item) => _items.Writer.TryWrite(item);

        public void Drain(Action<T> handle)
        {
            while (_items.Reader.TryRead(out var item))
                handle(item);
        }
    }

    public sealed class Pipeline(EntryCache cache, MemoryTrace trace)
    {
        private readonly Mailbox<CachedEntries> _box = new();

        public void Commit()
        {
            var entries = cache.CopyRange(1, 9); // MT2001
            trace.Report(entries);
            _box.Offer(entries);
        }

        public void Apply() => _box.Drain(entries => entries.Dispose());
    }
}

namespace ScopeCountsCopiedPayload.Correct
{
    readonly struct Charge : IDisposable
    {
        private readonly MemoryTrace _trace;
        private readonly long _bytes;

        public Charge(MemoryTrace trace, long bytes)
        {
            _trace = trace;
            _bytes = bytes;
            trace.Add(bytes);
        }

        public void Dispose() => _trace.Subtract(_bytes);
    }

    public sealed class Server(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(System.IO.Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            var body = entry.Data.ToArray();
            using var charge = new Charge(trace, body.Length);
            await peer.WriteAsync(body);
        }
    }
}

namespace ScopeCountsCopiedPayload.Faulty
{
    readonly struct Charge : IDisposable
    {
        private readonly MemoryTrace _trace;
        private readonly long _bytes;

        public Charge(MemoryTrace trace, long bytes)
        {
            _trace = trace;
            _bytes = bytes;
            trace.Add(bytes);
        }

        public void Dispose() => _trace.Subtract(_bytes);
    }

    public sealed class Server(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(System.IO.Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            var body = entry.Data.ToArray();
            var charge = new Charge(trace, body.Length); // MT2001
            await peer.WriteAsync(body);
        }
    }
}

namespace OneQueueIsNotUnderstood.Correct
{
    sealed class SizedQueue<T>(Func<T, int> sizeOf)
    {
        private readonly Queue<T> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Enqueue(T item)
        {
            _items.Enqueue(item);
            _bytes += sizeOf(item); // MT5001
        }

        public void Drop() => _bytes -= sizeOf(_items.Dequeue());
    }

    public sealed class Link(EntryCache cache)
    {
        private readonly SizedQueue<byte[]> _normal = new(frame => frame.Length);
        private readonly SizedQueue<byte[]> _urgent = new(frame => frame.Length);

        public void Post(bool isUrgent)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            var frame = entry.Data.ToArray();
            if (isUrgent)
                _urgent.Enqueue(frame);
            else
                _normal.Enqueue(frame);
        }
    }
}

namespace OneQueueIsNotUnderstood.Faulty
{
    sealed class SizedQueue<T>(Func<T, int> sizeOf)
    {
        private readonly Queue<T> _items = new();

        [CountsMemory]
        private long _bytes;

        public void Enqueue(T item)
        {
            _items.Enqueue(item);
            _bytes += sizeOf(item); // MT5001
        }

        public void Drop() => _bytes -= sizeOf(_items.Dequeue());
    }

    public sealed class Link(EntryCache cache)
    {
        private readonly SizedQueue<byte[]> _normal = new(frame => frame.Length);
        private readonly Queue<byte[]> _urgent = new(); // MT1010

        public void Post(bool isUrgent)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            var frame = entry.Data.ToArray();
            if (isUrgent)
                _urgent.Enqueue(frame);
            else
                _normal.Enqueue(frame);
        }
    }
}

namespace ArrayOfStructsWithAMethod.Correct
{
    public struct Sample
    {
        public double Value;

        public readonly double Scaled(double factor) => Value * factor;
    }

    public interface ISeries
    {
        [TracksMemory]
        Sample[] Read();
    }

    public sealed class Query(ISeries series, MemoryTrace trace)
    {
        public void Run(bool isCounted)
        {
            var samples = series.Read();
            trace.Add(samples.Length * 8);
            trace.Subtract(samples.Length * 8);
        }
    }
}

namespace ArrayOfStructsWithAMethod.Faulty
{
    public struct Sample
    {
        public double Value;

        public readonly double Scaled(double factor) => Value * factor;
    }

    public interface ISeries
    {
        [TracksMemory]
        Sample[] Read();
    }

    public sealed class Query(ISeries series, MemoryTrace trace)
    {
        public void Run(bool isCounted)
        {
            var samples = series.Read(); // MT1002
            if (!isCounted)
                return;
            trace.Add(samples.Length * 8);
            trace.Subtract(samples.Length * 8);
        }
    }
}

namespace StructOverwritesItself.Correct
{
    public struct Holder : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _entries;

        public void Reset()
        {
            Dispose();
            this = default;
        }

        public readonly void Dispose() => _entries?.Dispose();
    }
}

namespace StructOverwritesItself.Faulty
{
    public struct Holder : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _entries;

        public void Reset()
        {
            this = default; // MT2001
        }

        public readonly void Dispose() => _entries?.Dispose();
    }
}

namespace CallbackReturnsAView.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    static class Scratch
    {
        public static T Use<T>(Func<Memory<byte>, T> read)
        {
            var bytes = ArrayPool<byte>.Shared.Rent(8);
            try
            {
                return read(bytes.AsMemory(0, 8));
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(bytes);
            }
        }
    }

    public static class Table
    {
        public static Memory<byte> Read() => Scratch.Use(room => room.ToArray());
    }
}

namespace CallbackReturnsAView.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    static class Scratch
    {
        public static T Use<T>(Func<Memory<byte>, T> read)
        {
            var bytes = ArrayPool<byte>.Shared.Rent(8);
            try
            {
                return read(bytes.AsMemory(0, 8));
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(bytes);
            }
        }
    }

    public static class Table
    {
        public static Memory<byte> Read() => Scratch.Use(room => room); // MT1007
    }
}

namespace CallbackGetsTheCopyOfAHelper.Correct
{
    public sealed class Inspector(EntryCache cache, MemoryTrace trace)
    {
        public object? Last { get; private set; }

        public void Refresh() => Last = With(entry => entry.Index);

        private T With<T>(Func<LogEntry, T> read)
        {
            using var entries = Take();
            return read(entries[0]);
        }

        private CachedEntries Take()
        {
            var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            return entries;
        }
    }
}

namespace CallbackGetsTheCopyOfAHelper.Faulty
{
    public sealed class Inspector(EntryCache cache, MemoryTrace trace)
    {
        public object? Last { get; private set; }

        public void Refresh() => Last = With(entry => entry.Data); // MT1007

        private T With<T>(Func<LogEntry, T> read)
        {
            using var entries = Take();
            return read(entries[0]);
        }

        private CachedEntries Take()
        {
            var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            return entries;
        }
    }
}

namespace DisposalAsksItsCopy.Correct
{
    public sealed class Loan : System.IDisposable
    {
        public bool IsFull => false;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ILender
    {
        [TracksMemory(MemoryPortion.None)]
        Loan Borrow();
    }

    public sealed class Holder(ILender lender) : System.IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Loan _loan = lender.Borrow();

        public void Dispose()
        {
            if (_loan.IsFull)
                System.Console.WriteLine();
            _loan.Dispose();
        }
    }
}

namespace DisposalAsksItsCopy.Faulty
{
    public sealed class Loan : System.IDisposable
    {
        public bool IsFull => false;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface ILender
    {
        [TracksMemory(MemoryPortion.None)]
        Loan Borrow();
    }

    public sealed class Holder(ILender lender) : System.IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Loan _loan = lender.Borrow();

        public void Dispose() // MT3004
        {
            if (_loan.IsFull)
                return;
            _loan.Dispose();
        }
    }
}

namespace KeptBesideItsLease.Faulty
{
    public sealed class Cursor(IPages pages, Budget budget) : IDisposable
    {
        private Pinned? _current;
        private byte[]? _last; // MT1010

        public int LastLength => _last?.Length ?? 0;

        public void Seek(int id)
        {
            byte[] page = pages.Get(id);
            _last = _current?.Page;
            _current?.Dispose();
            _current = new(page, budget.Take(page.Length));
        }

        public void Dispose()
        {
            _current?.Dispose();
            _current = null;
        }
    }
}

namespace KeptBesideItsLease.Correct
{
    public sealed class Cursor(IPages pages, Budget budget) : IDisposable
    {
        private Pinned? _current;

        public int LastLength { get; private set; }

        public void Seek(int id)
        {
            byte[] page = pages.Get(id);
            LastLength = _current?.Page.Length ?? 0;
            _current?.Dispose();
            _current = null;
            _current = new(page, budget.Take(page.Length));
        }

        public void Dispose()
        {
            _current?.Dispose();
            _current = null;
        }
    }
}

namespace AmountOfALease.Faulty
{
    public sealed class Segments(EntryCache cache, MemoryTrace trace, Budget budget)
    {
        private readonly Queue<Pinned> _closed = [];

        public void Close(long first, long end, Func<CachedEntries, byte[]> encode)
        {
            using var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            byte[] body = encode(entries);
            _closed.Enqueue(new(body, budget.Take(entries.Count))); // MT1005
        }

        public void Drop() => _closed.Dequeue().Dispose();
    }
}

namespace AmountOfALease.Correct
{
    public sealed class Segments(EntryCache cache, MemoryTrace trace, Budget budget)
    {
        private readonly Queue<Pinned> _closed = [];

        public void Close(long first, long end, Func<CachedEntries, byte[]> encode)
        {
            using var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            byte[] body = encode(entries);
            _closed.Enqueue(new(body, budget.Take(body.Length)));
        }

        public void Drop() => _closed.Dequeue().Dispose();
    }
}

namespace SubtractedAfterATimeout.Faulty
{
    public sealed class Sender(MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(byte[] data)
        {
            byte[] frame = Pad(data);
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (TimeoutException)
            {
                trace.Subtract(frame.Length);
            }
            finally
            {
                trace.Subtract(frame.Length); // MT2003
            }
        }

        private static byte[] Pad(ReadOnlySpan<byte> data)
        {
            var padded = new byte[data.Length + 16];
            data.CopyTo(padded);
            return padded;
        }
    }
}

namespace SubtractedAfterATimeout.Correct
{
    public sealed class Sender(MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(byte[] data)
        {
            byte[] frame = Pad(data);
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (TimeoutException)
            {
                peer.Close();
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        private static byte[] Pad(ReadOnlySpan<byte> data)
        {
            var padded = new byte[data.Length + 16];
            data.CopyTo(padded);
            return padded;
        }
    }
}

namespace HelpersBufferAfterAFailure.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            byte[] frame;
            using (var entries = cache.CopyRange(index, index + 1))
            {
                trace.Report(entries);
                frame = Pad(entries[0].Data.Span);
            }

            trace.Add(frame.Length); // MT2001
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (IOException error)
            {
                throw new InvalidOperationException("The peer is gone.", error);
            }

            trace.Subtract(frame.Length);
        }

        private static byte[] Pad(ReadOnlySpan<byte> data)
        {
            var padded = new byte[data.Length + 16];
            data.CopyTo(padded);
            return padded;
        }
    }
}

namespace HelpersBufferAfterAFailure.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            byte[] frame;
            using (var entries = cache.CopyRange(index, index + 1))
            {
                trace.Report(entries);
                frame = Pad(entries[0].Data.Span);
            }

            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }

        private static byte[] Pad(ReadOnlySpan<byte> data)
        {
            var padded = new byte[data.Length + 16];
            data.CopyTo(padded);
            return padded;
        }
    }
}

namespace ReservationInARecord.Faulty
{
    public sealed record Reserved(byte[] Page, MemoryReservation Room) : IDisposable
    {
        public void Dispose() => Room.Dispose();
    }

    public sealed class Outbox(MemoryTrace trace, Stream peer)
    {
        private readonly Channel<Reserved> _items = Channel.CreateBounded<Reserved>(4);

        public void Post(byte[] page)
        {
            var item = new Reserved(page, trace.ForceReserve(page.Length));
            if (!_items.Writer.TryWrite(item))
                item.Dispose();
        }

        public async Task PumpAsync()
        {
            await foreach (var item in _items.Reader.ReadAllAsync()) // MT2001
            {
                if (!peer.CanWrite)
                    continue;
                using (item)
                    await peer.WriteAsync(item.Page);
            }
        }
    }
}

namespace ReservationInARecord.Correct
{
    public sealed record Reserved(byte[] Page, MemoryReservation Room) : IDisposable
    {
        public void Dispose() => Room.Dispose();
    }

    public sealed class Outbox(MemoryTrace trace, Stream peer)
    {
        private readonly Channel<Reserved> _items = Channel.CreateBounded<Reserved>(4);

        public void Post(byte[] page)
        {
            var item = new Reserved(page, trace.ForceReserve(page.Length));
            if (!_items.Writer.TryWrite(item))
                item.Dispose();
        }

        public async Task PumpAsync()
        {
            await foreach (var item in _items.Reader.ReadAllAsync())
            {
                using (item)
                    await peer.WriteAsync(item.Page);
            }
        }
    }
}

namespace SumOfACounterIsReadBeforeAnAwait.Correct
{
    public sealed class Outbox(MemoryTrace trace, Stream peer)
    {
        private readonly List<byte[]> _list = [];

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] frame)
        {
            _list.Add(frame);
            _bytes += frame.Length;
        }

        public async Task Flush()
        {
            long sum = _list.Sum(one => one.Length);
            using var room = await trace.ReserveAsync(sum);
            foreach (var frame in _list)
                peer.Write(frame);
            _list.Clear();
            _bytes -= sum;
        }
    }
}

namespace SumOfATraceIsReadBeforeAnAwait.Correct
{
    public sealed class Outbox(MemoryTrace trace, Stream peer)
    {
        private readonly List<byte[]> _list = [];

        public void Add(byte[] frame)
        {
            _list.Add(frame);
            trace.Add(frame.Length);
        }

        public async Task Flush()
        {
            long sum = _list.Sum(one => (long)one.Length);
            using var room = await trace.ReserveAsync(100);
            _list.Clear();
            trace.Subtract(sum);
        }
    }
}

public sealed class Budget
{
    private long _used;

    public Lease Take([ReportsMemory] long bytes)
    {
        _used += bytes;
        return new(this, bytes);
    }

    internal void Free(long bytes) => _used -= bytes;
}

public sealed class Lease(Budget budget, long bytes) : IDisposable
{
    public void Dispose() => budget.Free(Interlocked.Exchange(ref bytes, 0));
}

public sealed record Pinned(byte[] Page, Lease Lease) : IDisposable
{
    public void Dispose() => Lease.Dispose();
}

public interface IPages
{
    [LendsMemory]
    byte[] Get(int id);
}

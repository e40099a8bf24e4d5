namespace PrivateWorkerSkipsARelease.Correct
{
    public sealed class Writer(Func<byte[], Task> store)
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Lease> _queue = Channel.CreateUnbounded<Lease>();

        public Task Start(CancellationToken token) => Task.WhenAll(RunAsync(token), store([]));

        private async Task RunAsync(CancellationToken token)
        {
            await foreach (var lease in _queue.Reader.ReadAllAsync(token))
            {
                if (lease.Count > 9)
                {
                    lease.Dispose();
                    continue;
                }
                lease.Dispose();
            }
        }
    }
}

namespace PrivateWorkerSkipsARelease.Faulty
{
    public sealed class Writer(Func<byte[], Task> store)
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Lease> _queue = Channel.CreateUnbounded<Lease>();

        public Task Start(CancellationToken token) => Task.WhenAll(RunAsync(token), store([]));

        private async Task RunAsync(CancellationToken token)
        {
            await foreach (var lease in _queue.Reader.ReadAllAsync(token)) // MT2001
            {
                if (lease.Count > 9)
                {
                    continue;
                }
                lease.Dispose();
            }
        }
    }
}

namespace ShutdownDropsRequests.Correct
{
    public sealed class Writer(MemoryTrace trace)
    {
        private readonly Channel<Request> _queue = Channel.CreateUnbounded<Request>();

        public async Task PostAsync(int size)
        {
            var room = await trace.ReserveAsync(size);
            if (!_queue.Writer.TryWrite(new(size, room)))
                room.Dispose();
        }

        public async Task RunAsync(CancellationToken token)
        {
            await foreach (var request in _queue.Reader.ReadAllAsync(token))
                request.Room.Dispose();
        }

        public void Stop()
        {
            while (_queue.Reader.TryRead(out var left))
                left.Room.Dispose();
        }

        private sealed record Request(int Size, MemoryReservation Room);
    }
}

namespace ShutdownDropsRequests.Faulty
{
    public sealed class Writer(MemoryTrace trace)
    {
        private readonly Channel<Request> _queue = Channel.CreateUnbounded<Request>();

        public async Task PostAsync(int size)
        {
            var room = await trace.ReserveAsync(size);
            if (!_queue.Writer.TryWrite(new(size, room)))
                room.Dispose();
        }

        public async Task RunAsync(CancellationToken token)
        {
            await foreach (var request in _queue.Reader.ReadAllAsync(token))
                request.Room.Dispose();
        }

        public void Stop()
        {
            while (_queue.Reader.TryRead(out var left)) // MT2001
                Console.WriteLine(left.Size);
        }

        private sealed record Request(int Size, MemoryReservation Room);
    }
}

namespace ElementHasACopyAndAReservation.Correct
{
    public sealed class Window(EntryCache cache, MemoryTrace trace)
    {
        private readonly Queue<(MemoryReservation Room, CachedEntries Batch)> _open = [];

        public async Task SendAsync(long first)
        {
            var room = await trace.ReserveAsync(100);
            var batch = cache.CopyRange(first, first + 1);
            trace.Report(batch);
            _open.Enqueue((room, batch));
        }

        public void Confirm()
        {
            var (room, batch) = _open.Dequeue();
            batch.Dispose();
            room.Dispose();
        }
    }
}

namespace ElementHasACopyAndAReservation.Faulty
{
    public sealed class Window(EntryCache cache, MemoryTrace trace)
    {
        private readonly Queue<(MemoryReservation Room, CachedEntries Batch)> _open = [];

        public async Task SendAsync(long first)
        {
            var room = await trace.ReserveAsync(100);
            var batch = cache.CopyRange(first, first + 1);
            trace.Report(batch);
            _open.Enqueue((room, batch));
        }

        public void Confirm()
        {
            var (room, batch) = _open.Dequeue(); // MT2001
            batch.Dispose();
        }
    }
}

namespace ProducerNeverReturns.Correct
{
    public sealed class Feed(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Lease> _queue = Channel.CreateUnbounded<Lease>();

        public async Task RunAsync(CancellationToken token)
        {
            while (true)
            {
                await Task.Delay(1, token);
                var lease = cache.RentReported();
                if (!_queue.Writer.TryWrite(lease))
                    lease.Dispose();
            }
        }

        public void Dispose()
        {
            while (_queue.Reader.TryRead(out var lease))
                lease.Dispose();
        }
    }
}

namespace CountedTextInAField.Correct
{
    public interface ITexts
    {
        [TracksMemory]
        string Copy(string key);
    }

    public sealed class Last(ITexts texts, MemoryTrace trace)
    {
        private string _text = "";

        public void Load(string key)
        {
            var copy = texts.Copy(key);
            trace.Subtract(2L * _text.Length);
            _text = copy;
            trace.Add(2L * copy.Length);
        }
    }
}

namespace CountedTextInAField.Faulty
{
    public interface ITexts
    {
        [TracksMemory]
        string Copy(string key);
    }

    public sealed class Last(ITexts texts, MemoryTrace trace)
    {
        private string _text = "";

        public void Load(string key)
        {
            var copy = texts.Copy(key); // MT1001
            trace.Subtract(2L * _text.Length);
            _text = copy;
        }
    }
}

namespace DroppedTaskSignalsThroughADelegate.Correct
{
    public sealed class Reader(Cache cache)
    {
        public void Read(Action waitForReader)
        {
            using var lease = cache.RentReported();
            Task.Run(() => Console.WriteLine(lease.Count)); // MT5001
            waitForReader();
        }
    }
}

namespace DroppedTaskSignalsThroughAChannel.Correct
{
    public sealed class Reader(Cache cache)
    {
        public async Task ReadAsync()
        {
            using var lease = cache.RentReported();
            var counts = Channel.CreateUnbounded<int>();
            _ = Task.Run(() => counts.Writer.TryWrite(lease.Count) && counts.Writer.TryComplete()); // MT5001
            await foreach (var count in counts.Reader.ReadAllAsync())
                Console.WriteLine(count);
        }
    }
}

namespace JobOwnsItsTicket.Faulty
{
    using System.Threading.Channels;

    public sealed class Engine(MemoryTrace trace)
    {
        private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(4);

        public async Task SubmitAsync(CancellationToken token)
        {
            var ticket = await trace.ReserveAsync(100, token);
            if (!_jobs.Writer.TryWrite(new Job(ticket, token)))
                ticket.Dispose();
        }

        public async Task WorkAsync()
        {
            await foreach (var job in _jobs.Reader.ReadAllAsync()) // MT2001
            {
                if (job.Token.IsCancellationRequested)
                    continue;
                using (job.Ticket)
                    await Task.Yield();
            }
        }

        private sealed record Job(
            [property: OwnsMemory(MemoryPortion.None)] MemoryReservation Ticket,
            CancellationToken Token
        );
    }
}

namespace JobOwnsItsTicket.Correct
{
    using System.Threading.Channels;

    public sealed class Engine(MemoryTrace trace)
    {
        private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(4);

        public async Task SubmitAsync(CancellationToken token)
        {
            var ticket = await trace.ReserveAsync(100, token);
            if (!_jobs.Writer.TryWrite(new Job(ticket, token)))
                ticket.Dispose();
        }

        public async Task WorkAsync()
        {
            await foreach (var job in _jobs.Reader.ReadAllAsync())
            {
                using (job.Ticket)
                    await Task.Yield();
            }
        }

        private sealed record Job(
            [property: OwnsMemory(MemoryPortion.None)] MemoryReservation Ticket,
            CancellationToken Token
        );
    }
}

namespace ReservationIsReleasedOnceItIsQueued.Faulty
{
    using System.Threading.Channels;

    public sealed class Ingest(MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Request> _requests = Channel.CreateBounded<Request>(4);

        public async Task PublishAsync()
        {
            var room = await trace.ReserveAsync(100);
            var isQueued = _requests.Writer.TryWrite(new Request(room));
            room.Dispose(); // MT2003
        }

        public void Dispose()
        {
            while (_requests.Reader.TryRead(out var request))
                request.Room.Dispose();
        }

        private sealed record Request([property: OwnsMemory(MemoryPortion.None)] MemoryReservation Room);
    }
}

namespace ReservationIsReleasedOnceItIsQueued.Correct
{
    using System.Threading.Channels;

    public sealed class Ingest(MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Request> _requests = Channel.CreateBounded<Request>(4);

        public async Task PublishAsync()
        {
            var room = await trace.ReserveAsync(100);
            var isQueued = _requests.Writer.TryWrite(new Request(room));
            if (!isQueued)
                room.Dispose();
        }

        public void Dispose()
        {
            while (_requests.Reader.TryRead(out var request))
                request.Room.Dispose();
        }

        private sealed record Request([property: OwnsMemory(MemoryPortion.None)] MemoryReservation Room);
    }
}

namespace BatchIsTakenAtShutdown.Faulty
{
    using System.Threading.Channels;

    public sealed class Applier(CancellationTokenSource stop) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _inbox = Channel.CreateBounded<CachedEntries>(4);

        public async Task RunAsync()
        {
            while (await _inbox.Reader.WaitToReadAsync())
            {
                if (!_inbox.Reader.TryRead(out var batch)) // MT2001
                    continue;
                if (stop.IsCancellationRequested)
                    break;
                batch.Dispose();
            }
        }

        public void Dispose()
        {
            while (_inbox.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace BatchIsTakenAtShutdown.Correct
{
    using System.Threading.Channels;

    public sealed class Applier(CancellationTokenSource stop) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _inbox = Channel.CreateBounded<CachedEntries>(4);

        public async Task RunAsync()
        {
            while (await _inbox.Reader.WaitToReadAsync())
            {
                if (stop.IsCancellationRequested)
                    break;
                if (!_inbox.Reader.TryRead(out var batch))
                    continue;
                batch.Dispose();
            }
        }

        public void Dispose()
        {
            while (_inbox.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace WorkerGetsItsChannelAsAParameter.Faulty
{
    public sealed class Settlement(EntryCache cache, MemoryTrace trace, Stream bank)
    {
        private sealed record Lot(long First, CachedEntries Entries);

        public async Task RunAsync(long first)
        {
            var lots = Channel.CreateUnbounded<Lot>();
            var worker = WorkAsync(lots.Reader);
            var entries = cache.CopyRange(first, first + 1);
            trace.Report(entries);
            if (!lots.Writer.TryWrite(new Lot(first, entries)))
                entries.Dispose();
            lots.Writer.Complete();
            await worker;
        }

        private async Task WorkAsync(ChannelReader<Lot> lots)
        {
            await foreach (var lot in lots.ReadAllAsync()) // MT2001
            {
                if (lot.First < 0)
                    continue;
                using (lot.Entries)
                    await bank.WriteAsync(lot.Entries[0].Data);
            }
        }
    }
}

namespace WorkerGetsItsChannelAsAParameter.Correct
{
    public sealed class Settlement(EntryCache cache, MemoryTrace trace, Stream bank)
    {
        private sealed record Lot(long First, CachedEntries Entries);

        public async Task RunAsync(long first)
        {
            var lots = Channel.CreateUnbounded<Lot>();
            var worker = WorkAsync(lots.Reader);
            var entries = cache.CopyRange(first, first + 1);
            trace.Report(entries);
            if (!lots.Writer.TryWrite(new Lot(first, entries)))
                entries.Dispose();
            lots.Writer.Complete();
            await worker;
        }

        private async Task WorkAsync(ChannelReader<Lot> lots)
        {
            await foreach (var lot in lots.ReadAllAsync())
            {
                using (lot.Entries)
                    await bank.WriteAsync(lot.Entries[0].Data);
            }
        }
    }
}

namespace OnlyOnePageIsDrainedAfterACancellation.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public async Task ReadAsync(long end, CancellationToken token)
        {
            var pages = Channel.CreateUnbounded<CachedEntries>();
            for (long at = 1; at < end; at++)
            {
                var page = cache.CopyRange(at, at + 1); // MT2001
                trace.Report(page);
                pages.Writer.TryWrite(page);
            }

            pages.Writer.Complete();
            try
            {
                await foreach (var page in pages.Reader.ReadAllAsync(token))
                    page.Dispose();
            }
            finally
            {
                if (pages.Reader.TryRead(out var unread))
                    unread.Dispose();
            }
        }
    }
}

namespace OnlyOnePageIsDrainedAfterACancellation.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public async Task ReadAsync(long end, CancellationToken token)
        {
            var pages = Channel.CreateUnbounded<CachedEntries>();
            for (long at = 1; at < end; at++)
            {
                var page = cache.CopyRange(at, at + 1);
                trace.Report(page);
                pages.Writer.TryWrite(page);
            }

            pages.Writer.Complete();
            try
            {
                await foreach (var page in pages.Reader.ReadAllAsync(token))
                    page.Dispose();
            }
            finally
            {
                while (pages.Reader.TryRead(out var unread))
                    unread.Dispose();
            }
        }
    }
}

namespace HandlerReleasesAfterOneKindOfFailure.Faulty
{
    public sealed class Outbox : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _queue = Channel.CreateBounded<CachedEntries>(4);

        public async Task PostAsync([OwnsMemory(MemoryPortion.None)] CachedEntries batch, CancellationToken token) // MT2001
        {
            try
            {
                await _queue.Writer.WriteAsync(batch, token);
            }
            catch (ChannelClosedException)
            {
                batch.Dispose();
                throw;
            }
        }

        public void Dispose()
        {
            while (_queue.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace HandlerReleasesAfterOneKindOfFailure.Correct
{
    public sealed class Outbox : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _queue = Channel.CreateBounded<CachedEntries>(4);

        public async Task PostAsync([OwnsMemory(MemoryPortion.None)] CachedEntries batch, CancellationToken token)
        {
            try
            {
                await _queue.Writer.WriteAsync(batch, token);
            }
            catch
            {
                batch.Dispose();
                throw;
            }
        }

        public void Dispose()
        {
            while (_queue.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace ReleasedAfterItIsQueued.Faulty
{
    public sealed class Connector(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _outbox = Channel.CreateBounded<CachedEntries>(4);

        public long Position { get; private set; }

        public void Pump()
        {
            var batch = cache.CopyRange(Position, Position + 1);
            trace.Report(batch);
            Position++;
            _outbox.Writer.TryWrite(batch);
            batch.Dispose(); // MT2003
        }

        public void Dispose()
        {
            while (_outbox.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace ReleasedAfterItIsQueued.Correct
{
    public sealed class Connector(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _outbox = Channel.CreateBounded<CachedEntries>(4);

        public long Position { get; private set; }

        public void Pump()
        {
            var batch = cache.CopyRange(Position, Position + 1);
            trace.Report(batch);
            Position++;
            if (!_outbox.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_outbox.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

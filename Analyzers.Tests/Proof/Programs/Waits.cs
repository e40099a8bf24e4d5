// Each part is counted before its first await or yield, and the pause between parts holds nothing.
namespace AsyncIteratorCountsEachPart.Correct
{
    public interface IVideo
    {
        [LendsMemory(GrowingOnly = true)]
        ValueTask<byte[]?> PartAsync(int index);
    }

    public sealed class Streamer(IVideo video, MemoryTrace trace, Stream viewer)
    {
        public async IAsyncEnumerable<int> PlayAsync(
            [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken token = default
        )
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
            int index = 0;
            byte[]? part;
            while ((part = await video.PartAsync(index++)) is not null)
            {
                int size = part.Length;
                trace.Add(size);
                try
                {
                    await viewer.WriteAsync(part, token);
                    yield return size;
                }
                finally
                {
                    trace.Subtract(size);
                }
                await timer.WaitForNextTickAsync(token);
            }
        }
    }
}

// The await runs only on a miss, when the variable holds nothing.
namespace AwaitOnMissPathOnly.Correct
{
    public interface IThumbnails
    {
        [LendsMemory(GrowingOnly = true)]
        byte[]? Find(string name);
        Task WarmAsync(string name);
    }

    public sealed class ThumbnailEndpoint(IThumbnails cache, MemoryTrace trace)
    {
        public async Task<bool> SendAsync(string name, Stream body)
        {
            byte[]? image = cache.Find(name);
            for (int attempt = 0; image is null && attempt < 3; attempt++)
            {
                await cache.WarmAsync(name);
                await Task.Delay(10 * attempt);
                image = cache.Find(name);
            }
            if (image is null)
                return false;

            trace.Add(image.Length);
            try
            {
                await body.WriteAsync(image);
            }
            finally
            {
                trace.Subtract(image.Length);
            }
            return true;
        }
    }
}

// The value is counted as waiting during the first await and as sending during the second.
namespace CountMovesBetweenStages.Correct
{
    public interface IScans
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    public sealed class StagedPrinter(IScans scans, MemoryTrace trace, SemaphoreSlim turn, Stream printer)
    {
        private readonly MemoryTrace _waiting = trace.Child("waiting");
        private readonly MemoryTrace _sending = trace.Child("sending");

        public async Task PrintAsync(int id)
        {
            byte[] scan = scans.Get(id);
            _waiting.Add(scan.Length);
            try
            {
                await turn.WaitAsync();
            }
            finally
            {
                _waiting.Subtract(scan.Length);
            }

            _sending.Add(scan.Length);
            try
            {
                await printer.WriteAsync(scan);
            }
            finally
            {
                _sending.Subtract(scan.Length);
                turn.Release();
            }
        }
    }
}

// The counter grows in the same call, exactly when the dictionary took the copy.
namespace CounterAfterTryAdd.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Read(string key);
    }

    public sealed class RetransmitWindow(IBlobs blobs) : IDisposable
    {
        private readonly Dictionary<long, byte[]> _unacked = new();

        [CountsMemory]
        private long _bytes;

        public long Bytes => _bytes;

        public void Sent(long sequence, string key)
        {
            if (_unacked.ContainsKey(sequence))
                return;
            byte[] packet = blobs.Read(key);
            _unacked.Add(sequence, packet);
            _bytes += packet.Length;
        }

        public void Acked(long sequence)
        {
            if (_unacked.Remove(sequence, out var packet))
                _bytes -= packet.Length;
        }

        public void Dispose()
        {
            _unacked.Clear();
            _bytes = 0;
        }
    }
}

// The envelope's constructor reports the copy before the channel gets it.
namespace EnvelopeReportsInConstructor.Correct
{
    internal sealed class Envelope : IDisposable
    {
        public Envelope(int region, CachedEntries entries, MemoryTrace trace)
        {
            Region = region;
            Entries = entries;
            trace.Report(entries);
        }

        public int Region { get; }
        public CachedEntries Entries { get; }

        public void Dispose() => Entries.Dispose();
    }

    public sealed class RegionRouter(EntryCache log, MemoryTrace trace) : IDisposable
    {
        private readonly Channel<Envelope> _mailbox = Channel.CreateBounded<Envelope>(64);

        public bool Route(int region, long first, long end)
        {
            var envelope = new Envelope(region, log.CopyRange(first, end), trace);
            if (_mailbox.Writer.TryWrite(envelope))
                return true;
            envelope.Dispose();
            return false;
        }

        public async Task<int> ApplyAsync()
        {
            using var envelope = await _mailbox.Reader.ReadAsync();
            return envelope.Entries.Count;
        }

        public void Dispose()
        {
            _mailbox.Writer.TryComplete();
            while (_mailbox.Reader.TryRead(out var envelope))
                envelope.Dispose();
        }
    }
}

// The only earlier await is the byte budget's own acquisition of this value's size.
namespace HandWrittenByteBudget.Correct
{
    public interface IRows
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(long id);
    }

    public sealed class ByteBudget(long limit)
    {
        private readonly object _gate = new();
        private readonly SemaphoreSlim _freed = new(0);

        [CountsMemory]
        private long _used;

        public async Task AcquireAsync([ReportsMemory] long bytes)
        {
            while (true)
            {
                lock (_gate)
                {
                    if (_used == 0 || _used + bytes <= limit)
                    {
                        _used += bytes;
                        return;
                    }
                }
                await _freed.WaitAsync();
            }
        }

        public void Release([ReleasesMemory] long bytes)
        {
            lock (_gate)
                _used -= bytes;
            _freed.Release();
        }
    }

    public sealed class RowExporter(IRows rows, ByteBudget budget)
    {
        public async Task ExportAsync(long id, Stream output)
        {
            byte[] row = rows.Get(id);
            await budget.AcquireAsync(row.Length);
            try
            {
                await output.WriteAsync(row);
            }
            finally
            {
                budget.Release(row.Length);
            }
        }
    }
}

// The copies are gathered in a local list and all reported before they enter the field.
namespace LocalBatchIsReportedTogether.Correct
{
    public sealed class CatchUp(EntryCache log, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<CachedEntries> _window = new();

        public void Fill(long first, long end)
        {
            var batch = new List<CachedEntries>();
            for (long index = first; index < end; index += 100)
                batch.Add(log.CopyRange(index, Math.Min(index + 100, end)));

            foreach (var part in batch)
                trace.Report(part);
            _window.AddRange(batch);
        }

        public int Entries() => _window.Sum(part => part.Count);

        public void Dispose()
        {
            foreach (var part in _window)
                part.Dispose();
            _window.Clear();
        }
    }
}

// On a miss the out variable is null during the awaits; on a hit nothing is awaited before the count.
namespace MissIsLoadedFromOrigin.Correct
{
    public interface IAssets
    {
        bool TryGet(string path, [LendsMemory(GrowingOnly = true), NotNullWhen(true)] out byte[]? content);
    }

    public sealed class AssetProxy(
        IAssets cache,
        Func<string, Task<byte[]>> origin,
        SemaphoreSlim originSlots,
        MemoryTrace trace
    )
    {
        public async Task ServeAsync(string path, Stream body)
        {
            bool hit = cache.TryGet(path, out byte[]? content);
            if (!hit)
            {
                await originSlots.WaitAsync();
                try
                {
                    content = await origin(path);
                }
                finally
                {
                    originSlots.Release();
                }
            }

            int size = content!.Length;
            trace.Add(size);
            try
            {
                await body.WriteAsync(content);
            }
            finally
            {
                trace.Subtract(size);
            }
        }
    }
}

// A copy is reported before it is queued unless it is empty or accounting is off, and then nothing is owed.
namespace OptionalTraceAndEmptyCopy.Correct
{
    public sealed class Follower(EntryCache log, MemoryTrace? trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<(long Term, CachedEntries Entries)> _appends = new();

        public void Replicate(long term, long first, long end)
        {
            var entries = log.CopyRange(first, end);
            // A heartbeat has no entries.
            if (entries.Count > 0)
                trace?.Report(entries);
            _appends.Enqueue((term, entries));
        }

        public long SendNext()
        {
            var (term, entries) = _appends.Dequeue();
            entries.Dispose();
            return term;
        }

        public void Dispose()
        {
            while (_appends.Count > 0)
                SendNext();
        }
    }
}

// The copy is reported in the same lock that queues it, so no consumer sees it uncounted.
namespace ReportAfterEnqueueInLock.Correct
{
    public sealed class ApplyQueue(EntryCache log, MemoryTrace trace) : IDisposable
    {
        private readonly object _gate = new();

        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _pending = new();

        public void Commit(long first, long end)
        {
            var batch = log.CopyRange(first, end);
            lock (_gate)
            {
                _pending.Enqueue(batch);
                trace.Report(batch);
                Monitor.Pulse(_gate);
            }
        }

        public int ApplyNext()
        {
            lock (_gate)
            {
                if (!_pending.TryDequeue(out var batch))
                    return 0;
                using (batch)
                    return batch.Count;
            }
        }

        public void Dispose()
        {
            lock (_gate)
                while (_pending.Count > 0)
                    _pending.Dequeue().Dispose();
        }
    }
}

// The only wait before the count is its own reservation, which travels with the item and is disposed by the reader.
namespace ReservationTravelsInRecord.Correct
{
    public interface ITiles
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    public sealed class TileSender(ITiles tiles, MemoryTrace trace, Stream peer)
    {
        private sealed record Job(byte[] Tile, MemoryReservation Room);

        private readonly Channel<Job> _jobs = Channel.CreateUnbounded<Job>();

        public async Task PostAsync(int id, CancellationToken token)
        {
            byte[] tile = tiles.Get(id);
            MemoryReservation room = await trace.ReserveAsync(tile.Length, token).ConfigureAwait(false);
            if (!_jobs.Writer.TryWrite(new Job(tile, room)))
                room.Dispose();
        }

        public void Complete() => _jobs.Writer.TryComplete();

        public async Task RunAsync()
        {
            await foreach (var job in _jobs.Reader.ReadAllAsync())
            {
                using (job.Room)
                    await peer.WriteAsync(job.Tile);
            }
        }
    }
}

// The awaited helper does nothing but wait for this value's own reservation, with a timeout.
namespace ReserveThroughTimeoutWrapper.Correct
{
    public interface IPages
    {
        [LendsMemory(GrowingOnly = true)]
        ReadOnlyMemory<byte> Get(long page);
    }

    public sealed class Admission(MemoryTrace trace)
    {
        public int Admitted { get; private set; }

        [TracksMemory(MemoryPortion.None)]
        public async Task<MemoryReservation> AdmitAsync([ReportsMemory] long bytes, CancellationToken token)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(token);
            timeout.CancelAfter(TimeSpan.FromSeconds(5));
            var room = await trace.ReserveAsync(bytes, timeout.Token);
            Admitted++;
            return room;
        }
    }

    public sealed class PageServer(IPages pages, Admission admission)
    {
        public async Task ServeAsync(long number, Stream client, CancellationToken token)
        {
            var page = pages.Get(number);
            using var room = await admission.AdmitAsync(page.Length, token);
            await client.WriteAsync(page, token);
        }
    }
}

// Each attempt fetches the value anew, and the back-off holds nothing.
namespace RetryFetchesAgain.Correct
{
    public interface ISegments
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    public sealed class Replicator(ISegments segments, MemoryTrace trace, Stream replica)
    {
        public async Task<bool> PushAsync(int id, CancellationToken token)
        {
            byte[] segment;
            for (int attempt = 1; attempt <= 5; attempt++)
            {
                segment = segments.Get(id);
                if (trace.TryReserve(segment.Length, out var room))
                {
                    using (room)
                    {
                        try
                        {
                            await replica.WriteAsync(segment, token);
                            return true;
                        }
                        catch (IOException) { }
                    }
                }
                await Task.Delay(attempt * 100, token);
            }
            return false;
        }
    }
}

// A scope object counts the value during the wait, and the queue's counter takes over before the scope ends.
namespace ScopeCountsThenQueueTakesOver.Correct
{
    public interface IEvents
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(long offset);
    }

    internal readonly struct Charge : IDisposable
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

    public sealed class Subscriber(IEvents events, MemoryTrace trace)
    {
        private readonly SemaphoreSlim _space = new(100);
        private readonly Queue<byte[]> _inbox = new();

        [CountsMemory]
        private long _queued;

        public async Task OfferAsync(long offset, CancellationToken token)
        {
            byte[] item = events.Get(offset);
            using var waiting = new Charge(trace, item.Length);
            await _space.WaitAsync(token);
            lock (_inbox)
            {
                _inbox.Enqueue(item);
                _queued += item.Length;
            }
        }

        public void Deliver(Stream socket)
        {
            lock (_inbox)
            {
                if (!_inbox.TryDequeue(out var item))
                    return;
                _queued -= item.Length;
                _space.Release();
                socket.Write(item);
            }
        }
    }
}

// Only the length crosses the waits; the bytes are fetched after their room is reserved.
namespace SizeIsReadThenReserved.Correct
{
    public interface IArchives
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(string hash);
    }

    public sealed class Downloader(IArchives archives, MemoryTrace trace, SemaphoreSlim slots)
    {
        public async Task SendAsync(string hash, Stream client, CancellationToken token)
        {
            byte[] archive = archives.Get(hash);
            byte[] header = BitConverter.GetBytes(archive.Length);
            await client.WriteAsync(header, token);
            await slots.WaitAsync(token);
            try
            {
                archive = archives.Get(hash);
                using var room = await trace.ReserveAsync(archive.Length, token);
                await client.WriteAsync(archive, token);
            }
            finally
            {
                slots.Release();
            }
        }
    }
}

// One helper stores the copy and the next one counts it, within one synchronous call.
namespace StoreHelperThenChargeHelper.Correct
{
    public interface IDocuments
    {
        [TracksMemory]
        byte[] Export(int id);
    }

    public sealed class Spooler(IDocuments documents, MemoryTrace trace) : IDisposable
    {
        private readonly PriorityQueue<byte[], int> _jobs = new();

        public void Submit(int id, int priority)
        {
            byte[] job = documents.Export(id);
            Store(job, priority);
            Charge(job);
        }

        private void Store(byte[] job, int priority) => _jobs.Enqueue(job, Math.Clamp(priority, 0, 9));

        private void Charge(byte[] job) => trace.Add(job.Length);

        public void PrintNext(Stream printer)
        {
            if (!_jobs.TryDequeue(out var job, out _))
                return;
            try
            {
                printer.Write(job);
            }
            finally
            {
                trace.Subtract(job.Length);
            }
        }

        public void Dispose()
        {
            while (_jobs.TryDequeue(out var job, out _))
                trace.Subtract(job.Length);
        }
    }
}

// The slow path waits only for the reservation that the fast path was refused.
namespace TryReserveThenWait.Correct
{
    public interface IChunks
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(Guid id);
    }

    public sealed class ChunkWriter(IChunks chunks, MemoryTrace trace)
    {
        private int _stalls;
        public int Stalls => _stalls;

        public async ValueTask WriteAsync(Guid id, Stream target, CancellationToken token)
        {
            byte[] chunk = chunks.Get(id);
            if (!trace.TryReserve(chunk.Length, out var room))
            {
                Interlocked.Increment(ref _stalls);
                Task<MemoryReservation> pending = trace.ReserveAsync(chunk.Length, token).AsTask();
                room = await pending.ConfigureAwait(false);
            }
            using (room)
            {
                await target.WriteAsync(chunk, token);
            }
        }
    }
}

// Both values wait only for the one reservation that covers their sum, and the later counter is a second view of the same bytes.
namespace TwoValuesOneReservation.Correct
{
    public sealed record Article(byte[] Head, byte[] Body)
    {
        public long Size => Head.Length + Body.Length;
    }

    public interface IArticles
    {
        [LendsMemory(GrowingOnly = true)]
        Article Get(int id);
    }

    public sealed class DiffService(IArticles articles, MemoryTrace trace)
    {
        [CountsMemory]
        private long _onTheWire;
        public long OnTheWire => Interlocked.Read(ref _onTheWire);

        public async Task SendAsync(int oldId, int newId, Stream peer)
        {
            Article before = articles.Get(oldId),
                after = articles.Get(newId);
            long total = checked(before.Size + after.Size);
            using var room = await trace.ReserveAsync(total);
            await peer.WriteAsync(before.Head);
            await peer.WriteAsync(after.Head);

            Interlocked.Add(ref _onTheWire, total);
            try
            {
                await peer.WriteAsync(before.Body);
                await peer.WriteAsync(after.Body);
            }
            finally
            {
                Interlocked.Add(ref _onTheWire, -total);
            }
        }
    }
}

// The watch counts a value while it is queued, and the trace counts it while it is sent.
namespace WatchedQueueThenInFlight.Correct
{
    public interface IMails
    {
        [LendsMemory]
        byte[] Body(int id);
    }

    public sealed class MailOutbox(IMails mails, MemoryTrace trace, Stream relay)
    {
        private readonly ConcurrentQueue<byte[]> _outbox = trace.Child("outbox").Watch(new ConcurrentQueue<byte[]>());
        private readonly SemaphoreSlim _ready = new(0);

        public void Post(int id)
        {
            _outbox.Enqueue(mails.Body(id).ToArray());
            _ready.Release();
        }

        public async Task PumpAsync(CancellationToken token)
        {
            while (!token.IsCancellationRequested)
            {
                await _ready.WaitAsync(token);
                if (!_outbox.TryDequeue(out var mail))
                    continue;
                trace.Add(mail.Length);
                try
                {
                    await relay.WriteAsync(mail, token);
                }
                finally
                {
                    trace.Subtract(mail.Length);
                }
            }
        }
    }
}

namespace Queue_DrainedInDispose.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> _queue = new();

        public void Load(Cache cache) => _queue.Enqueue(cache.Take()); // MT1006

        public void Dispose()
        {
            while (_queue.TryDequeue(out var batch))
                trace.Report(batch);
        }
    }
}

namespace Queue_OneDequeuedInDispose.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> _queue = new();

        public void Dispose() // MT3004
        {
            if (_queue.TryDequeue(out var batch))
                trace.Report(batch);
        }

        public void Load(Cache cache) => _queue.Enqueue(cache.Take()); // MT1006
    }
}

namespace Channel_TryWriteRefusedAndReported.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Channel<Batch> _channel = Channel.CreateBounded<Batch>(8);

        public void Load(Cache cache)
        {
            var batch = cache.Take();
            if (!_channel.Writer.TryWrite(batch)) // MT1006
                trace.Report(batch);
        }

        public void Dispose()
        {
            while (_channel.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace Channel_TryWriteIgnored.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Channel<Batch> _channel = Channel.CreateBounded<Batch>(8);

        public void Load(Cache cache)
        {
            var batch = cache.Take(); // MT1002
            _channel.Writer.TryWrite(batch); // MT1006
        }

        public void Dispose()
        {
            while (_channel.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace Dequeue_Reported.Late
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> batches = new();

        public void Keep(Cache cache) => batches.Enqueue(cache.Take()); // MT1006

        public void Next()
        {
            if (batches.Count > 0)
            {
                trace.Report(batches.Dequeue());
            }
        }

        public void Dispose()
        {
            while (batches.Count > 0)
            {
                trace.Report(batches.Dequeue());
            }
        }
    }
}

namespace Dequeue_Dropped.Faulty
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> batches = new();

        public void Keep(Cache cache) => batches.Enqueue(cache.Take()); // MT1006

        public void Next()
        {
            if (batches.Count > 0)
            {
                Sink.Use(batches.Dequeue()); // MT1001
            }
        }

        public void Dispose()
        {
            while (batches.Count > 0)
            {
                trace.Report(batches.Dequeue());
            }
        }
    }
}

namespace OwnedQueueOfLeases.Correct
{
    class C : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Lease> _q = new();

        public void Put(Cache cache)
        {
            _q.Enqueue(cache.RentReported());
            while (_q.Count > 8)
                _q.Dequeue().Dispose();
        }

        public void Dispose()
        {
            while (_q.Count > 0)
                _q.Dequeue().Dispose();
        }
    }
}

namespace OwnedQueueOfLeasesTrimmed.Faulty
{
    class C : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Lease> _q = new();

        public void Put(Cache cache)
        {
            _q.Enqueue(cache.RentReported());
            while (_q.Count > 8)
                _q.Dequeue(); // MT2001
        }

        public void Dispose()
        {
            while (_q.Count > 0)
                _q.Dequeue().Dispose();
        }
    }
}

namespace PopTop_Reported.Late
{
    sealed class Undo(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Stack<Batch> _undo = new();

        public void Do() => _undo.Push(cache.Take()); // MT1006

        public long Back()
        {
            var top = _undo.Pop();
            trace.Report(top);
            return top.FirstIndex;
        }

        public void Dispose()
        {
            foreach (var step in _undo)
                trace.Report(step);
        }
    }
}

namespace PeekTop_NotPopped.Faulty
{
    sealed class Undo(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Stack<Batch> _undo = new();

        public void Do() => _undo.Push(cache.Take()); // MT1006

        public long Back()
        {
            var top = _undo.Peek();
            trace.Report(top); // MT1004
            return top.FirstIndex;
        }

        public void Dispose()
        {
            foreach (var step in _undo)
                trace.Report(step);
        }
    }
}

namespace Window_OwnsReported.Correct
{
    class RecentWindow(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Lease> _recent = new();

        public void Push()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            _recent.Enqueue(lease);
            while (_recent.Count > 8)
                _recent.Dequeue().Dispose();
        }

        public void Dispose()
        {
            while (_recent.TryDequeue(out var lease))
                lease.Dispose();
        }
    }
}

namespace Window_ForgetsWhatFallsOut.Faulty
{
    class RecentWindow(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Lease> _recent = new();

        public void Push()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            _recent.Enqueue(lease);
            while (_recent.Count > 8)
                _recent.Dequeue(); // MT2001
        }

        public void Dispose()
        {
            while (_recent.TryDequeue(out var lease))
                lease.Dispose();
        }
    }
}

namespace TrimToZeroFromDispose.Late
{
    class History(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly Queue<Batch> _q = new();

        public void Add(int keep)
        {
            _q.Enqueue(cache.Take()); // MT1006
            TrimTo(keep);
        }

        public void TrimTo(int keep)
        {
            while (_q.Count > keep)
                trace.Report(_q.Dequeue());
        }

        public void Dispose() => TrimTo(0);
    }
}

namespace TrimToOneFromDispose.Faulty
{
    class History(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly Queue<Batch> _q = new();

        public void Add(int keep)
        {
            _q.Enqueue(cache.Take()); // MT1006
            TrimTo(keep);
        }

        public void TrimTo(int keep)
        {
            while (_q.Count > keep)
                trace.Report(_q.Dequeue());
        }

        public void Dispose() => TrimTo(1); // MT3004
    }
}

namespace ChannelWriterRefuses.Late
{
    class Broker
    {
        [OwnsMemory]
        private readonly Channel<Batch> _queue = Channel.CreateBounded<Batch>(16);

        public bool Offer(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (_queue.Writer.TryWrite(batch)) // MT1006
                return true;
            trace.Report(batch);
            return false;
        }

        [ReportsMemory]
        public void Close(Trace trace)
        {
            _queue.Writer.TryComplete();
            while (_queue.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace ChannelWriterRefuses.Faulty
{
    class Broker
    {
        [OwnsMemory]
        private readonly Channel<Batch> _queue = Channel.CreateBounded<Batch>(16);

        public bool Offer(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1002
            if (_queue.Writer.TryWrite(batch)) // MT1006
                return true;
            return false;
        }

        [ReportsMemory]
        public void Close(Trace trace)
        {
            _queue.Writer.TryComplete();
            while (_queue.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace QueueOfTuples_TimedOutReported.Late
{
    public sealed class Delayed(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<(DateTime Due, Batch Batch)> _queue = new();

        public void Delay(TimeSpan by) => _queue.Enqueue((DateTime.UtcNow + by, cache.Take())); // MT1006

        public void Tick(DateTime now)
        {
            while (_queue.TryPeek(out var next) && next.Due <= now)
            {
                trace.Report(next.Batch);
                _queue.Dequeue();
            }
        }

        public void Dispose()
        {
            foreach (var (_, batch) in _queue)
                trace.Report(batch);
        }
    }
}

namespace QueueOfTuples_TimedOutDropped.Faulty
{
    public sealed class Delayed(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<(DateTime Due, Batch Batch)> _queue = new();

        public void Delay(TimeSpan by) => _queue.Enqueue((DateTime.UtcNow + by, cache.Take())); // MT1006

        public void Tick(DateTime now)
        {
            while (_queue.TryPeek(out var next) && next.Due <= now)
            {
                _queue.Dequeue(); // MT1001
            }
        }

        public void Dispose()
        {
            foreach (var (_, batch) in _queue)
                trace.Report(batch);
        }
    }
}

namespace Outbox_TryWriteRefusedReleased.Correct
{
    public sealed class Outbox(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Lease> _queue = Channel.CreateBounded<Lease>(16);

        public bool Post()
        {
            var lease = cache.RentReported();
            if (_queue.Writer.TryWrite(lease))
                return true;
            lease.Dispose();
            return false;
        }

        public void Dispose()
        {
            while (_queue.Reader.TryRead(out var lease))
                lease.Dispose();
        }
    }
}

namespace Outbox_TryWriteRefusedDropped.Faulty
{
    public sealed class Outbox(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<Lease> _queue = Channel.CreateBounded<Lease>(16);

        public bool Post()
        {
            var lease = cache.RentReported(); // MT2001
            return _queue.Writer.TryWrite(lease);
        }

        public void Dispose()
        {
            while (_queue.Reader.TryRead(out var lease))
                lease.Dispose();
        }
    }
}

namespace MovedBetweenOwned_DequeuedOnce.Late
{
    public sealed class TwoStage(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> _ready = new();

        [OwnsMemory]
        private readonly List<Batch> _done = new();

        public void Load() => _ready.Enqueue(cache.Take()); // MT1006

        public void Step()
        {
            if (_ready.Count == 0)
                return;
            Console.WriteLine(_ready.Peek().Count);
            _done.Add(_ready.Dequeue());
        }

        public void Dispose()
        {
            foreach (var batch in _ready)
                trace.Report(batch);
            foreach (var batch in _done)
                trace.Report(batch);
        }
    }
}

namespace MovedBetweenOwned_DequeuedTwice.Faulty
{
    public sealed class TwoStage(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<Batch> _ready = new();

        [OwnsMemory]
        private readonly List<Batch> _done = new();

        public void Load() => _ready.Enqueue(cache.Take()); // MT1006

        public void Step()
        {
            if (_ready.Count == 0)
                return;
            Console.WriteLine(_ready.Dequeue().Count); // MT1001
            if (_ready.Count == 0)
                return;
            _done.Add(_ready.Dequeue());
        }

        public void Dispose()
        {
            foreach (var batch in _ready)
                trace.Report(batch);
            foreach (var batch in _done)
                trace.Report(batch);
        }
    }
}

namespace StackOfOwnedLeases_PoppedDisposed.Correct
{
    public sealed class Nesting(Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Stack<Lease> _open = new();

        public void Enter(Cache cache)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            _open.Push(lease);
        }

        public void Leave()
        {
            if (_open.Count > 0)
                _open.Pop().Dispose();
        }

        public void Dispose()
        {
            while (_open.TryPop(out var lease))
                lease.Dispose();
        }
    }
}

namespace StackOfOwnedLeases_PoppedNotDisposed.Faulty
{
    public sealed class Nesting(Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Stack<Lease> _open = new();

        public void Enter(Cache cache)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            _open.Push(lease);
        }

        public void Leave()
        {
            if (_open.Count > 0)
                _open.Pop(); // MT2001
        }

        public void Dispose()
        {
            while (_open.TryPop(out var lease))
                lease.Dispose();
        }
    }
}

namespace Drain_SkipsEmptyOnes.Late
{
    class Mailbox(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly ConcurrentQueue<Batch> _mail = new();

        public void Put() => _mail.Enqueue(cache.Take()); // MT1006

        public void Dispose()
        {
            while (_mail.TryDequeue(out var b))
            {
                if (b.IsEmpty)
                    continue;
                trace.Report(b);
            }
        }
    }
}

namespace Drain_StopsAtEmptyOne.Faulty
{
    class Mailbox(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly ConcurrentQueue<Batch> _mail = new();

        public void Put() => _mail.Enqueue(cache.Take()); // MT1006

        public void Dispose() // MT3004
        {
            while (_mail.TryDequeue(out var b))
            {
                if (b.IsEmpty)
                    break;
                trace.Report(b);
            }
        }
    }
}

namespace Priority_PeekedOnly.Late
{
    public sealed class Priorities(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly PriorityQueue<Batch, long> _queue = new();

        public void Add([OwnsMemory] Batch batch, long term) => _queue.Enqueue(batch, term); // MT1006

        public long Next() => _queue.Count == 0 ? -1 : _queue.Peek().FirstIndex;

        public void Dispose()
        {
            while (_queue.TryDequeue(out var batch, out _))
                trace.Report(batch);
        }
    }
}

namespace Priority_DequeuedAndForgotten.Faulty
{
    public sealed class Priorities(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly PriorityQueue<Batch, long> _queue = new();

        public void Add([OwnsMemory] Batch batch, long term) => _queue.Enqueue(batch, term); // MT1006

        public long Next() => _queue.Count == 0 ? -1 : _queue.Dequeue().FirstIndex; // MT1001

        public void Dispose()
        {
            while (_queue.TryDequeue(out var batch, out _))
                trace.Report(batch);
        }
    }
}

namespace TryWrite_FullChannelReports.Late
{
    sealed class Outbox(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Channel<Batch> outbox = Channel.CreateBounded<Batch>(16);

        public bool Send(long first, long end)
        {
            var batch = cache.Take(first, end);
            bool queued = outbox.Writer.TryWrite(batch); // MT1006
            if (!queued)
                trace.Report(batch);
            return queued;
        }

        public void Dispose()
        {
            outbox.Writer.Complete();
            while (outbox.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace TryWrite_FullChannelLoses.Faulty
{
    sealed class Outbox(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Channel<Batch> outbox = Channel.CreateBounded<Batch>(16);
        private int dropped;

        public bool Send(long first, long end)
        {
            var batch = cache.Take(first, end); // MT1002
            bool queued = outbox.Writer.TryWrite(batch); // MT1006
            if (!queued)
                dropped++;
            return queued;
        }

        public void Dispose()
        {
            outbox.Writer.Complete();
            while (outbox.Reader.TryRead(out var batch))
                trace.Report(batch);
        }
    }
}

namespace RequeuedAndReleasedByFinally.Faulty
{
    public sealed class Review(Stream moderator) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _open = new();

        public async Task NextAsync()
        {
            if (!_open.TryDequeue(out var next))
                return;
            try
            {
                await moderator.FlushAsync();
            }
            catch
            {
                _open.Enqueue(next);
                throw;
            }
            finally
            {
                next.Dispose(); // MT2003
            }
        }

        public void Dispose()
        {
            while (_open.TryDequeue(out var next))
                next.Dispose();
        }
    }
}

namespace RequeuedAndReleasedByFinally.Correct
{
    public sealed class Review(Stream moderator) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _open = new();

        public async Task NextAsync()
        {
            if (!_open.TryDequeue(out var next))
                return;
            try
            {
                await moderator.FlushAsync();
            }
            catch
            {
                _open.Enqueue(next);
                throw;
            }
            next.Dispose();
        }

        public void Dispose()
        {
            while (_open.TryDequeue(out var next))
                next.Dispose();
        }
    }
}

namespace Owner_QueuedAgainAndDisposed.Faulty
{
    internal sealed class Lease : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _batch;
        public int Attempts;

        public Lease([OwnsMemory(MemoryPortion.None)] CachedEntries batch) => _batch = batch;

        public void Send(Stream peer) => peer.Write(_batch![0].Data.Span);

        public void Dispose()
        {
            _batch?.Dispose();
            _batch = null;
        }
    }

    public sealed class Group(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<Lease> _open = [];
        private readonly Queue<Lease> _retry = [];

        public void Take()
        {
            var batch = cache.CopyRange(1, 3);
            trace.Report(batch);
            _open.Enqueue(new Lease(batch));
        }

        public void Nack()
        {
            if (!_open.TryDequeue(out var lease))
                return;
            if (++lease.Attempts < 3)
                _retry.Enqueue(lease);
            lease.Dispose(); // MT5001
        }

        public void Retry(Stream peer)
        {
            while (_retry.TryDequeue(out var lease))
                using (lease)
                    lease.Send(peer);
        }

        public void Dispose()
        {
            while (_open.TryDequeue(out var lease))
                lease.Dispose();
            while (_retry.TryDequeue(out var lease))
                lease.Dispose();
        }
    }
}

namespace Owner_QueuedAgainOrDisposed.Correct
{
    internal sealed class Lease : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _batch;
        public int Attempts;

        public Lease([OwnsMemory(MemoryPortion.None)] CachedEntries batch) => _batch = batch;

        public void Send(Stream peer) => peer.Write(_batch![0].Data.Span);

        public void Dispose()
        {
            _batch?.Dispose();
            _batch = null;
        }
    }

    public sealed class Group(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<Lease> _open = [];
        private readonly Queue<Lease> _retry = [];

        public void Take()
        {
            var batch = cache.CopyRange(1, 3);
            trace.Report(batch);
            _open.Enqueue(new Lease(batch));
        }

        public void Nack()
        {
            if (!_open.TryDequeue(out var lease))
                return;
            if (++lease.Attempts < 3)
                _retry.Enqueue(lease);
            else
                lease.Dispose();
        }

        public void Retry(Stream peer)
        {
            while (_retry.TryDequeue(out var lease))
                using (lease)
                    lease.Send(peer);
        }

        public void Dispose()
        {
            while (_open.TryDequeue(out var lease))
                lease.Dispose();
            while (_retry.TryDequeue(out var lease))
                lease.Dispose();
        }
    }
}

namespace CopyInQueuedOwner.Faulty
{
    public sealed class Window(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        readonly Queue<Flight> _flights = [];

        public void Send()
        {
            using var entries = cache.CopyRange(1, 3); // MT5001
            trace.Report(entries);
            _flights.Enqueue(new Flight(entries));
        }

        public void Dispose()
        {
            while (_flights.TryDequeue(out var flight))
                flight.Dispose();
        }

        sealed class Flight(CachedEntries entries) : IDisposable
        {
            public void Dispose() => entries.Dispose();
        }
    }
}

namespace CopyInQueuedOwner.Correct
{
    public sealed class Window(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        readonly Queue<Flight> _flights = [];

        public void Send()
        {
            var entries = cache.CopyRange(1, 3);
            trace.Report(entries);
            _flights.Enqueue(new Flight(entries));
        }

        public void Dispose()
        {
            while (_flights.TryDequeue(out var flight))
                flight.Dispose();
        }

        sealed class Flight(CachedEntries entries) : IDisposable
        {
            public void Dispose() => entries.Dispose();
        }
    }
}

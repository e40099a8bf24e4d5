namespace ForEach_MethodGroupReportsInDispose.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = new();

        public void Load(Cache cache) => _batches.Add(cache.Take()); // MT1006

        public void Dispose() => _batches.ForEach(trace.Report);
    }
}

namespace ForEach_MethodGroupReportsOnePortionInDispose.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = new();

        public void Load(Cache cache) => _batches.Add(cache.Take()); // MT1006

        public void Dispose() => _batches.ForEach(trace.ReportNonDangling); // MT3004
    }
}

namespace Flush_ReportsAndClears.Late
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> batches = [];

        public void Keep(Cache cache) => batches.Add(cache.Take()); // MT1006

        public void Flush()
        {
            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }

        public void Dispose()
        {
            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace Flush_ReportsWithoutClearing.Faulty
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> batches = [];

        public void Keep(Cache cache) => batches.Add(cache.Take()); // MT1006

        public void Flush()
        {
            foreach (var batch in batches)
            {
                trace.Report(batch); // MT1004
            }
        }

        public void Dispose()
        {
            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace List_SumOfAllAddedInDispose.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = [];

        public void Load(Cache cache) => _batches.AddRange(cache.TakeMany()); // MT1006

        public void Dispose() => trace.Add(_batches.Sum(batch => batch.TotalBytes)); // MT1009
    }
}

namespace List_SumOfDanglingAddedInDispose.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = [];

        public void Load(Cache cache) => _batches.AddRange(cache.TakeMany()); // MT1006

        public void Dispose() => trace.Add(_batches.Sum(batch => batch.DanglingBytes)); // MT3004
    }
}

namespace ThrowIfDisposed_BeforeTake.Late
{
    sealed class Tail(Cache cache, Trace trace) : IDisposable
    {
        private bool _disposed;

        [OwnsMemory]
        private readonly List<Batch> _kept = new();

        public void Keep()
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            var batch = cache.Take();
            _kept.Add(batch); // MT1006
        }

        public void Dispose()
        {
            if (_disposed)
                return;
            _disposed = true;
            foreach (var batch in _kept)
                trace.Report(batch);
        }
    }
}

namespace ThrowIfDisposed_AfterTake.Faulty
{
    sealed class Tail(Cache cache, Trace trace) : IDisposable
    {
        private bool _disposed;

        [OwnsMemory]
        private readonly List<Batch> _kept = new();

        public void Keep()
        {
            var batch = cache.Take();
            ObjectDisposedException.ThrowIf(_disposed, this);
            _kept.Add(batch); // MT1006
        }

        public void Dispose()
        {
            if (_disposed)
                return;
            _disposed = true;
            foreach (var batch in _kept)
                trace.Report(batch);
        }
    }
}

namespace TruncateWhileLast.Late
{
    class Log(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _log = new();

        public void Append(long i) => _log.Add(cache.Take(i, i + 1)); // MT1006

        public void Truncate(int count)
        {
            while (_log.Count > count)
            {
                trace.Report(_log[^1]);
                _log.RemoveAt(_log.Count - 1);
            }
        }

        public void Dispose() => Truncate(0);
    }
}

namespace TruncateWhileLastToOne.Faulty
{
    class Log(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _log = new();

        public void Append(long i) => _log.Add(cache.Take(i, i + 1)); // MT1006

        public void Truncate(int count)
        {
            while (_log.Count > count)
            {
                trace.Report(_log[^1]);
                _log.RemoveAt(_log.Count - 1);
            }
        }

        public void Dispose() => Truncate(1); // MT3004
    }
}

namespace List_ElementReportedThenRemoved.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = new();

        public void Load(Cache cache) => _batches.Add(cache.Take()); // MT1006

        public void DropFirst()
        {
            trace.Report(_batches[0]);
            _batches.RemoveAt(0);
        }

        public void Dispose()
        {
            foreach (var batch in _batches)
                trace.Report(batch);
        }
    }
}

namespace List_ElementRemovedUnreported.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _batches = new();

        public void Load(Cache cache) => _batches.Add(cache.Take()); // MT1006

        public void DropFirst() => _batches.RemoveAt(0); // MT1001

        public void Dispose()
        {
            foreach (var batch in _batches)
                trace.Report(batch);
        }
    }
}

namespace LinkedListLru_TailReported.Late
{
    public sealed class Lru(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly LinkedList<Batch> _order = new();

        public void Touch(long index)
        {
            _order.AddFirst(cache.Take(index, index + 1)); // MT1006
            if (_order.Count <= 32)
                return;
            trace.Report(_order.Last!.Value);
            _order.RemoveLast();
        }

        public void Dispose()
        {
            foreach (var batch in _order)
                trace.Report(batch);
        }
    }
}

namespace LinkedListLru_TailDropped.Faulty
{
    public sealed class Lru(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly LinkedList<Batch> _order = new();

        public void Touch(long index)
        {
            _order.AddFirst(cache.Take(index, index + 1)); // MT1006
            if (_order.Count <= 32)
                return;
            _order.RemoveLast(); // MT1001
        }

        public void Dispose()
        {
            foreach (var batch in _order)
                trace.Report(batch);
        }
    }
}

namespace FlushThreshold.Late
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _pending = new();

        public void Add()
        {
            _pending.Add(cache.Take()); // MT1006
            if (_pending.Count >= 32)
                Flush();
        }

        private void Flush()
        {
            trace.Add(_pending.Sum(b => b.TotalBytes)); // MT1009
            _pending.Clear();
        }

        public void Dispose()
        {
            if (_pending.Count > 0)
                Flush();
        }
    }
}

namespace FlushThresholdDisposeFullOnly.Faulty
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _pending = new();

        public void Add()
        {
            _pending.Add(cache.Take()); // MT1006
            if (_pending.Count >= 32)
                Flush();
        }

        private void Flush()
        {
            trace.Add(_pending.Sum(b => b.TotalBytes));
            _pending.Clear();
        }

        public void Dispose() // MT3004
        {
            if (_pending.Count > 31)
                Flush();
        }
    }
}

namespace ImmutableListOwned_RemoveReports.Late
{
    public sealed class Versioned(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private System.Collections.Immutable.ImmutableList<Batch> _versions = System // MT1006
            .Collections
            .Immutable
            .ImmutableList<Batch>
            .Empty;

        public void Commit() => _versions = _versions.Add(cache.Take());

        public void Trim()
        {
            if (_versions.IsEmpty)
                return;
            trace.Report(_versions[0]);
            _versions = _versions.RemoveAt(0);
        }

        public void Dispose()
        {
            foreach (var batch in _versions)
                trace.Report(batch);
        }
    }
}

namespace ImmutableListOwned_RemoveForgets.Faulty
{
    public sealed class Versioned(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private System.Collections.Immutable.ImmutableList<Batch> _versions = System // MT1006
            .Collections
            .Immutable
            .ImmutableList<Batch>
            .Empty;

        public void Commit() => _versions = _versions.Add(cache.Take());

        public void Trim()
        {
            if (_versions.IsEmpty)
                return;
            _versions = _versions.RemoveAt(0); // MT1002
        }

        public void Dispose()
        {
            foreach (var batch in _versions)
                trace.Report(batch);
        }
    }
}

namespace Bulk_ReportedAsNumber.Late
{
    sealed class Tail(Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly List<Batch> _l = new();

        public void Add(Cache cache) => _l.Add(cache.Take()); // MT1006

        public void Dispose()
        {
            if (_l.Count == 0)
                return;
            trace.Add(_l.Sum(b => b.TotalBytes)); // MT1009
            _l.Clear();
        }
    }
}

namespace Bulk_ReportedAsCount.Faulty
{
    sealed class Tail(Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly List<Batch> _l = new();

        public void Add(Cache cache) => _l.Add(cache.Take()); // MT1006

        public void Dispose()
        {
            if (_l.Count == 0)
                return;
            trace.Add(_l.Sum(b => b.Count)); // MT1005
            _l.Clear();
        }
    }
}

namespace ClearThenAssignsList.Late
{
    class Menu(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        List<Batch> _items = new(); // MT1006

        public void Clear()
        {
            _items.ForEach(b => trace.Report(b));
            _items.Clear();
        }

        public void Reload()
        {
            Clear();
            _items = cache.TakeMany();
        }

        public void Dispose() => Clear();
    }
}

namespace ClearAfterAssignsList.Faulty
{
    class Menu(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        List<Batch> _items = new();

        public void Clear()
        {
            _items.ForEach(b => trace.Report(b));
            _items.Clear();
        }

        public void Reload()
        {
            _items = cache.TakeMany(); // MT1001
            if (_items.Count > 1000)
                Clear();
        }

        public void Dispose() => Clear();
    }
}

namespace MoveBetweenOwnedLists.Late
{
    class Stage(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _incoming = new(),
            _ready = new();

        public void Add() => _incoming.Add(cache.Take()); // MT1006

        public void Promote()
        {
            _ready.AddRange(_incoming);
            _incoming.Clear();
        }

        public void Dispose()
        {
            foreach (var b in _incoming.Concat(_ready))
                trace.Report(b);
        }
    }
}

namespace MoveBetweenOwnedListsKeeps.Faulty
{
    class Stage(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _incoming = new(),
            _ready = new();

        public void Add() => _incoming.Add(cache.Take()); // MT1006

        public void Promote()
        {
            _ready.AddRange(_incoming); // MT1004
        }

        public void Dispose()
        {
            foreach (var b in _incoming.Concat(_ready))
                trace.Report(b);
        }
    }
}

namespace PendingListSwappedUnderLock.Late
{
    class GroupCommit(Trace trace) : IDisposable
    {
        private readonly Lock _gate = new();

        [OwnsMemory]
        private List<Batch> _pending = [];

        public void Add([OwnsMemory] Batch batch)
        {
            lock (_gate)
                _pending.Add(batch); // MT1006
        }

        public int Commit(Stream log)
        {
            List<Batch> drained;
            lock (_gate)
            {
                (drained, _pending) = (_pending, []);
            }
            var count = 0;
            foreach (var batch in drained)
            {
                trace.Report(batch);
                count++;
            }
            log.Flush();
            return count;
        }

        public void Dispose()
        {
            lock (_gate)
            {
                foreach (var batch in _pending)
                    trace.Report(batch);
                _pending.Clear();
            }
        }
    }
}

namespace PendingListSwappedUnderLock.Faulty
{
    class GroupCommit(Trace trace) : IDisposable
    {
        private readonly Lock _gate = new();

        [OwnsMemory]
        private List<Batch> _pending = [];

        public void Add([OwnsMemory] Batch batch)
        {
            lock (_gate)
                _pending.Add(batch); // MT1006
        }

        public int Commit(Stream log)
        {
            List<Batch> drained;
            lock (_gate)
            {
                (drained, _pending) = (_pending, []); // MT1002
            }
            var count = 0;
            foreach (var batch in drained)
            {
                if (batch.FirstIndex < 0)
                    break;
                trace.Report(batch);
                count++;
            }
            log.Flush();
            return count;
        }

        public void Dispose()
        {
            lock (_gate)
            {
                foreach (var batch in _pending)
                    trace.Report(batch);
                _pending.Clear();
            }
        }
    }
}

namespace ReadyQueue_ResetDrains.Late
{
    public sealed class ReadyQueue(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _ready = new();

        public void Push([OwnsMemory] Batch batch) => _ready.Add(batch); // MT1006

        public void TermChanged(long term)
        {
            Console.WriteLine(term);
            Drain();
        }

        public void Dispose() => Drain();

        private void Drain()
        {
            foreach (var batch in _ready)
                trace.Report(batch);
            _ready.Clear();
        }
    }
}

namespace ReadyQueue_ResetClearsUnreported.Faulty
{
    public sealed class ReadyQueue(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly List<Batch> _ready = new();

        public void Push([OwnsMemory] Batch batch) => _ready.Add(batch); // MT1006

        public void TermChanged(long term)
        {
            Console.WriteLine(term);
            _ready.Clear(); // MT1001
        }

        public void Dispose() => Drain();

        private void Drain()
        {
            foreach (var batch in _ready)
                trace.Report(batch);
            _ready.Clear();
        }
    }
}

namespace Merge_MovesFromOther.Late
{
    class Bag(Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly List<Batch> _items = new();

        public void Add([OwnsMemory] Batch b) => _items.Add(b); // MT1006

        public void MoveTo(Bag other)
        {
            foreach (var b in _items)
                other.Add(b);
            _items.Clear();
        }

        public void Dispose()
        {
            foreach (var b in _items)
                trace.Report(b);
        }
    }
}

namespace Merge_CopiesToOther.Faulty
{
    class Bag(Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly List<Batch> _items = new();

        public void Add([OwnsMemory] Batch b) => _items.Add(b); // MT1006

        public void MoveTo(Bag other)
        {
            foreach (var b in _items)
                other.Add(b); // MT1004
        }

        public void Dispose()
        {
            foreach (var b in _items)
                trace.Report(b);
        }
    }
}

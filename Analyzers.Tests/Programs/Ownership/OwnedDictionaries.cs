namespace Indexer_KnownToBeAbsent.Late
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> batches = new();

        public void Keep(Cache cache, long index)
        {
            if (!batches.ContainsKey(index))
            {
                batches[index] = cache.Take(); // MT1006
            }
        }

        public void Dispose()
        {
            foreach (var batch in batches.Values)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace Indexer_KnownToBePresent.Faulty
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> batches = new();

        public void Replace(Cache cache, long index)
        {
            if (batches.ContainsKey(index))
            {
                batches[index] = cache.Take(); // MT1001, MT1006
            }
        }

        public void Dispose()
        {
            foreach (var batch in batches.Values)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace ConcurrentDictionary_GetOrAddLoserReported.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index)
        {
            var batch = cache.Take();
            var kept = _byIndex.GetOrAdd(index, batch); // MT1006
            if (!ReferenceEquals(kept, batch))
                trace.Report(batch);
        }

        public void Dispose()
        {
            foreach (var batch in _byIndex.Values)
                trace.Report(batch);
        }
    }
}

namespace ConcurrentDictionary_GetOrAddLoserDropped.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index)
        {
            var batch = cache.Take(); // MT1002
            var kept = _byIndex.GetOrAdd(index, batch); // MT1006
            Sink.Use(kept.Count);
        }

        public void Dispose()
        {
            foreach (var batch in _byIndex.Values)
                trace.Report(batch);
        }
    }
}

namespace Dictionary_AddRefusesDuplicates.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index) => _byIndex.Add(index, cache.Take()); // MT1006

        public void Dispose()
        {
            foreach (var (_, batch) in _byIndex)
                trace.Report(batch);
        }
    }
}

namespace Dictionary_TryAddIgnored.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index) => _byIndex.TryAdd(index, cache.Take()); // MT1002, MT1006

        public void Dispose()
        {
            foreach (var pair in _byIndex)
                trace.Report(pair.Value);
        }
    }
}

namespace TryGetValueThenRemove_ReportedAndRemoved.Late
{
    public sealed class Acks(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _unacked = new();

        public void Send(long id)
        {
            var batch = cache.Take();
            if (!_unacked.TryAdd(id, batch)) // MT1006
                trace.Report(batch);
        }

        public void Ack(long id)
        {
            if (!_unacked.TryGetValue(id, out var batch))
                return;
            trace.Report(batch);
            _unacked.Remove(id);
        }

        public void Dispose()
        {
            foreach (var batch in _unacked.Values)
                trace.Report(batch);
        }
    }
}

namespace TryGetValueThenRemove_ReportedAndLeftInMap.Faulty
{
    public sealed class Acks(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _unacked = new();

        public void Send(long id)
        {
            var batch = cache.Take();
            if (!_unacked.TryAdd(id, batch)) // MT1006
                trace.Report(batch);
        }

        public void Ack(long id)
        {
            if (!_unacked.TryGetValue(id, out var batch))
                return;
            trace.Report(batch); // MT1004
        }

        public void Dispose()
        {
            foreach (var batch in _unacked.Values)
                trace.Report(batch);
        }
    }
}

namespace ValueRefInMap_ReportedByRef.Late
{
    public sealed class RefMap(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _map = new();

        public void Set(Cache cache, long key)
        {
            var fresh = cache.Take();
            if (!_map.TryAdd(key, fresh)) // MT1006
            {
                trace.Report(_map[key]);
                _map[key] = fresh;
            }
        }

        public void Dispose()
        {
            foreach (var batch in _map.Values)
                trace.Report(batch);
        }
    }
}

namespace ValueRefInMap_OverwrittenByRef.Faulty
{
    public sealed class RefMap(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _map = new();

        public void Set(Cache cache, long key)
        {
            var fresh = cache.Take();
            if (!_map.TryAdd(key, fresh)) // MT1006
            {
                _map[key] = fresh; // MT1001
            }
        }

        public void Dispose()
        {
            foreach (var batch in _map.Values)
                trace.Report(batch);
        }
    }
}

namespace TryAdd_RefusedReported.Late
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> batches = new();

        public void Keep(Cache cache, long index)
        {
            var batch = cache.Take();
            if (!batches.TryAdd(index, batch)) // MT1006
            {
                trace.Report(batch);
            }
        }

        public void Dispose()
        {
            foreach (var (_, batch) in batches)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace TryAdd_RefusedForgotten.Faulty
{
    class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> batches = new();

        public void Keep(Cache cache, long index)
        {
            var batch = cache.Take(); // MT1002
            batches.TryAdd(index, batch); // MT1006
        }

        public void Dispose()
        {
            foreach (var (_, batch) in batches)
            {
                trace.Report(batch);
            }

            batches.Clear();
        }
    }
}

namespace ConcurrentAddOrUpdate_UpdateReportsOld.Late
{
    public sealed class Heads(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _heads = new();

        public void Advance(long region)
        {
            while (_heads.TryRemove(region, out var old))
                trace.Report(old);
            var fresh = cache.Take();
            if (!_heads.TryAdd(region, fresh)) // MT1006
                trace.Report(fresh);
        }

        public void Dispose()
        {
            foreach (var batch in _heads.Values)
                trace.Report(batch);
        }
    }
}

namespace ConcurrentAddOrUpdate_UpdateDropsOld.Faulty
{
    public sealed class Heads(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _heads = new();

        public void Advance(long region)
        {
            while (_heads.TryRemove(region, out var old)) // MT1001
                Console.WriteLine(old.Count);
            var fresh = cache.Take();
            if (!_heads.TryAdd(region, fresh)) // MT1006
                trace.Report(fresh);
        }

        public void Dispose()
        {
            foreach (var batch in _heads.Values)
                trace.Report(batch);
        }
    }
}

namespace Expire_ReportedAndRemoved.Late
{
    class Table(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly SortedDictionary<long, Batch> _rows = new();

        public void Load(long at)
        {
            if (!_rows.ContainsKey(at))
                _rows.Add(at, cache.Take()); // MT1006
        }

        public void Expire(long at)
        {
            if (!_rows.TryGetValue(at, out var row))
                return;
            trace.Report(row);
            _rows.Remove(at);
        }

        public void Dispose()
        {
            foreach (var (_, row) in _rows)
                trace.Report(row);
        }
    }
}

namespace Expire_ReportedAndKept.Faulty
{
    class Table(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly SortedDictionary<long, Batch> _rows = new();

        public void Load(long at)
        {
            if (!_rows.ContainsKey(at))
                _rows.Add(at, cache.Take()); // MT1006
        }

        public void Expire(long at)
        {
            if (_rows.TryGetValue(at, out var row))
                trace.Report(row); // MT1004
        }

        public void Dispose()
        {
            foreach (var (_, row) in _rows)
                trace.Report(row);
        }
    }
}

namespace GetOrAdd_OtherWinnerSoOursIsReported.Late
{
    sealed class TermIndex(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> heads = new();

        public long HeadOf(long term)
        {
            var mine = cache.Take(term, term + 1);
            var kept = heads.GetOrAdd(term, mine); // MT1006
            if (!ReferenceEquals(kept, mine))
                trace.Report(mine);
            return kept.FirstIndex;
        }

        public void Dispose()
        {
            foreach (var pair in heads)
                trace.Report(pair.Value);
        }
    }
}

namespace GetOrAdd_LoserForgotten.Faulty
{
    sealed class TermIndex(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> heads = new();

        public long HeadOf(long term)
        {
            var mine = cache.Take(term, term + 1); // MT1002
            var kept = heads.GetOrAdd(term, mine); // MT1006
            return kept.FirstIndex;
        }

        public void Dispose()
        {
            foreach (var pair in heads)
                trace.Report(pair.Value);
        }
    }
}

namespace Dictionary_StoredWhereTheKeyIsAbsent.Late
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index)
        {
            if (!_byIndex.ContainsKey(index))
                _byIndex[index] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            foreach (var batch in _byIndex.Values)
                trace.Report(batch);
        }
    }
}

namespace Dictionary_OverwrittenByKey.Faulty
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Dictionary<long, Batch> _byIndex = new();

        public void Load(Cache cache, long index) => _byIndex[index] = cache.Take(); // MT1001, MT1006

        public void Dispose()
        {
            foreach (var batch in _byIndex.Values)
                trace.Report(batch);
        }
    }
}

namespace OwnedConcurrentTryAdd.Correct
{
    class C : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<int, Lease> _open = new();

        public void Open(int id, Cache cache)
        {
            var l = cache.RentReported();
            if (!_open.TryAdd(id, l))
                l.Dispose();
        }

        public void Dispose()
        {
            foreach (var id in _open.Keys)
                if (_open.TryRemove(id, out var l))
                    l.Dispose();
        }
    }
}

namespace OwnedConcurrentTryAdd.Faulty
{
    class C : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<int, Lease> _open = new();

        public void Open(int id, Cache cache)
        {
            var l = cache.RentReported(); // MT2001
            _open.TryAdd(id, l);
        }

        public void Dispose()
        {
            foreach (var id in _open.Keys)
                if (_open.TryRemove(id, out var l))
                    l.Dispose();
        }
    }
}

namespace OwnedDictionaryTryAdd_LoserReported.Late
{
    public sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _pending = new();

        public bool Begin(Cache cache, long region)
        {
            var batch = cache.Take();
            if (_pending.TryAdd(region, batch)) // MT1006
                return true;
            trace.Report(batch);
            return false;
        }

        public void Dispose()
        {
            foreach (var batch in _pending.Values)
                trace.Report(batch);
            _pending.Clear();
        }
    }
}

namespace OwnedDictionaryTryAdd_LoserDropped.Faulty
{
    public sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly ConcurrentDictionary<long, Batch> _pending = new();

        public bool Begin(Cache cache, long region)
        {
            var batch = cache.Take(); // MT1002
            if (_pending.TryAdd(region, batch)) // MT1006
                return true;
            return false;
        }

        public void Dispose()
        {
            foreach (var batch in _pending.Values)
                trace.Report(batch);
            _pending.Clear();
        }
    }
}

namespace Sorted_FirstKeyEvicted.Correct
{
    class C : IDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        readonly SortedDictionary<long, Batch> _m = new();

        public void Trim(long n)
        {
            while (_m.Count > 0)
            {
                var (k, b) = _m.First();
                if (k >= n)
                    break;
                _trace.Report(b);
                _m.Remove(k);
            }
        }

        public void Dispose()
        {
            foreach (var (_, b) in _m)
                _trace.Report(b);
            _m.Clear();
        }
    }
}

namespace Sorted_FirstKeyEvicted.Faulty
{
    class C : IDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        readonly SortedDictionary<long, Batch> _m = new();

        public void Trim(long n)
        {
            while (_m.Count > 0)
            {
                var (k, b) = _m.First();
                if (k >= n)
                    break;
                _m.Remove(k); // MT1001
            }
        }

        public void Dispose()
        {
            foreach (var (_, b) in _m)
                _trace.Report(b);
            _m.Clear();
        }
    }
}

namespace SortedDictionary_OwnedByAnnotatedFlush.Late
{
    public sealed class Memtable(Cache cache) : IDisposable
    {
        [OwnsMemory]
        private readonly SortedDictionary<long, Batch> _runs = new();

        public void Load(long from)
        {
            if (_runs.ContainsKey(from))
                return;
            _runs[from] = cache.Take(from, from + 100); // MT1006
        }

        public void Dispose()
        {
            foreach (var run in _runs.Values)
                run.ReportSelf();
            _runs.Clear();
        }
    }
}

namespace SortedDictionary_DisposeReturnsEarly.Faulty
{
    public sealed class Memtable(Cache cache) : IDisposable
    {
        [OwnsMemory]
        private readonly SortedDictionary<long, Batch> _runs = new();
        public bool Abandoned { get; set; }

        public void Load(long from)
        {
            if (_runs.ContainsKey(from))
                return;
            _runs[from] = cache.Take(from, from + 100); // MT1006
        }

        public void Dispose() // MT5001
        {
            if (Abandoned)
                return;
            foreach (var run in _runs.Values)
                run.ReportSelf();
            _runs.Clear();
        }
    }
}

namespace ConcurrentTryAdd_LeaseLoserDisposed.Correct
{
    public sealed class PinTable(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<int, Lease> _pins = new();

        public void Pin(int id)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (!_pins.TryAdd(id, lease))
                lease.Dispose();
        }

        public void Unpin(int id)
        {
            if (_pins.TryRemove(id, out var lease))
                lease.Dispose();
        }

        public void Dispose()
        {
            foreach (var lease in _pins.Values)
                lease.Dispose();
            _pins.Clear();
        }
    }
}

namespace ConcurrentTryAdd_LeaseLoserLeaks.Faulty
{
    public sealed class PinTable(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly ConcurrentDictionary<int, Lease> _pins = new();

        public void Pin(int id)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            if (!_pins.TryAdd(id, lease))
                Sink.Use("already pinned");
        }

        public void Unpin(int id)
        {
            if (_pins.TryRemove(id, out var lease))
                lease.Dispose();
        }

        public void Dispose()
        {
            foreach (var lease in _pins.Values)
                lease.Dispose();
            _pins.Clear();
        }
    }
}

namespace RemovedOwnerIsOnlyRead.Faulty
{
    public sealed class Draft([OwnsMemory(MemoryPortion.None)] MemoryReservation hold) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        public MemoryReservation Hold { get; } = hold;

        public void Dispose() => Hold.Dispose();
    }

    public sealed class Pastes : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Dictionary<string, Draft> _drafts = [];

        public bool Commit(string author)
        {
            if (!_drafts.Remove(author, out var draft)) // MT2001
                return false;
            if (!draft.Hold.TryResize(100))
                return false;
            draft.Dispose();
            return true;
        }

        public void Dispose()
        {
            foreach (var draft in _drafts.Values)
                draft.Dispose();
            _drafts.Clear();
        }
    }
}

namespace RemovedOwnerIsOnlyRead.Correct
{
    public sealed class Draft([OwnsMemory(MemoryPortion.None)] MemoryReservation hold) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        public MemoryReservation Hold { get; } = hold;

        public void Dispose() => Hold.Dispose();
    }

    public sealed class Pastes : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Dictionary<string, Draft> _drafts = [];

        public bool Commit(string author)
        {
            if (!_drafts.Remove(author, out var draft))
                return false;
            using (draft)
                return draft.Hold.TryResize(100);
        }

        public void Dispose()
        {
            foreach (var draft in _drafts.Values)
                draft.Dispose();
            _drafts.Clear();
        }
    }
}

namespace LeakAtRemoval_IsNoFaultOfTheInsertion.Faulty
{
    public sealed class Window(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        readonly Dictionary<long, CachedEntries> _open = [];
        long _id;

        public void Take()
        {
            var batch = cache.CopyRange(1, 3);
            trace.Report(batch);
            _open[++_id] = batch; // MT5001
        }

        public void Ack(long id) => _open.Remove(id); // MT2001

        public void Dispose()
        {
            foreach (var batch in _open.Values)
                batch.Dispose();
            _open.Clear();
        }
    }
}

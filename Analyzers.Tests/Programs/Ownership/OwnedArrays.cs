namespace Array_EverySlotReportedUnlessNull.Late
{
    sealed class Ring(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _slots = new Batch?[4];

        public void Load(Cache cache, int slot)
        {
            if (_slots[slot] is null)
                _slots[slot] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            foreach (var batch in _slots)
            {
                if (batch is not null)
                    trace.Report(batch);
            }
        }
    }
}

namespace Array_SlotOverwritten.Faulty
{
    sealed class Ring(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _slots = new Batch?[4];

        public void Load(Cache cache, int slot)
        {
            _slots[slot] = cache.Take(); // MT1001, MT1006
        }

        public void Dispose()
        {
            foreach (var batch in _slots)
            {
                if (batch is not null)
                    trace.Report(batch);
            }
        }
    }
}

namespace FixedPairReportedByIndex.Late
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch[] _two = { cache.Take(0, 1), cache.Take(1, 2) }; // MT1006

        public void Dispose()
        {
            trace.Report(_two[0]);
            trace.Report(_two[1]);
        }
    }
}

namespace FixedPairReportedByIndexOne.Faulty
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch[] _two = { cache.Take(0, 1), cache.Take(1, 2) }; // MT1006

        public void Dispose() // MT3004
        {
            trace.Report(_two[0]);
        }
    }
}

namespace ThisIndexerSetterOwned_ReportsSlot.Late
{
    public sealed class Table(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _rows = new Batch?[16];

        public void Refresh(Cache cache, int row)
        {
            if (_rows[row] is { } old)
                trace.Report(old);
            _rows[row] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            for (var i = 0; i < _rows.Length; i++)
                if (_rows[i] is { } batch)
                    trace.Report(batch);
        }
    }
}

namespace ThisIndexerSetterOwned_OverwritesSlot.Faulty
{
    public sealed class Table(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _rows = new Batch?[16];

        public void Refresh(Cache cache, int row)
        {
            _rows[row] = cache.Take(); // MT1001, MT1006
        }

        public void Dispose()
        {
            for (var i = 0; i < _rows.Length; i++)
                if (_rows[i] is { } batch)
                    trace.Report(batch);
        }
    }
}

namespace RingBufferSlot_SlotReportedFirst.Late
{
    public sealed class History(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _ring = new Batch?[128];
        private int _next;

        public void Remember(Cache cache)
        {
            if (_ring[_next] is { } old)
                trace.Report(old);
            _ring[_next] = cache.Take(); // MT1006
            _next = (_next + 1) % _ring.Length;
        }

        public void Dispose()
        {
            foreach (var batch in _ring)
                if (batch != null)
                    trace.Report(batch);
        }
    }
}

namespace RingBufferSlot_OverwrittenSlot.Faulty
{
    public sealed class History(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _ring = new Batch?[128];
        private int _next;

        public void Remember(Cache cache)
        {
            _ring[_next] = cache.Take(); // MT1001, MT1006
            _next = (_next + 1) % _ring.Length;
        }

        public void Dispose()
        {
            foreach (var batch in _ring)
                if (batch != null)
                    trace.Report(batch);
        }
    }
}

namespace Owner_LeaseArrayDisposedByLoop.Correct
{
    class B : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        readonly Lease?[] _l = new Lease?[4];

        public void Set(Cache c, int i)
        {
            _l[i]?.Dispose();
            _l[i] = c.RentReported();
        }

        public void Dispose()
        {
            foreach (var l in _l)
                l?.Dispose();
        }
    }
}

namespace Owner_LeaseArraySetWithoutDispose.Faulty
{
    class B : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        readonly Lease?[] _l = new Lease?[4];

        public void Set(Cache c, int i)
        {
            _l[i] = c.RentReported(); // MT2001
        }

        public void Dispose()
        {
            foreach (var l in _l)
                l?.Dispose();
        }
    }
}

namespace DisposeContinuesAtEmpty.Late
{
    class Owner(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _slots = new Batch?[8];

        public void Put(int i)
        {
            if (_slots[i] == null)
                _slots[i] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            foreach (var b in _slots)
            {
                if (b == null)
                    continue;
                trace.Report(b);
            }
        }
    }
}

namespace DisposeBreaksAtEmpty.Faulty
{
    class Owner(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _slots = new Batch?[8];

        public void Put(int i)
        {
            if (_slots[i] == null)
                _slots[i] = cache.Take(); // MT1006
        }

        public void Dispose() // MT5001
        {
            foreach (var b in _slots)
            {
                if (b == null)
                    break;
                trace.Report(b);
            }
        }
    }
}

namespace CopyOnWrite_SpreadIntoNewArray.Late
{
    class Listeners(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Batch[] _items = []; // MT1006

        public void Add() => _items = [.. _items, cache.Take()];

        public void Dispose()
        {
            foreach (var b in _items)
                trace.Report(b);
            _items = [];
        }
    }
}

namespace CopyOnWrite_NewArrayOfOne.Faulty
{
    class Listeners(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Batch[] _items = [];

        public void Add()
        {
            _items = [cache.Take()]; // MT1001
        }

        public void Dispose()
        {
            foreach (var b in _items)
                trace.Report(b);
            _items = [];
        }
    }
}

namespace Array_ReportThenClear.Correct
{
    class C : IDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        readonly Batch?[] _a = new Batch?[4];

        public void Reset()
        {
            foreach (var b in _a)
                if (b != null)
                    _trace.Report(b);
            Array.Clear(_a);
        }

        public void Dispose()
        {
            foreach (var b in _a)
                if (b != null)
                    _trace.Report(b);
        }
    }
}

namespace Array_ClearForgets.Faulty
{
    class C : IDisposable
    {
        readonly Trace _trace = new();

        [OwnsMemory]
        readonly Batch?[] _a = new Batch?[4];

        public void Reset()
        {
            Array.Clear(_a); // MT1001
        }

        public void Dispose()
        {
            foreach (var b in _a)
                if (b != null)
                    _trace.Report(b);
        }
    }
}

namespace Count_PostDecrementOverField.Correct
{
    class Handles(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        readonly Lease[] _open = new Lease[32];
        int _n;

        public void Open()
        {
            if (_n == 32)
                throw new InvalidOperationException("full");
            _open[_n++] = cache.RentReported(); // MT5001
        }

        public void Dispose() // MT5001
        {
            while (_n > 0)
                _open[--_n].Dispose();
        }
    }
}

namespace Count_PostDecrementOverFieldLeavesOne.Faulty
{
    class Handles(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        readonly Lease[] _open = new Lease[32];
        int _n;

        public void Open()
        {
            if (_n == 32)
                throw new InvalidOperationException("full");
            _open[_n++] = cache.RentReported(); // MT5001
        }

        public void Dispose() // MT3004
        {
            while (_n > 1)
                _open[--_n].Dispose();
        }
    }
}

namespace Ring_OldSlotChargedBeforeReuse.Late
{
    class Ring(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly Batch?[] _slots = new Batch?[8];
        int _next;

        public void Push()
        {
            var i = _next++ % _slots.Length;
            if (_slots[i] is { } old)
                trace.Report(old);
            _slots[i] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            foreach (var s in _slots)
                if (s != null)
                    trace.Report(s);
        }
    }
}

namespace Ring_OldSlotOverwritten.Faulty
{
    class Ring(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        readonly Batch?[] _slots = new Batch?[8];
        int _next;

        public void Push()
        {
            var i = _next++ % _slots.Length;
            _slots[i] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            foreach (var s in _slots)
                if (s != null)
                    trace.Report(s);
        }
    }
}

namespace NullableArrayReloadAfterReport.Late
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch[]? _all; // MT1006

        public int Reload()
        {
            if (_all != null)
                foreach (var b in _all)
                    trace.Report(b);
            _all = cache.TakeArray();
            return _all.Length;
        }

        public void Dispose()
        {
            if (_all != null)
                foreach (var b in _all)
                    trace.Report(b);
        }
    }
}

namespace NullableArrayReload.Faulty
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch[]? _all;

        public int Reload()
        {
            _all = cache.TakeArray(); // MT1001
            return _all.Length;
        }

        public void Dispose()
        {
            if (_all != null)
                foreach (var b in _all)
                    trace.Report(b);
        }
    }
}

namespace ReportedLeaseArray.Correct
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease?[] _ring = new Lease?[16];
        private int _at;

        public void Push()
        {
            var l = cache.Rent();
            trace.Report(l);
            _ring[_at]?.Dispose();
            _ring[_at] = l;
            _at = (_at + 1) % _ring.Length;
        }

        public void Dispose()
        {
            foreach (var l in _ring)
                l?.Dispose();
        }
    }
}

namespace ReportedLeaseArrayNoDispose.Faulty
{
    class Store(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease?[] _ring = new Lease?[16];
        private int _at;

        public void Push()
        {
            var l = cache.Rent();
            trace.Report(l);
            _ring[_at] = l; // MT2001
            _at = (_at + 1) % _ring.Length;
        }

        public void Dispose()
        {
            foreach (var l in _ring)
                l?.Dispose();
        }
    }
}

namespace ArrayCleared_AfterReports.Late
{
    sealed class Columns(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _columns = new Batch?[4];

        public void Load(int i)
        {
            if (_columns[i] == null)
                _columns[i] = cache.Take(); // MT1006
        }

        public void Clear()
        {
            foreach (var column in _columns)
                column?.ReportSelf();
            Array.Clear(_columns);
        }

        public void Dispose()
        {
            for (var i = 0; i < _columns.Length; i++)
                if (_columns[i] is { } column)
                    trace.Report(column);
        }
    }
}

namespace ArrayCleared_BeforeRefill.Faulty
{
    sealed class Columns(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _columns = new Batch?[4];

        public void Load(int i)
        {
            if (_columns[i] == null)
                _columns[i] = cache.Take(); // MT1006
        }

        public void Clear() => Array.Clear(_columns); // MT1001

        public void Dispose()
        {
            for (var i = 0; i < _columns.Length; i++)
                if (_columns[i] is { } column)
                    trace.Report(column);
        }
    }
}

namespace OwnedArrayField_SlotReplacedAfterReport.Late
{
    public sealed class RingBuffer(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _ring = new Batch?[16];
        private int _next;

        public void Push(long from)
        {
            int slot = _next++ % 16;
            if (_ring[slot] is { } old)
                trace.Report(old);
            _ring[slot] = cache.Take(from, from + 1); // MT1006
        }

        public void Dispose()
        {
            for (int i = 0; i < _ring.Length; i++)
            {
                if (_ring[i] is { } batch)
                    trace.Report(batch);
                _ring[i] = null;
            }
        }
    }
}

namespace OwnedArrayField_SlotReplacedBlindly.Faulty
{
    public sealed class RingBuffer(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch?[] _ring = new Batch?[16];
        private int _next;

        public void Push(long from)
        {
            int slot = _next++ % 16;
            _ring[slot] = cache.Take(from, from + 1); // MT1006
        }

        public void Dispose()
        {
            for (int i = 0; i < _ring.Length; i++)
            {
                if (_ring[i] is { } batch)
                    trace.Report(batch);
                _ring[i] = null;
            }
        }
    }
}

namespace GrowOwnedArray.Late
{
    class Log(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch[] _items = new Batch[4];
        private int _count;

        public void Append()
        {
            if (_count == _items.Length)
            {
                var bigger = new Batch[_count * 2];
                Array.Copy(_items, bigger, _count); // MT5001
                _items = bigger;
            }
            _items[_count++] = cache.Take(); // MT1006
        }

        public void Dispose()
        {
            for (var i = 0; i < _count; i++)
                trace.Report(_items[i]);
            _count = 0;
        }
    }
}

namespace GrowOwnedArrayNoCopy.Faulty
{
    class Log(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch[] _items = new Batch[4];
        private int _count;

        public void Append()
        {
            if (_count == _items.Length)
            {
                _items = new Batch[_count * 2];
            }
            _items[_count++] = cache.Take(); // MT1006, MT5001
        }

        public void Dispose()
        {
            for (var i = 0; i < _count; i++)
                trace.Report(_items[i]);
            _count = 0;
        }
    }
}

namespace OwnerIsEmptyByItsLength.Correct
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    // annotation: OwnsMemory(None) ; F:OwnerIsEmptyByItsLength.Correct.Loan.store
    using System.Buffers;

    public sealed class Loan : IDisposable
    {
        byte[]? store;
        public int Size { get; }

        Loan(byte[] store, int size)
        {
            this.store = store;
            Size = size;
        }

        public static Loan Of(int size) => size == 0 ? new([], 0) : new(ArrayPool<byte>.Shared.Rent(size), size);

        public void Dispose() // MT5001
        {
            if (Size != 0 && Interlocked.Exchange(ref store, null) is { } held)
                ArrayPool<byte>.Shared.Return(held);
        }
    }
}

namespace ArrayOfOwnersIsNoBuffer.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Column : IDisposable
    {
        private int[]? _rows = ArrayPool<int>.Shared.Rent(16);

        public void Dispose()
        {
            if (_rows is not null)
                ArrayPool<int>.Shared.Return(_rows);
            _rows = null;
        }
    }

    public sealed class Table : IDisposable
    {
        private readonly Column[] _columns;
        private readonly List<Column> _spares = [];

        public Table(int count)
        {
            _spares.Add(new());
            _columns = new Column[count];
            for (var i = 0; i < count; i++)
                _columns[i] = new();
        }

        public void Dispose()
        {
            foreach (var column in _columns)
                column.Dispose();
            foreach (var spare in _spares)
                spare.Dispose();
        }
    }
}

namespace Added_SubtractedByPortions.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            var lease = cache.Rent();
            trace.Add(lease.TotalBytes); // MT1009
            trace.Subtract(lease.DanglingBytes);
            trace.Subtract(lease.NonDanglingBytes);
        }
    }
}

namespace Added_OnePortionSubtracted.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            var lease = cache.Rent(); // MT2001
            trace.Add(lease.TotalBytes);
            trace.Subtract(lease.DanglingBytes);
        }
    }
}

namespace NumberReleased_Once.Correct
{
    public sealed class Numbers(Cache cache, Trace trace)
    {
        public void Run()
        {
            var lease = cache.Rent();
            var bytes = lease.TotalBytes;
            trace.Add(bytes); // MT1009
            Console.WriteLine(bytes);
            trace.Subtract(bytes);
        }
    }
}

namespace NumberReleased_Twice.Faulty
{
    public sealed class Numbers(Cache cache, Trace trace)
    {
        public void Run()
        {
            var lease = cache.Rent();
            var bytes = lease.TotalBytes;
            trace.Add(bytes);
            trace.Subtract(bytes);
            trace.Subtract(bytes); // MT2003
        }
    }
}

namespace NumberAddedNumberSubtracted.Correct
{
    class Raws
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int N;
    }

    class RawsCache
    {
        [TracksMemory]
        public Raws Copy() => new();
    }

    class RawsMem
    {
        public void Add([ReportsMemory] long b) { }

        public void Sub([ReleasesMemory] long b) { }
    }

    class Balanced(RawsCache cache, RawsMem mem)
    {
        public int Run()
        {
            var raws = cache.Copy();
            var bytes = raws.Bytes;
            mem.Add(bytes);
            var n = raws.N;
            mem.Sub(bytes);
            return n;
        }
    }
}

namespace NumberAddedNumberSubtracted.Faulty
{
    class Raws
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int N;
    }

    class RawsCache
    {
        [TracksMemory]
        public Raws Copy() => new();
    }

    class RawsMem
    {
        public void Add([ReportsMemory] long b) { }

        public void Sub([ReleasesMemory] long b) { }
    }

    class Balanced(RawsCache cache, RawsMem mem)
    {
        public int Run()
        {
            var raws = cache.Copy();
            var bytes = raws.Bytes;
            mem.Sub(bytes); // MT1005
            var n = raws.N;
            return n;
        }
    }
}

namespace BackgroundFlusher.Correct
{
    public class Dirty
    {
        public int Pages;

        [MemoryBytes]
        public long Bytes => Pages * 4096L;
    }

    public interface IDirtyList
    {
        [TracksMemory]
        Dirty Collect();
    }

    public interface IFlushTrace
    {
        void Add([ReportsMemory] long bytes);
        void Subtract([ReleasesMemory] long bytes);
    }

    public class Flusher(IDirtyList list, IFlushTrace trace)
    {
        private Task? _loop;

        public void Start(CancellationToken stopping) => _loop = Task.Run(() => RunAsync(stopping));

        private async Task RunAsync(CancellationToken stopping)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
            while (await timer.WaitForNextTickAsync(stopping))
            {
                var dirty = list.Collect();
                if (dirty.Bytes == 0)
                    continue;
                trace.Add(dirty.Bytes);
                try
                {
                    await WriteAsync(dirty, stopping);
                }
                finally
                {
                    trace.Subtract(dirty.Bytes);
                }
            }
        }

        private static Task WriteAsync(Dirty dirty, CancellationToken ct) => Task.Delay(dirty.Pages, ct);
    }
}

namespace BackgroundFlusher.Faulty
{
    public class Dirty
    {
        public int Pages;

        [MemoryBytes]
        public long Bytes => Pages * 4096L;
    }

    public interface IDirtyList
    {
        [TracksMemory]
        Dirty Collect();
    }

    public interface IFlushTrace
    {
        void Add([ReportsMemory] long bytes);
        void Subtract([ReleasesMemory] long bytes);
    }

    public class Flusher(IDirtyList list, IFlushTrace trace)
    {
        private Task? _loop;

        public void Start(CancellationToken stopping) => _loop = Task.Run(() => RunAsync(stopping));

        private async Task RunAsync(CancellationToken stopping)
        {
            using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
            while (await timer.WaitForNextTickAsync(stopping))
            {
                var dirty = list.Collect(); // MT1002
                if (dirty.Pages < 16)
                    continue;
                trace.Add(dirty.Bytes);
                try
                {
                    await WriteAsync(dirty, stopping);
                }
                finally
                {
                    trace.Subtract(dirty.Bytes);
                }
            }
        }

        private static Task WriteAsync(Dirty dirty, CancellationToken ct) => Task.Delay(dirty.Pages, ct);
    }
}

namespace Snapshot_GrowShrinkByNumberInFinally.Correct
{
    public class Snapshot
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Keys => 0;

        [ReleasesMemory]
        public void Close() { }
    }

    public static class Accounting
    {
        public static void Grow([ReportsMemory] long bytes) { }

        public static void Shrink([ReleasesMemory] long bytes) { }
    }

    public class Db
    {
        [TracksMemory]
        public Snapshot Open() => new();
    }

    public class Exporter(Db db)
    {
        public void Export(Action<Snapshot> write)
        {
            var snap = db.Open();
            var bytes = snap.Bytes;
            Accounting.Grow(bytes);
            try
            {
                write(snap);
            }
            finally
            {
                Accounting.Shrink(bytes);
            }
        }
    }
}

namespace Snapshot_GrowWithoutShrinkWhenEmptyKeys.Faulty
{
    public class Snapshot
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Keys => 0;

        [ReleasesMemory]
        public void Close() { }
    }

    public static class Accounting
    {
        public static void Grow([ReportsMemory] long bytes) { }

        public static void Shrink([ReleasesMemory] long bytes) { }
    }

    public class Db
    {
        [TracksMemory]
        public Snapshot Open() => new();
    }

    public class Exporter(Db db)
    {
        public void Export(Action<Snapshot> write, int least)
        {
            var snap = db.Open(); // MT2001
            var bytes = snap.Bytes;
            Accounting.Grow(bytes);
            if (snap.Keys < least)
                return;
            write(snap);
            Accounting.Shrink(bytes);
        }
    }
}

namespace SubtractAccumulated.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            long held = 0;
            for (var i = 0; i < n; i++)
            {
                var l = cache.Rent();
                trace.Add(l.TotalBytes); // MT1009
                held += l.TotalBytes;
            }
            trace.Subtract(held);
        }
    }
}

namespace SubtractAccumulatedReset.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            long held = 0;
            for (var i = 0; i < n; i++)
            {
                var l = cache.Rent(); // MT2001
                trace.Add(l.TotalBytes);
                held = l.TotalBytes;
            }
            trace.Subtract(held);
        }
    }
}

namespace Held_PerSessionDictionary.Correct
{
    class C(Cache cache, Trace trace)
    {
        private readonly Dictionary<int, long> _held = new();

        public void Load(int id)
        {
            var n = cache.Take(id, id + 1).TotalBytes;
            trace.Add(n); // MT1009
            _held[id] = _held.GetValueOrDefault(id) + n;
        }

        public void Drop(int id)
        {
            if (_held.Remove(id, out var n))
                trace.Subtract(n);
        }
    }
}

namespace Held_PerSessionDictionaryOnly.Faulty
{
    class C(Cache cache, Trace trace)
    {
        private readonly Dictionary<int, long> _held = new();

        public void Load(int id)
        {
            var n = cache.Take(id, id + 1).TotalBytes; // MT1001
            _held[id] = _held.GetValueOrDefault(id) + n;
        }

        public void Drop(int id)
        {
            if (_held.Remove(id, out var n))
                trace.Subtract(n);
        }
    }
}

namespace SubtractInFinally.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var l = cache.Rent();
            var bytes = l.TotalBytes;
            trace.Add(bytes); // MT1009
            try
            {
                sink.Look(l);
            }
            finally
            {
                trace.Subtract(bytes);
            }
        }
    }
}

namespace SubtractInCatch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var l = cache.Rent(); // MT2001
            var bytes = l.TotalBytes;
            trace.Add(bytes);
            try
            {
                sink.Look(l);
            }
            catch (IOException)
            {
                trace.Subtract(bytes);
            }
        }
    }
}

namespace ReportedAndReleasedAsNumber.Correct
{
    class Numeric(Cache cache, Trace trace, Sink sink)
    {
        public void Run()
        {
            var lease = cache.Rent();
            long bytes = lease.TotalBytes;
            trace.Add(bytes); // MT1009
            sink.Look(lease);
            trace.Subtract(bytes);
        }
    }
}

namespace ReportedAsNumberNotSubtractedAtReturn.Faulty
{
    class Numeric(Cache cache, Trace trace, Sink sink)
    {
        public bool Run(int limit)
        {
            var lease = cache.Rent(); // MT2001
            long bytes = lease.TotalBytes;
            trace.Add(bytes);
            sink.Look(lease);
            if (limit < 8)
                return false;
            trace.Subtract(bytes);
            return true;
        }
    }
}

namespace SubtractDangling.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var l = cache.Rent();
            trace.Add(l.DanglingBytes + l.NonDanglingBytes); // MT1009
            trace.Subtract(l.NonDanglingBytes);
            trace.Subtract(l.DanglingBytes);
        }
    }
}

namespace SubtractDanglingOnly.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var l = cache.Rent(); // MT2001
            trace.Add(l.DanglingBytes + l.NonDanglingBytes);
            trace.Subtract(l.NonDanglingBytes);
        }
    }
}

namespace Sum_AllSnapshotsGrownAndShrunk.Correct
{
    public class Snapshot
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Keys => 0;

        [ReleasesMemory]
        public void Close() { }
    }

    public static class Accounting
    {
        public static void Grow([ReportsMemory] long bytes) { }

        public static void Shrink([ReleasesMemory] long bytes) { }
    }

    public class Db
    {
        [TracksMemory]
        public Snapshot Open() => new();
    }

    public class C(Db db)
    {
        public void M(int n, Action<List<Snapshot>> run)
        {
            var snaps = new List<Snapshot>();
            for (var i = 0; i < n; i++)
                snaps.Add(db.Open()); // MT2002
            var total = snaps.Sum(s => s.Bytes);
            Accounting.Grow(total);
            run(snaps);
            Accounting.Shrink(total);
        }
    }
}

namespace Sum_OnlyFirstShrunk.Faulty
{
    public class Snapshot
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Keys => 0;

        [ReleasesMemory]
        public void Close() { }
    }

    public static class Accounting
    {
        public static void Grow([ReportsMemory] long bytes) { }

        public static void Shrink([ReleasesMemory] long bytes) { }
    }

    public class Db
    {
        [TracksMemory]
        public Snapshot Open() => new();
    }

    public class C(Db db)
    {
        public void M(int n, Action<List<Snapshot>> run)
        {
            var snaps = new List<Snapshot>();
            for (var i = 0; i < n; i++)
                snaps.Add(db.Open()); // MT2001
            Accounting.Grow(snaps.Sum(s => s.Bytes));
            run(snaps);
            Accounting.Shrink(snaps[0].Bytes);
        }
    }
}

namespace PinReleasedOnBothSides.Correct
{
    sealed class Pin : IDisposable
    {
        public long Offset => 0;
        public int Length => 0;
        public ReadOnlySpan<byte> Data => default;

        [MemoryBytes]
        public long Bytes => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    sealed class PinTable
    {
        [TracksMemory]
        public Pin Hold(long offset) => new();

        [TracksMemory]
        public Pin? HoldIfCached(long offset) => null;
    }

    sealed class Budget
    {
        public void Spend([ReportsMemory] Pin pin) { }

        public void Spend([ReportsMemory] long bytes) { }

        public void Refund([ReleasesMemory] long bytes) { }
    }

    class Scan(PinTable table, Budget budget)
    {
        public int Run(long offset)
        {
            if (table.HoldIfCached(offset) is not { } pin)
                return -1;
            budget.Spend(pin);
            try
            {
                if (pin.Length == 0)
                    return 0;
                return pin.Data[0];
            }
            finally
            {
                pin.Dispose();
            }
        }
    }
}

namespace PinReleasedOnOneSide.Faulty
{
    sealed class Pin : IDisposable
    {
        public long Offset => 0;
        public int Length => 0;
        public ReadOnlySpan<byte> Data => default;

        [MemoryBytes]
        public long Bytes => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    sealed class PinTable
    {
        [TracksMemory]
        public Pin Hold(long offset) => new();

        [TracksMemory]
        public Pin? HoldIfCached(long offset) => null;
    }

    sealed class Budget
    {
        public void Spend([ReportsMemory] Pin pin) { }

        public void Spend([ReportsMemory] long bytes) { }

        public void Refund([ReleasesMemory] long bytes) { }
    }

    class Scan(PinTable table, Budget budget)
    {
        public int Run(long offset)
        {
            if (table.HoldIfCached(offset) is not { } pin) // MT2001
                return -1;
            budget.Spend(pin);
            if (pin.Length == 0)
                return 0;
            int first = pin.Data[0];
            pin.Dispose();
            return first;
        }
    }
}

namespace Number_AddedAndSubtracted.Correct
{
    class Numbers(Cache cache, Trace trace, Sink sink)
    {
        public void Run()
        {
            var lease = cache.Rent();
            var bytes = lease.TotalBytes;
            trace.Add(bytes); // MT1009
            try
            {
                sink.Look(lease);
            }
            finally
            {
                trace.Subtract(bytes);
            }
        }
    }
}

namespace Number_AddedNotSubtractedOnReturn.Faulty
{
    class Numbers(Cache cache, Trace trace, Sink sink)
    {
        public void Run()
        {
            var lease = cache.Rent(); // MT2001
            var bytes = lease.TotalBytes;
            trace.Add(bytes);
            if (lease.Count > 8)
                return;
            sink.Look(lease);
            trace.Subtract(bytes);
        }
    }
}

namespace Number_ScopedCharge.Correct
{
    class C
    {
        readonly struct Charge : IDisposable
        {
            readonly Trace _t;
            readonly long _n;

            public Charge(Trace t, long n)
            {
                _t = t;
                _n = n;
                t.Add(n); // MT1009
            }

            public void Dispose() => _t.Subtract(_n);
        }

        void M(Cache cache, Trace trace)
        {
            var l = cache.Rent();
            using var c = new Charge(trace, l.TotalBytes);
            Sink.Use(l.Count);
        }
    }
}

namespace Number_ScopedChargeNotDisposed.Faulty
{
    class C
    {
        readonly struct Charge : IDisposable
        {
            readonly Trace _t;
            readonly long _n;

            public Charge(Trace t, long n)
            {
                _t = t;
                _n = n;
                t.Add(n);
            }

            public void Dispose() => _t.Subtract(_n);
        }

        void M(Cache cache, Trace trace)
        {
            var l = cache.Rent(); // MT2001
            var c = new Charge(trace, l.TotalBytes);
            Sink.Use(l.Count);
        }
    }
}

namespace Number_SumOfTwoSubtracted.Correct
{
    class C
    {
        void M(Cache cache, Trace trace)
        {
            Lease a = cache.Rent(),
                b = cache.Rent();
            var n = a.TotalBytes + b.TotalBytes;
            trace.Add(n);
            trace.Subtract(a.TotalBytes);
            trace.Subtract(b.TotalBytes);
        }
    }
}

namespace Number_SubtractAnotherCopys.Faulty
{
    class C
    {
        void M(Cache cache, Trace trace)
        {
            Lease a = cache.Rent(), // MT2001
                b = cache.Rent();
            trace.Add(a.TotalBytes);
            trace.Add(b.TotalBytes);
            trace.Subtract(b.TotalBytes);
        }
    }
}

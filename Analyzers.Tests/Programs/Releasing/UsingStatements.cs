namespace Using_DeclarationAfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            using var lease = cache.Rent();
            trace.Report(lease);
            sink.Look(lease);
        }
    }
}

namespace Using_Missing.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            sink.Look(lease);
        }
    }
}

namespace AlreadyReported_Released.Correct
{
    class C
    {
        public int M(Cache cache)
        {
            using var lease = cache.RentReported();
            return lease.Count;
        }
    }
}

namespace AlreadyReported_NotReleased.Faulty
{
    class C
    {
        public int M(Cache cache)
        {
            var lease = cache.RentReported(); // MT2001
            return lease.Count;
        }
    }
}

namespace ContinueInsideUsing.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            for (int i = 0; i < 8; i++)
            {
                using var lease = cache.Rent();
                trace.Report(lease);
                if (lease.Count == i)
                    continue;
                Sink.Use(i);
            }
        }
    }
}

namespace ContinueBeforeDispose.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            for (int i = 0; i < 8; i++)
            {
                var lease = cache.Rent(); // MT2001
                trace.Report(lease);
                if (lease.Count == i)
                    continue;
                lease.Dispose();
            }
        }
    }
}

namespace Using_ThroughTheInterface.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            using IDisposable release = lease;
            Sink.Use(lease.Count);
        }
    }
}

namespace Using_OfAnotherObject.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Stream stream)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            using IDisposable release = stream;
            Sink.Use(lease.Count);
        }
    }
}

namespace Thread_JoinedBeforeRelease.Correct
{
    public class C(Cache cache)
    {
        public void M()
        {
            using var lease = cache.RentReported();
            var thread = new Thread(() => Console.WriteLine(lease.Count)) { IsBackground = true };
            thread.Start();
            thread.Join();
        }
    }
}

namespace Thread_JoinedNeverReleased.Faulty
{
    public class C(Cache cache)
    {
        public void M()
        {
            var lease = cache.RentReported(); // MT2001
            var thread = new Thread(() => Console.WriteLine(lease.Count)) { IsBackground = true };
            thread.Start();
            thread.Join();
        }
    }
}

namespace LeaseTuple_BothDisposedByDeconstruct.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(Cache other)
        {
            var (a, b) = (cache.Rent(), other.Rent());
            using (a)
            using (b)
            {
                trace.Report(a);
                trace.Report(b);
            }
        }
    }
}

namespace LeaseTuple_OnlyFirstDisposed.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(Cache other)
        {
            var (a, b) = (cache.Rent(), other.Rent()); // MT2001
            using (a)
            {
                trace.Report(a);
                trace.Report(b);
            }
        }
    }
}

namespace UsingStatementOverAssignedLater.Correct
{
    class Scope(Cache cache, Trace trace)
    {
        public int Run()
        {
            int n;
            using (var lease = cache.Rent())
            {
                trace.Report(lease);
                n = lease.Count;
            }
            var again = cache.Rent();
            trace.Report(again);
            using (again)
                n += again.Count;
            return n;
        }
    }
}

namespace UsingStatementOverAssignedLater.Faulty
{
    class Scope(Cache cache, Trace trace)
    {
        public int Run()
        {
            int n;
            using (var lease = cache.Rent())
            {
                trace.Report(lease);
                n = lease.Count;
            }
            var again = cache.Rent(); // MT2001
            trace.Report(again);
            n += again.Count;
            return n;
        }
    }
}

namespace NullableLease_DisposedWhenPresent.Correct
{
    class Optional(Cache cache, Trace trace)
    {
        public int Read()
        {
            using var lease = cache.RentOrNull();
            if (lease is null)
                return 0;
            trace.Report(lease);
            return lease.Count;
        }
    }
}

namespace NullableLease_NotDisposedWhenPresent.Faulty
{
    class Optional(Cache cache, Trace trace)
    {
        public int Read()
        {
            var lease = cache.RentOrNull(); // MT2001
            if (lease is null)
                return 0;
            trace.Report(lease);
            return lease.Count;
        }
    }
}

namespace Null_UsingOfNullIsNoRelease.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.RentOrNull();
            if (lease is not null)
            {
                trace.Report(lease);
            }
        }
    }
}

namespace Null_ReleasedOnlyWhenLong.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.RentOrNull(); // MT2001
            if (lease is not null)
            {
                trace.Report(lease);
            }

            if (lease is { Count: > 8 })
            {
                lease.Dispose();
            }
        }
    }
}

namespace ReturnedLeaseAnnotatedNone.Correct
{
    public class R(Cache cache, Trace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public Lease Open()
        {
            var l = cache.Rent();
            trace.Report(l);
            return l;
        }
    }

    class C
    {
        public int M(R r)
        {
            using var l = r.Open();
            return l.Count;
        }
    }
}

namespace ReturnedLeaseAnnotatedNoneNotReleased.Faulty
{
    public class R(Cache cache, Trace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public Lease Open()
        {
            var l = cache.Rent();
            trace.Report(l);
            return l;
        }
    }

    class C
    {
        public int M(R r)
        {
            var l = r.Open(); // MT2001
            return l.Count;
        }
    }
}

namespace AlreadyReported_Disposed.Correct
{
    class C
    {
        public void M(Cache cache, Sink sink)
        {
            using var lease = cache.RentReported();
            sink.Look(lease);
        }
    }
}

namespace AlreadyReported_Dropped.Faulty
{
    class C
    {
        public void M(Cache cache, Sink sink)
        {
            var lease = cache.RentReported(); // MT2001
            sink.Look(lease);
        }
    }
}

namespace LeaseSelect.Correct
{
    class C(Cache cache, Trace trace, Sink sink, long[] ids)
    {
        public void Run(bool f)
        {
            foreach (var l in ids.Select(i => cache.Rent()))
                using (l)
                    trace.Report(l);
        }
    }
}

namespace LeaseSelect.Faulty
{
    class C(Cache cache, Trace trace, Sink sink, long[] ids)
    {
        public void Run(bool f)
        {
            foreach (var l in ids.Select(i => cache.Rent())) // MT2001
                trace.Report(l);
        }
    }
}

namespace AnnotatedConstructor_ChargedInUsing.Correct
{
    public sealed class SnapshotImage : IDisposable
    {
        [TracksMemory]
        public SnapshotImage(Stream stream) { }

        [MemoryBytes]
        public long Bytes => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface IBudget
    {
        void Charge([ReportsMemory] SnapshotImage image);
    }

    public class Installer(IBudget budget)
    {
        public long Install(Stream stream)
        {
            using var image = new SnapshotImage(stream);
            budget.Charge(image);
            return image.Bytes;
        }
    }
}

namespace AnnotatedConstructor_NotDisposed.Faulty
{
    public sealed class SnapshotImage : IDisposable
    {
        [TracksMemory]
        public SnapshotImage(Stream stream) { }

        [MemoryBytes]
        public long Bytes => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public interface IBudget
    {
        void Charge([ReportsMemory] SnapshotImage image);
    }

    public class Installer(IBudget budget)
    {
        public long Install(Stream stream)
        {
            var image = new SnapshotImage(stream); // MT2001
            budget.Charge(image);
            return image.Bytes;
        }
    }
}

namespace Loop_ContinueInsideUsing.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            for (var i = 0; i < rounds; i++)
            {
                using var lease = cache.Rent();
                trace.Report(lease);
                if (i == 3)
                    continue;
                Console.WriteLine(lease.Count);
            }
        }
    }
}

namespace Loop_ContinueSkipsRelease.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            for (var i = 0; i < rounds; i++)
            {
                var lease = cache.Rent(); // MT2001
                trace.Report(lease);
                if (i == 3)
                    continue;
                lease.Dispose();
            }
        }
    }
}

namespace LeaseInTryGet.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        private bool TryOpen([NotNullWhen(true)] out Lease? lease)
        {
            lease = cache.RentOrNull();
            if (lease is null)
                return false;
            trace.Report(lease);
            return true;
        }

        public void M(bool f, bool g, int n)
        {
            if (TryOpen(out var lease))
                using (lease)
                    Console.WriteLine(lease.Count);
        }
    }
}

namespace LeaseInTryGet_NotReleased.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        private bool TryOpen([NotNullWhen(true)] out Lease? lease)
        {
            lease = cache.RentOrNull();
            if (lease is null)
                return false;
            trace.Report(lease);
            return true;
        }

        public void M(bool f, bool g, int n)
        {
            if (TryOpen(out var lease)) // MT2001
                Console.WriteLine(lease.Count);
        }
    }
}

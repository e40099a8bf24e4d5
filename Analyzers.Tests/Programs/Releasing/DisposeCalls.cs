namespace Overwrite_ReleasedLease.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
            lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
        }
    }
}

namespace Overwrite_ReportedLease.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
        }
    }
}

namespace Number_AddedAndSubtracted.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            var bytes = lease.TotalBytes;
            trace.Add(bytes); // MT1009
            Sink.Use(lease.Count);
            trace.Subtract(bytes);
        }
    }
}

namespace Number_AddedAndNeverSubtracted.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            var bytes = lease.TotalBytes;
            trace.Add(bytes);
            Sink.Use(lease.Count);
        }
    }
}

namespace Record_LeaseInsideReleased.Correct
{
    record Work(Lease Lease, int Tries);

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var work = new Work(cache.Rent(), 0);
            trace.Report(work.Lease);
            work = work with { Tries = 1 };
            work.Lease.Dispose();
        }
    }
}

namespace Record_LeaseReplacedBeforeRelease.Faulty
{
    record Work(Lease Lease, int Tries);

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var work = new Work(cache.Rent(), 0); // MT2001
            trace.Report(work.Lease);
            work = work with { Lease = cache.Rent() };
            trace.Report(work.Lease);
            work.Lease.Dispose();
        }
    }
}

namespace CorrelatedAcquisitionAndRelease.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool warm)
        {
            Lease? lease = null;
            if (warm)
            {
                lease = cache.Rent();
                trace.Report(lease);
            }
            Sink.Use(warm);
            if (warm)
                lease!.Dispose();
        }
    }
}

namespace ReleaseUnderAnotherCondition.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool warm, bool done)
        {
            Lease? lease = null;
            if (warm)
            {
                lease = cache.Rent(); // MT2001
                trace.Report(lease);
            }
            Sink.Use(warm);
            if (done)
                lease?.Dispose();
        }
    }
}

namespace Pool_ReturnedByAAnnotatedParameter.Correct
{
    class Buffer
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Length => 0;
    }

    class Pool
    {
        [TracksMemory]
        public Buffer Rent() => new();

        public void Return([ReleasesMemory] Buffer buffer) { }
    }

    class C
    {
        public void M(Pool pool, Account account)
        {
            var buffer = pool.Rent();
            account.Report(buffer);
            Sink.Use(buffer.Length);
            pool.Return(buffer);
        }
    }

    class Account
    {
        public void Report([ReportsMemory] Buffer buffer) { }
    }
}

namespace Pool_NotReturned.Faulty
{
    class Buffer
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Length => 0;
    }

    class Pool
    {
        [TracksMemory]
        public Buffer Rent() => new();

        public void Return([ReleasesMemory] Buffer buffer) { }
    }

    class C
    {
        public void M(Pool pool, Account account)
        {
            var buffer = pool.Rent(); // MT2001
            account.Report(buffer);
            Sink.Use(buffer.Length);
        }
    }

    class Account
    {
        public void Report([ReportsMemory] Buffer buffer) { }
    }
}

namespace DisposeBeforeEachReturn.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (Sink.Flag())
            {
                lease.Dispose();
                return 0;
            }
            var count = lease.Count;
            lease.Dispose();
            return count;
        }
    }
}

namespace ReturnBeforeDispose.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            if (Sink.Flag())
                return 0;
            var count = lease.Count;
            lease.Dispose();
            return count;
        }
    }
}

namespace PatternWithDispose.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.RentOrNull() is { } lease)
            {
                trace.Report(lease);
                Sink.Use(lease.Count);
                lease.Dispose();
            }
        }
    }
}

namespace PatternWithoutDispose.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.RentOrNull() is { } lease) // MT2001
            {
                trace.Report(lease);
                Sink.Use(lease.Count);
            }
        }
    }
}

namespace Property_AutoOwnedPrivateSet.Correct
{
    class Player2(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Lease? Frame { get; set; }

        public void Next()
        {
            Free();
            Frame = cache.Rent();
        }

        void Free()
        {
            if (Frame is not { } f)
                return;
            trace.Report(f);
            f.Dispose();
            Frame = null;
        }

        public void Dispose() => Free();
    }
}

namespace Property_AutoOwnedReportedNotFreed.Faulty
{
    class Player2(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Lease? Frame { get; set; }

        public void Next()
        {
            Free();
            Frame = cache.Rent();
        }

        void Free()
        {
            if (Frame is not { } f)
                return;
            trace.Report(f);
            Frame = null; // MT2001
        }

        public void Dispose() => Free();
    }
}

namespace Conditional_BothReleasedInTheEnd.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool first)
        {
            var a = cache.Rent();
            var b = cache.Rent();
            trace.Report(a);
            trace.Report(b);
            (first ? a : b).Dispose();
            (first ? b : a).Dispose();
        }
    }
}

namespace Conditional_OnlyOneOfTwoReleased.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool first)
        {
            var a = cache.Rent(); // MT2001
            var b = cache.Rent(); // MT2001
            trace.Report(a);
            trace.Report(b);
            (first ? a : b).Dispose();
        }
    }
}

namespace Transfer_ReportedToOwnerOfReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            sink.OwnReported(lease);
        }
    }
}

namespace Transfer_ReportedToBorrower.Faulty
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

namespace Lock_ReleasedInside.Correct
{
    class C
    {
        private readonly object _gate = new();

        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            lock (_gate)
            {
                lease.Dispose();
            }
        }
    }
}

namespace Lock_ReturnInsideBeforeRelease.Faulty
{
    class C
    {
        private readonly object _gate = new();

        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            lock (_gate)
            {
                if (Sink.Flag())
                    return;
                lease.Dispose();
            }
        }
    }
}

namespace Parameter_ReleasedByAnnotatedParameter.Correct
{
    class Block
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    class Pool
    {
        [TracksMemory]
        public Block Rent() => null!;

        public void Charge([ReportsMemory] Block block) { }

        public void Return([ReleasesMemory] Block block) { }
    }

    class C
    {
        public void M(Pool pool)
        {
            var block = pool.Rent();
            pool.Charge(block);
            pool.Return(block);
        }
    }
}

namespace Parameter_OtherBlockReleased.Faulty
{
    class Block
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    class Pool
    {
        [TracksMemory]
        public Block Rent() => null!;

        public void Charge([ReportsMemory] Block block) { }

        public void Return([ReleasesMemory] Block block) { }
    }

    class C
    {
        public void M(Pool pool)
        {
            var first = pool.Rent(); // MT2001
            var second = pool.Rent();
            pool.Charge(first);
            pool.Charge(second);
            first = second;
            pool.Return(first);
        }
    }
}

namespace LeaseListForEach.Correct
{
    class C(Cache cache, Trace trace, Sink sink, long[] ids)
    {
        public void Run(bool f)
        {
            var ls = ids.Select(i => cache.Rent()).ToList();
            ls.ForEach(trace.Report);
            ls.ForEach(l => l.Dispose());
        }
    }
}

namespace LeaseListForEach.Faulty
{
    class C(Cache cache, Trace trace, Sink sink, long[] ids)
    {
        public void Run(bool f)
        {
            var ls = ids.Select(i => cache.Rent()).ToList(); // MT2001
            ls.ForEach(trace.Report);
            ls.Clear();
        }
    }
}

namespace Rls_LoopRenew.Correct
{
    class C
    {
        void M(Cache cache, Trace trace, int n)
        {
            Lease? cur = null;
            for (var i = 0; i < n; i++)
            {
                cur?.Dispose();
                cur = cache.Rent();
                trace.Report(cur);
            }
            cur?.Dispose();
        }
    }
}

namespace Rls_LoopRenew_Last.Faulty
{
    class C
    {
        void M(Cache cache, Trace trace, int n)
        {
            Lease? cur = null;
            for (var i = 0; i < n; i++)
            {
                cur?.Dispose();
                cur = cache.Rent(); // MT2001
                trace.Report(cur);
            }
        }
    }
}

namespace ReassignedInRetryLoop.Correct
{
    class Fetch(Cache cache, Trace trace)
    {
        public int Run()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            for (var i = 0; i < 3 && lease.IsEmpty; i++)
            {
                lease.Dispose();
                lease = cache.Rent();
                trace.Report(lease);
            }
            var n = lease.Count;
            lease.Dispose();
            return n;
        }
    }
}

namespace ReassignedInRetryLoop.Faulty
{
    class Fetch(Cache cache, Trace trace)
    {
        public int Run()
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            for (var i = 0; i < 3 && lease.IsEmpty; i++)
            {
                lease = cache.Rent(); // MT2001
                trace.Report(lease);
            }
            var n = lease.Count;
            lease.Dispose();
            return n;
        }
    }
}

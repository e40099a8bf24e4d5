namespace Owned_ParameterReportedOnEveryBranch.Correct
{
    class C
    {
        public void Take([OwnsMemory] Batch batch, Trace trace, Sink sink)
        {
            if (batch.Count > 10)
                sink.Own(batch);
            else
                trace.Report(batch);
        }
    }
}

namespace Owned_ParameterReportedOnOneBranch.Faulty
{
    class C
    {
        public void Take([OwnsMemory] Batch batch, Trace trace, Sink sink) // MT1002
        {
            if (batch.Count > 10)
                sink.Look(batch);
            else
                trace.Report(batch);
        }
    }
}

namespace Transfer_OwnedReportedParameterDisposed.Correct
{
    class C
    {
        public void M([OwnsMemory(MemoryPortion.None)] Lease lease)
        {
            Sink.Use(lease.Count);
            lease.Dispose();
        }
    }
}

namespace Transfer_OwnedReportedParameterDropped.Faulty
{
    class C
    {
        public void M([OwnsMemory(MemoryPortion.None)] Lease lease) // MT2001
        {
            Sink.Use(lease.Count);
        }
    }
}

namespace Transfer_OwnedParameterReportedAndDisposed.Correct
{
    class C
    {
        public void M([OwnsMemory] Lease lease, Trace trace)
        {
            trace.Report(lease);
            using (lease)
                Sink.Use(lease.Count);
        }
    }
}

namespace Transfer_OwnedParameterReportedNotDisposed.Faulty
{
    class C
    {
        public void M([OwnsMemory] Lease lease, Trace trace) // MT2001
        {
            trace.Report(lease);
            Sink.Use(lease.Count);
        }
    }
}

namespace Own_UnreportedLease.Correct
{
    class C
    {
        public void M(Cache cache, Sink sink)
        {
            var lease = cache.Rent();
            sink.Own(lease);
        }
    }
}

namespace Own_ReportedLease.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            sink.Own(lease); // MT1004
        }
    }
}

namespace Lambda_OwnedParameterReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var keep = ([OwnsMemory] Batch batch) => trace.Report(batch);
            Sink.Use(keep);
        }
    }
}

namespace Lambda_OwnedParameterIgnored.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var keep = ([OwnsMemory] Batch batch) => Sink.Use(batch.Count); // MT1001
            Sink.Use(keep);
        }
    }
}

namespace Own_OnOneBranchReportedOnOther.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool keep)
        {
            var batch = cache.Take();
            if (keep)
                sink.Own(batch);
            else
                trace.Report(batch);
        }
    }
}

namespace Own_OnOneBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Sink sink, bool keep)
        {
            var batch = cache.Take(); // MT1002
            if (keep)
                sink.Own(batch);
            else
                sink.Look(batch);
        }
    }
}

namespace Explicit_OwnedParameterByTheInterfaceReported.Correct
{
    interface IApply
    {
        void Send([OwnsMemory] Batch batch);
    }

    class Worker(Trace trace) : IApply
    {
        void IApply.Send(Batch batch) => trace.Report(batch);
    }
}

namespace Explicit_OwnedParameterByTheInterfaceForgotten.Faulty
{
    interface IApply
    {
        void Send([OwnsMemory] Batch batch);
    }

    class Worker(Trace trace) : IApply
    {
        void IApply.Send(Batch batch) => Sink.Use(trace); // MT1001
    }
}

namespace Owned_GenericParameterReported.Correct
{
    class C
    {
        public void Take<T>([OwnsMemory] T batch, Trace trace)
            where T : Batch
        {
            trace.Report(batch);
        }
    }
}

namespace Owned_GenericParameterIgnored.Faulty
{
    class C
    {
        public void Take<T>([OwnsMemory] T batch, Trace trace) // MT1001
            where T : Batch
        {
            Sink.Use(trace);
        }
    }
}

namespace TuplePatternCoversAllSides.Correct
{
    class Quorum
    {
        public void Decide(Cache cache, Trace trace, Sink sink, bool leader, bool synced)
        {
            var batch = cache.Take();
            switch (leader, synced)
            {
                case (true, true):
                    sink.Own(batch);
                    break;
                case (true, false):
                case (false, _):
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace TuplePatternMissesOneSide.Faulty
{
    class Quorum
    {
        public void Decide(Cache cache, Trace trace, Sink sink, bool leader, bool synced)
        {
            var batch = cache.Take(); // MT1002
            switch (leader, synced)
            {
                case (true, true):
                    sink.Own(batch);
                    break;
                case (false, _):
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace ModeByPatternsCoversAll.Correct
{
    class Router
    {
        public void Route(Cache cache, Trace trace, Sink sink, int mode)
        {
            Batch? held = mode is 1 or 2 or 5 ? cache.Take() : null;
            Sink.Use(mode);
            switch (mode)
            {
                case 1:
                    trace.Report(held!);
                    break;
                case 2:
                case 5:
                    sink.Own(held!);
                    break;
                default:
                    Sink.Use("nothing held");
                    break;
            }
        }
    }
}

namespace ModeByPatternsCoversAll.Faulty
{
    class Router
    {
        public void Route(Cache cache, Trace trace, Sink sink, int mode)
        {
            Batch? held = mode is 1 or 2 or 5 ? cache.Take() : null; // MT1002
            Sink.Use(mode);
            switch (mode)
            {
                case 1:
                    trace.Report(held!);
                    break;
                case 2:
                    sink.Own(held!);
                    break;
                default:
                    Sink.Use("nothing held");
                    break;
            }
        }
    }
}

namespace Request_RegisterForDispose.Correct
{
    public interface IRequest
    {
        void RegisterForDispose([OwnsMemory(MemoryPortion.None)] Lease lease);
        Stream Body { get; }
    }

    public class Endpoint(Cache cache, Trace trace)
    {
        public int Handle(IRequest request)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            request.RegisterForDispose(lease);
            return lease.Count;
        }
    }
}

namespace Request_RegisterForDisposeAndUsing.Faulty
{
    public interface IRequest
    {
        void RegisterForDispose([OwnsMemory(MemoryPortion.None)] Lease lease);
        Stream Body { get; }
    }

    public class Endpoint(Cache cache, Trace trace)
    {
        public int Handle(IRequest request)
        {
            using var lease = cache.Rent(); // MT2003
            trace.Report(lease);
            request.RegisterForDispose(lease);
            return lease.Count;
        }
    }
}

namespace ObjectPoolReturn_IsOwnership.Correct
{
    interface IPool
    {
        [TracksMemory]
        Batch Get();
        void Return([OwnsMemory] Batch batch);
    }

    class C
    {
        public int M(IPool pool)
        {
            var batch = pool.Get();
            var count = batch.Count;
            pool.Return(batch);
            return count;
        }
    }
}

namespace ObjectPoolReturn_SkippedWhenLarge.Faulty
{
    interface IPool
    {
        [TracksMemory]
        Batch Get();
        void Return([OwnsMemory] Batch batch);
    }

    class C
    {
        public int M(IPool pool)
        {
            var batch = pool.Get(); // MT1002
            var count = batch.Count;
            if (count < 1000)
                pool.Return(batch);
            return count;
        }
    }
}

namespace OwnsReportedLease_Released.Correct
{
    public class Responder(Stream output)
    {
        public void Send([OwnsMemory(MemoryPortion.None)] Lease body)
        {
            using (body)
            {
                output.Write(BitConverter.GetBytes(body.Count));
                if (body.IsEmpty)
                    return;
                output.Flush();
            }
        }
    }
}

namespace OwnsReportedLease_NeverReleased.Faulty
{
    public class Responder(Stream output)
    {
        public void Send([OwnsMemory(MemoryPortion.None)] Lease body) // MT2001
        {
            output.Write(BitConverter.GetBytes(body.Count));
            if (body.IsEmpty)
                return;
            output.Flush();
        }
    }
}

namespace EnumSwitch.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, DayOfWeek day)
        {
            var batch = cache.Take();
            var weekend = day is DayOfWeek.Saturday or DayOfWeek.Sunday;
            if (weekend)
                sink.Own(batch);
            Sink.Use(day);
            if (day is not (DayOfWeek.Saturday or DayOfWeek.Sunday))
                trace.Report(batch);
        }
    }
}

namespace EnumSwitch_OneDayMissing.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, DayOfWeek day)
        {
            var batch = cache.Take(); // MT1002
            var weekend = day is DayOfWeek.Saturday;
            if (weekend)
                sink.Own(batch);
            Sink.Use(day);
            if (day is not (DayOfWeek.Saturday or DayOfWeek.Sunday))
                trace.Report(batch);
        }
    }
}

namespace LeaseReportedInBothAndOwned.Correct
{
    class C
    {
        public void M(Cache cache, Trace t, Sink s, bool later)
        {
            var l = cache.Rent();
            if (later)
            {
                s.Own(l);
                return;
            }
            t.Report(l);
            l.Dispose();
        }
    }
}

namespace LeaseReportedInBothAndOwned.Faulty
{
    class C
    {
        public void M(Cache cache, Trace t, Sink s, bool later)
        {
            var l = cache.Rent(); // MT2001
            if (later)
            {
                s.Own(l);
                return;
            }
            t.Report(l);
        }
    }
}

namespace OwnedParameterGoesToTheChannelOfTheCaller.Undecided
{
    public static class Dispatch
    {
        public static void Send(ChannelWriter<CachedEntries> jobs, [OwnsMemory(MemoryPortion.None)] CachedEntries job) // MT5001
        {
            if (!jobs.TryWrite(job))
                job.Dispose();
        }
    }
}

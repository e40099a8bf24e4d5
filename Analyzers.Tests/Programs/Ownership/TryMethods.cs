namespace ShortCircuit_TryReportRunsOnlyWhenTested.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool fast)
        {
            var batch = cache.Take();
            if (fast && trace.TryReport(batch))
                return;
            trace.Report(batch);
        }
    }
}

namespace NonShortCircuit_TryReportAlwaysRuns.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool fast)
        {
            var batch = cache.Take();
            if (fast & trace.TryReport(batch))
                return;
            trace.Report(batch); // MT1004
        }
    }
}

namespace WhileTryTake_AllReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            while (cache.TryTake(out var batch))
            {
                if (batch.FirstIndex > 7)
                    Console.WriteLine(batch.FirstIndex);
                trace.Report(batch);
            }
        }
    }
}

namespace WhileTryTake_OnlySomeReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            while (cache.TryTake(out var batch)) // MT1002
            {
                if (batch.FirstIndex > 7)
                    trace.Report(batch);
            }
        }
    }
}

namespace When_SwitchOnTheResult.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            switch (sink.TryOwn(batch))
            {
                case true:
                    break;
                case false:
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace When_SwitchOnTheResultWrongWayRound.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take(); // MT1002
            switch (sink.TryOwn(batch))
            {
                case true:
                    trace.Report(batch); // MT1004
                    break;
                case false:
                    break;
            }
        }
    }
}

namespace Attempts_ReturnOnceReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            for (var attempt = 0; attempt < 3; attempt++)
            {
                if (trace.TryReport(batch))
                    return;
            }

            trace.Report(batch);
        }
    }
}

namespace Attempts_BreakThenReportAgain.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            for (var attempt = 0; attempt < 3; attempt++)
            {
                if (trace.TryReport(batch))
                    break;
            }

            trace.Report(batch); // MT1004
        }
    }
}

namespace When_OutCopyOnFalse.Correct
{
    class Source
    {
        public bool Missed([TracksMemory(When = false)] out Batch? batch)
        {
            batch = null;
            return true;
        }
    }

    class C
    {
        public void M(Source source, Trace trace)
        {
            if (source.Missed(out var batch))
                return;
            trace.Report(batch!);
        }
    }
}

namespace When_OutCopyOnFalseOnlyLookedAt.Faulty
{
    class Source
    {
        public bool Missed([TracksMemory(When = false)] out Batch? batch)
        {
            batch = null;
            return true;
        }
    }

    class C
    {
        public void M(Source source, Sink sink)
        {
            if (source.Missed(out var batch)) // MT1001
                return;
            sink.Look(batch!);
        }
    }
}

namespace When_FalseMeansTaken.Correct
{
    class Gate
    {
        public bool Rejects([OwnsMemory(When = false)] Batch batch) => true;
    }

    class C
    {
        public void M(Cache cache, Trace trace, Gate gate)
        {
            var batch = cache.Take();
            if (gate.Rejects(batch))
                trace.Report(batch);
        }
    }
}

namespace When_FalseMeansTakenTestedTheOtherWay.Faulty
{
    class Gate
    {
        public bool Rejects([OwnsMemory(When = false)] Batch batch) => true;
    }

    class C
    {
        public void M(Cache cache, Trace trace, Gate gate)
        {
            var batch = cache.Take(); // MT1002
            if (!gate.Rejects(batch))
                trace.Report(batch); // MT1004
        }
    }
}

namespace TryAdd_FallbackWhenRefused.Correct
{
    class Budget
    {
        public bool TryAdd([ReportsMemory(When = true)] long bytes) => false;
    }

    class C
    {
        public void M(Cache cache, Budget budget, Trace trace)
        {
            var batch = cache.Take();
            if (!budget.TryAdd(batch.TotalBytes))
                trace.Add(batch.TotalBytes); // MT1009
        }
    }
}

namespace TryAdd_ResultIgnored.Faulty
{
    class Budget
    {
        public bool TryAdd([ReportsMemory(When = true)] long bytes) => false;
    }

    class C
    {
        public void M(Cache cache, Budget budget)
        {
            var batch = cache.Take(); // MT1002
            budget.TryAdd(batch.TotalBytes);
            Sink.Use(batch);
        }
    }
}

namespace EitherQueue_SecondOnlyIfRefused.Correct
{
    class Balancer(Cache cache, Sink fast, Sink slow, Trace trace)
    {
        public void Route()
        {
            var batch = cache.Take();
            var routed = fast.TryOwn(batch) || slow.TryOwn(batch);
            if (!routed)
                trace.Report(batch);
        }
    }
}

namespace EitherQueue_BothMayTake.Faulty
{
    class Balancer(Cache cache, Sink fast, Sink slow, Trace trace)
    {
        public void Route()
        {
            var batch = cache.Take();
            var routed = fast.TryOwn(batch) | slow.TryOwn(batch); // MT1004
            if (!routed)
                trace.Report(batch);
        }
    }
}

namespace TryTake_FirstConditionDecides.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool applied)
        {
            if (applied && cache.TryTake(out var batch))
                trace.Report(batch);
        }
    }
}

namespace TryTake_SecondConditionDecides.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool applied)
        {
            if (cache.TryTake(out var batch) && applied) // MT1002
                trace.Report(batch);
        }
    }
}

namespace Spin_UntilReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            while (!trace.TryReport(batch))
                Thread.Yield();
        }
    }
}

namespace Spin_GivesUp.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int attempts)
        {
            var batch = cache.Take(); // MT1002
            while (attempts-- > 0 && !trace.TryReport(batch))
                Thread.Yield();
        }
    }
}

namespace ShortCircuitOnEmpty.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            if (cache.TryTake(out var batch) && batch.Count > 0)
            {
                trace.Report(batch);
                return batch.Count;
            }
            return 0;
        }
    }
}

namespace ShortCircuitOnFew.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            if (cache.TryTake(out var batch) && batch.Count > 1) // MT1002
            {
                trace.Report(batch);
                return batch.Count;
            }
            return 0;
        }
    }
}

namespace When_OwnerReportsWhereItReturnsTrue.Correct
{
    class Gate(Trace trace)
    {
        public bool TryKeep([OwnsMemory(When = true)] Batch batch)
        {
            if (batch.Count > 10)
                return false;
            trace.Report(batch);
            return true;
        }
    }
}

namespace When_OwnerForgetsWhereItReturnsTrue.Faulty
{
    class Gate(Trace trace)
    {
        public bool TryKeep([OwnsMemory(When = true)] Batch batch) // MT1001
        {
            if (batch.Count > 10)
                return false;
            Sink.Use(trace);
            return true;
        }
    }
}

namespace Annotated_ReturnsOnSuccess.Correct
{
    class Gateway(Cache cache, Trace trace)
    {
        public bool TryRead(long index, [TracksMemory, NotNullWhen(true)] out Batch? batch)
        {
            if (!cache.TryTake(out batch))
                return false;
            if (batch.FirstIndex == index)
                return true;
            trace.Report(batch);
            batch = null;
            return false;
        }
    }
}

namespace Annotated_ReturnsNothingAndLosesIt.Faulty
{
    class Gateway(Cache cache, Trace trace)
    {
        public bool TryRead(long index, [TracksMemory, NotNullWhen(true)] out Batch? batch)
        {
            if (!cache.TryTake(out batch)) // MT1002
                return false;
            if (batch.FirstIndex == index)
                return true;
            batch = null;
            return false;
        }
    }
}

namespace NegatedOrGuard.Correct
{
    public sealed class Guarded(Cache cache, Trace trace)
    {
        public long Next(bool leader, long floor)
        {
            if (!leader || !cache.TryTake(out var batch))
                return floor;
            trace.Report(batch);
            return Math.Max(batch.FirstIndex, floor);
        }
    }
}

namespace NegatedOrGuard.Faulty
{
    public sealed class Guarded(Cache cache, Trace trace)
    {
        public long Next(bool leader, long floor)
        {
            if (!leader || !cache.TryTake(out var batch) || batch.FirstIndex < floor) // MT1002
                return floor;
            trace.Report(batch);
            return Math.Max(batch.FirstIndex, floor);
        }
    }
}

namespace TryResultStoredAndTestedLater.Correct
{
    class Reader
    {
        public long Next(Cache cache, Trace trace, long position)
        {
            var found = cache.TryTake(out var batch);
            var next = position;
            if (position < 0)
                next = 0;
            if (!found)
                return next;
            trace.Report(batch!);
            return next + batch!.Count;
        }
    }
}

namespace TryResultStoredAndAnotherConditionAdded.Faulty
{
    class Reader
    {
        public long Next(Cache cache, Trace trace, long position)
        {
            var found = cache.TryTake(out var batch); // MT1002
            var next = position;
            if (position < 0)
                next = 0;
            if (!found || next == 0)
                return next;
            trace.Report(batch!);
            return next + batch!.Count;
        }
    }
}

namespace OwnerIsReadAndThenRefused.Faulty
{
    public sealed class Job([OwnsMemory(MemoryPortion.None)] CachedEntries mail) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly CachedEntries _mail = mail;
        public ReadOnlyMemory<byte> Record => _mail[0].Data;

        public void Dispose() => _mail.Dispose();
    }

    public interface IBoard
    {
        bool TryLease([OwnsMemory(MemoryPortion.None, When = true)] Job job);
    }

    public sealed class Delivery(IBoard board)
    {
        public void Attempt([OwnsMemory(MemoryPortion.None)] Job job) // MT2001
        {
            if (job.Record.Length == 1)
                job.Dispose();
            else
                board.TryLease(job);
        }
    }
}

namespace OwnerIsReadAndThenRefused.Correct
{
    public sealed class Job([OwnsMemory(MemoryPortion.None)] CachedEntries mail) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly CachedEntries _mail = mail;
        public ReadOnlyMemory<byte> Record => _mail[0].Data;

        public void Dispose() => _mail.Dispose();
    }

    public interface IBoard
    {
        bool TryLease([OwnsMemory(MemoryPortion.None, When = true)] Job job);
    }

    public sealed class Delivery(IBoard board)
    {
        public void Attempt([OwnsMemory(MemoryPortion.None)] Job job)
        {
            if (job.Record.Length == 1)
                job.Dispose();
            else if (!board.TryLease(job))
                job.Dispose();
        }
    }
}

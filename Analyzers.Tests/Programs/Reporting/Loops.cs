namespace Accumulator_FlushedInTheLoopWithReset.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            long bytes = 0;
            while (Sink.Flag())
            {
                var batch = cache.Take();
                bytes += batch.TotalBytes;
                trace.Add(bytes); // MT1009
                bytes = 0;
            }
        }
    }
}

namespace Accumulator_FlushedInTheLoopWithoutReset.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            long bytes = 0;
            while (Sink.Flag())
            {
                var batch = cache.Take();
                bytes += batch.TotalBytes;
                trace.Add(bytes); // MT1004
            }
        }
    }
}

namespace ForEver_BreakAfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            for (; ; )
            {
                var batch = cache.Take();
                trace.Report(batch);
                if (stop.IsCancellationRequested)
                    break;
            }
        }
    }
}

namespace ForEver_BreakBeforeReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            for (; ; )
            {
                var batch = cache.Take(); // MT1002
                if (stop.IsCancellationRequested)
                    break;
                trace.Report(batch);
            }
        }
    }
}

namespace Overwrite_InLoopEachReportedBeforeNext.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            Batch? last = null;
            for (var i = 0; i < rounds; i++)
            {
                if (last is not null)
                {
                    trace.Report(last);
                }

                last = cache.Take(i, i + 1);
            }

            if (last is not null)
            {
                trace.Report(last);
            }
        }
    }
}

namespace Overwrite_InLoopByNextBatch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            Batch? last = null;
            for (var i = 0; i < rounds; i++)
            {
                last = cache.Take(i, i + 1); // MT1002
            }

            if (last is not null)
            {
                trace.Report(last);
            }
        }
    }
}

namespace Shared_SumOfAllEntriesOnlyLogged.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            Sink.Use(bytes);
        }
    }
}

namespace Shared_SumOfAllEntriesOnTopOfWholeReport.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            trace.Add(bytes); // MT1004
        }
    }
}

namespace AssignmentInCondition_ReportedInBody.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch;
            while ((batch = cache.TakeOrNull()) != null)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace AssignmentInCondition_OnlyUsedInBody.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch;
            while ((batch = cache.TakeOrNull()) != null) // MT1001
            {
                Sink.Use(batch);
            }
        }
    }
}

namespace Pending_LastFlushed.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? pending = null;
            while (Sink.Flag())
            {
                if (pending is null)
                {
                    pending = cache.Take();
                }
                else
                {
                    trace.Report(pending);
                    pending = null;
                }
            }

            if (pending is not null)
                trace.Report(pending);
        }
    }
}

namespace Pending_LastNotFlushed.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? pending = null;
            while (Sink.Flag())
            {
                if (pending is null)
                {
                    pending = cache.Take(); // MT1002
                }
                else
                {
                    trace.Report(pending);
                    pending = null;
                }
            }
        }
    }
}

namespace Accumulator_BreakBeforeTheFlush.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            long bytes = 0;
            for (int i = 0; i < 10; i++)
            {
                var batch = cache.Take(i, i + 1);
                bytes += batch.TotalBytes;
                if (stop.IsCancellationRequested)
                    break;
            }
            trace.Add(bytes); // MT1009
        }
    }
}

namespace Accumulator_ReturnBeforeTheFlush.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            long bytes = 0;
            for (int i = 0; i < 10; i++)
            {
                var batch = cache.Take(i, i + 1); // MT1002
                bytes += batch.TotalBytes;
                if (stop.IsCancellationRequested)
                    return;
            }
            trace.Add(bytes);
        }
    }
}

namespace PreviousReportedBeforeReplaced.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, long[] starts)
        {
            Batch? last = null;
            foreach (var start in starts)
            {
                if (last != null)
                    trace.Report(last);
                last = cache.Take(start, start + 10);
            }

            if (last != null)
                trace.Report(last);
        }
    }
}

namespace OnlyLastReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, long[] starts)
        {
            Batch? last = null;
            foreach (var start in starts)
                last = cache.Take(start, start + 10); // MT1002
            if (last != null)
                trace.Report(last);
        }
    }
}

namespace Foreach_ReportAfterIt.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, string[] appliers)
        {
            var batch = cache.Take();
            foreach (var applier in appliers)
            {
                Console.WriteLine(applier);
                break;
            }

            trace.Report(batch);
        }
    }
}

namespace Foreach_MayRunZeroTimes.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, string[] appliers)
        {
            var batch = cache.Take(); // MT1002
            foreach (var applier in appliers)
            {
                Console.WriteLine(applier);
                trace.Report(batch);
                break;
            }
        }
    }
}

namespace NeverReturns_ReportedBefore.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            while (true)
            {
                Thread.Sleep(100);
                Console.WriteLine(batch.Count);
            }
        }
    }
}

namespace NeverReturns_HoldingTheCopy.Faulty
{
    class C
    {
        public void M(Cache cache)
        {
            var batch = cache.Take(); // MT5001
            while (true)
            {
                Thread.Sleep(100);
                Console.WriteLine(batch.Count);
            }
        }
    }
}

namespace DoWhile_EachIterationReports.Correct
{
    public sealed class Rounds(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch batch;
            do
            {
                batch = cache.Take();
                trace.Report(batch);
            } while (--n > 0);
        }
    }
}

namespace DoWhile_LastIterationReports.Faulty
{
    public sealed class Rounds(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch batch;
            do
            {
                batch = cache.Take(); // MT1002
            } while (--n > 0);
            trace.Report(batch);
        }
    }
}

namespace SpanLiteral_OfTwo.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            ReadOnlySpan<Batch> both = [cache.Take(0, 1), cache.Take(1, 2)];
            for (var i = 0; i < both.Length; i++)
                trace.Report(both[i]);
        }
    }
}

namespace SpanLiteral_StartsAtOne.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            ReadOnlySpan<Batch> both = [cache.Take(0, 1), cache.Take(1, 2)]; // MT1001
            for (var i = 1; i < both.Length; i++)
                trace.Report(both[i]);
        }
    }
}

namespace DoneFlag_FalseAtStart.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var done = false;
            while (!done)
            {
                trace.Report(batch);
                done = true;
            }
        }
    }
}

namespace DoneFlag_UnknownAtStart.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool done)
        {
            var batch = cache.Take(); // MT1002
            while (!done)
            {
                trace.Report(batch);
                done = true;
            }
        }
    }
}

namespace For_EndsByEmptyCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            for (var batch = cache.Take(); batch.Count > 0; batch = cache.Take())
                trace.Report(batch);
        }
    }
}

namespace For_EndsByIndex_LastCopyLost.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, long end)
        {
            for (var batch = cache.Take(); batch.FirstIndex < end; batch = cache.Take()) // MT1002, MT1002
                trace.Report(batch);
        }
    }
}

namespace Query_SelectReportsEach.Correct
{
    class C
    {
        public void M(Cache[] caches, Trace trace)
        {
            foreach (var batch in from cache in caches where cache.FirstIndex > 0 select cache.Take())
                trace.Report(batch);
        }
    }
}

namespace Query_WhereOnCopies.Faulty
{
    class C
    {
        public void M(Cache[] caches, Trace trace)
        {
            foreach (var batch in from cache in caches let copy = cache.Take() where copy.FirstIndex > 0 select copy) // MT1002
                trace.Report(batch);
        }
    }
}

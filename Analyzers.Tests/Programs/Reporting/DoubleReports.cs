namespace Portions_PartByMethodPartByNumber.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.ReportDangling(batch);
            trace.Add(batch.NonDanglingBytes);
        }
    }
}

namespace Portions_SamePartByMethodAndByNumber.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.ReportDangling(batch);
            trace.ReportNonDangling(batch);
            trace.Add(batch.NonDanglingBytes); // MT1004
        }
    }
}

namespace Alias_ChainedAssignment.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch first,
                second;
            first = second = cache.Take();
            trace.Report(first);
            Sink.Use(second);
        }
    }
}

namespace Alias_ChainedAssignmentBothReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch first,
                second;
            first = second = cache.Take();
            trace.Report(first);
            trace.Report(second); // MT1004
        }
    }
}

namespace NotYetReported_Reported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.Rent();
            trace.Report(lease);
        }
    }
}

namespace AlreadyReported_ReportedAgain.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.RentReported();
            trace.Report(lease); // MT1004
        }
    }
}

namespace Array_KnownIndexes.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = new[] { cache.Take(0, 4), cache.Take(4, 8) };
            trace.Report(batches[1]);
            trace.Report(batches[0]);
        }
    }
}

namespace Array_KnownIndexReportedTwice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = new[] { cache.Take(0, 4), cache.Take(4, 8) }; // MT1001
            trace.Report(batches[1]);
            trace.Report(batches[1]); // MT1004
        }
    }
}

namespace Swap_ByTupleBothReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var left = cache.Take();
            var right = cache.Take();
            trace.Report(left);
            (left, right) = (right, left);
            trace.Report(left);
        }
    }
}

namespace Swap_ByTupleOneReportedTwice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var left = cache.Take();
            var right = cache.Take(); // MT1001
            trace.Report(left);
            (left, right) = (right, left);
            trace.Report(right); // MT1004
        }
    }
}

namespace ReportedFlag_SetBesideReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var reported = false;
            if (Sink.Flag())
            {
                trace.Report(batch);
                reported = true;
            }

            if (!reported)
                trace.Report(batch);
        }
    }
}

namespace ReportedFlag_NotSetBesideReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var reported = false;
            if (Sink.Flag())
                trace.Report(batch);
            if (!reported)
                trace.Report(batch); // MT1004
        }
    }
}

namespace Twice_LocalAddedToOneOfTwoTraces.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Trace parent, bool local)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            (local ? trace : parent).Add(bytes); // MT1009
        }
    }
}

namespace Twice_SameLocalAddedAgain.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Trace parent)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            trace.Add(bytes);
            parent.Add(bytes); // MT1004
        }
    }
}

namespace Rotate_ThreeBatchesByTuple.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch a = cache.Take(0, 1),
                b = cache.Take(1, 2),
                c = cache.Take(2, 3);
            trace.Report(a);
            (a, b, c) = (b, c, a);
            trace.Report(a);
            trace.Report(b);
        }
    }
}

namespace Rotate_ThreeBatchesWrongOneReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch a = cache.Take(0, 1),
                b = cache.Take(1, 2), // MT1001
                c = cache.Take(2, 3);
            trace.Report(a);
            (a, b, c) = (b, c, a);
            trace.Report(b);
            trace.Report(c); // MT1004
        }
    }
}

namespace Delegate_ReportingParameterOnWhenTrue.Correct
{
    delegate bool Reporter([ReportsMemory(When = true)] Batch batch);

    class C
    {
        public void M(Cache cache, Trace trace, Reporter report)
        {
            var batch = cache.Take();
            if (!report(batch))
                trace.Report(batch);
        }
    }
}

namespace Delegate_ReportingParameterThenReported.Faulty
{
    delegate void Reporter([ReportsMemory] Batch batch);

    class C
    {
        public void M(Cache cache, Trace trace, Reporter report)
        {
            var batch = cache.Take();
            report(batch);
            trace.Report(batch); // MT1004
        }
    }
}

namespace CounterInsteadOfFlag.Correct
{
    public sealed class Once(Cache cache, Trace trace)
    {
        public void Run(bool early)
        {
            var batch = cache.Take();
            var reports = 0;
            if (early)
            {
                trace.Report(batch);
                reports++;
            }
            Console.WriteLine(batch.Count);
            if (reports == 0)
                trace.Report(batch);
        }
    }
}

namespace CounterInsteadOfFlag.Faulty
{
    public sealed class Once(Cache cache, Trace trace)
    {
        public void Run(bool early)
        {
            var batch = cache.Take();
            var reports = 0;
            if (early)
            {
                trace.Report(batch);
            }
            Console.WriteLine(batch.Count);
            if (reports == 0)
                trace.Report(batch); // MT1004
        }
    }
}

namespace OnceFlag_InsideLambda.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(bool eager)
        {
            var batch = cache.Take();
            var done = false;
            void Finish()
            {
                if (done)
                    return;
                done = true;
                trace.Report(batch);
            }
            if (eager)
                Finish();
            Console.WriteLine(batch.Count);
            Finish();
        }
    }
}

namespace OnceFlag_ForgottenInsideLambda.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M(bool eager)
        {
            var batch = cache.Take();
            var done = false;
            void Finish()
            {
                if (done)
                    return;
                trace.Report(batch); // MT1004
            }
            if (eager)
                Finish();
            Console.WriteLine(batch.Count);
            Finish();
        }
    }
}

namespace SwapNewestFirst_EachOnce.Correct
{
    public sealed class Merger
    {
        public void Merge(Cache cache, Trace trace)
        {
            var newer = cache.Take(0, 10);
            var older = cache.Take(10, 20);
            trace.Report(newer);
            if (older.FirstIndex > newer.FirstIndex)
                Console.WriteLine("swapped");
            (newer, older) = (older, newer);
            trace.Report(newer);
        }
    }
}

namespace SwapNewestFirst_SameOneTwice.Faulty
{
    public sealed class Merger
    {
        public void Merge(Cache cache, Trace trace)
        {
            var newer = cache.Take(0, 10);
            var older = cache.Take(10, 20); // MT1001
            trace.Report(newer);
            if (older.FirstIndex > newer.FirstIndex)
                Console.WriteLine("swapped");
            (newer, older) = (older, newer);
            trace.Report(older); // MT1004
        }
    }
}

namespace LazyValue_ReportedOnce.Correct
{
    public class LazyReader
    {
        public long Read(Cache cache, Trace trace)
        {
            var lazy = new Lazy<Batch>(() => cache.Take());
            trace.Report(lazy.Value);
            return lazy.Value.Count;
        }
    }
}

namespace LazyValue_ReportedTwice.Faulty
{
    public class LazyReader
    {
        public long Read(Cache cache, Trace trace)
        {
            var lazy = new Lazy<Batch>(() => cache.Take());
            trace.Report(lazy.Value);
            trace.Report(lazy.Value); // MT1004
            return lazy.Value.Count;
        }
    }
}

namespace AliasOfTupleType_BothHalves.Correct
{
    using Halves = (Vocabulary.Batch Low, Vocabulary.Batch High);

    class C
    {
        public void M(Cache cache, Trace trace, long at)
        {
            Halves halves = Split(cache, at);
            trace.Report(halves.Low);
            trace.Report(halves.High);
        }

        private static Halves Split(Cache cache, long at) => (cache.Take(0, at), cache.Take(at, long.MaxValue));
    }
}

namespace AliasOfTupleType_LowTwice.Faulty
{
    using Halves = (Vocabulary.Batch Low, Vocabulary.Batch High);

    class C
    {
        public void M(Cache cache, Trace trace, long at)
        {
            Halves halves = Split(cache, at); // MT1002
            trace.Report(halves.Low);
            trace.Report(halves.Low); // MT1004
        }

        private static Halves Split(Cache cache, long at) => (cache.Take(0, at), cache.Take(at, long.MaxValue));
    }
}

namespace Conditional_OtherSideReportedByOppositeChoice.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool flag)
        {
            var a = cache.Take(0, 1);
            var b = cache.Take(1, 2);
            trace.Report(flag ? a : b);
            trace.Report(flag ? b : a);
        }
    }
}

namespace Conditional_OneSideReportedAgain.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool flag)
        {
            var a = cache.Take(0, 1); // MT1002
            var b = cache.Take(1, 2);
            trace.Report(flag ? a : b);
            trace.Report(b); // MT1004
        }
    }
}

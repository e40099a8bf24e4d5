namespace StoredTest_SourceUnchanged.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var copies = mode == 2;
            Batch? batch = null;
            if (copies)
                batch = cache.Take();
            if (mode == 2)
                trace.Report(batch!);
        }
    }
}

namespace StoredTest_SourceChanged.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var copies = mode == 2;
            Batch? batch = null;
            if (copies)
                batch = cache.Take(); // MT1002
            mode = Console.Read();
            if (mode == 2)
                trace.Report(batch!);
        }
    }
}

namespace Conjunction_SplitOverNestedIfs.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool leader, bool stable)
        {
            Batch? batch = null;
            if (leader && stable)
                batch = cache.Take();
            if (stable)
            {
                if (leader)
                    trace.Report(batch!);
            }
        }
    }
}

namespace Conjunction_ReportNeedsMore.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool leader, bool stable)
        {
            Batch? batch = null;
            if (leader)
                batch = cache.Take(); // MT1002
            if (leader && stable)
                trace.Report(batch!);
        }
    }
}

namespace Negation_TestedTheRightWayRound.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            var skip = !full;
            Batch? batch = null;
            if (full is true)
                batch = cache.Take();
            if (skip == false)
                trace.Report(batch!);
        }
    }
}

namespace Negation_TestedTheWrongWayRound.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            var skip = !full;
            Batch? batch = null;
            if (full)
                batch = cache.Take(); // MT1001
            if (skip)
                trace.Report(batch!);
        }
    }
}

namespace Comparison_WiderWhenReporting.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            Batch? batch = null;
            if (count > 10)
                batch = cache.Take(0, count);
            if (count > 5 && batch != null)
                trace.Report(batch);
        }
    }
}

namespace Comparison_NarrowerWhenReporting.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            Batch? batch = null;
            if (count > 5)
                batch = cache.Take(0, count); // MT1002
            if (count > 10)
                trace.Report(batch!);
        }
    }
}

namespace TakenFlag_SetWithAcquisition.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int depth)
        {
            Batch? batch = null;
            bool taken = false;
            if (depth == 0)
                (batch, taken) = (cache.Take(), true);
            if (taken)
                trace.Report(batch!);
        }
    }
}

namespace TakenFlag_SetOnOtherBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int depth)
        {
            Batch? batch = null;
            bool taken = false;
            if (depth == 0)
                batch = cache.Take(); // MT1001
            else
                taken = true;
            if (taken)
                trace.Report(batch!);
        }
    }
}

namespace Disjunction_BothSidesReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool forced, bool due)
        {
            Batch? batch = null;
            if (forced || due)
                batch = cache.Take();
            if (forced)
                trace.Report(batch!);
            else if (due)
                trace.Add(batch!.TotalBytes); // MT1009
        }
    }
}

namespace Disjunction_OneSideReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool forced, bool due)
        {
            Batch? batch = null;
            if (forced || due)
                batch = cache.Take(); // MT1002
            if (forced)
                trace.Report(batch!);
        }
    }
}

namespace TupleOfFlagsCompared.Correct
{
    class Pairs
    {
        public void Run(Cache cache, Trace trace, bool first, bool last)
        {
            Batch? batch = null;
            if ((first, last) is (true, false))
                batch = cache.Take();
            Sink.Use(first);
            if ((first, last) is (true, false))
                trace.Report(batch!);
        }
    }
}

namespace TupleOfFlagsCompared.Faulty
{
    class Pairs
    {
        public void Run(Cache cache, Trace trace, bool first, bool last)
        {
            Batch? batch = null;
            if ((first, last) is (true, false))
                batch = cache.Take(); // MT1001
            Sink.Use(first);
            if ((first, last) is (true, true))
                trace.Report(batch!);
        }
    }
}

namespace NumbersSaidDifferently.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch? b = null;
            if (n > 0)
                b = cache.Take(0, n);
            if (n >= 1)
                trace.Report(b!);
        }
    }
}

namespace NumbersSaidDifferently.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            Batch? b = null;
            if (n >= 0)
                b = cache.Take(0, n); // MT1002
            if (n >= 1)
                trace.Report(b!);
        }
    }
}

namespace Comparison_SameOperands.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int count, int limit)
        {
            Batch? batch = null;
            if (count < limit)
                batch = cache.Take();
            Console.Write(limit);
            if (count < limit)
                trace.Report(batch!);
        }
    }
}

namespace Comparison_OperandChangedBetween.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int count, int limit)
        {
            Batch? batch = null;
            if (count < limit)
                batch = cache.Take(); // MT1002
            limit = Console.Read();
            if (count < limit)
                trace.Report(batch!);
        }
    }
}

namespace BoolByRefFlag_FlagKept.Correct
{
    public sealed class Flagged
    {
        public void Run(Cache cache, Trace trace, bool tail)
        {
            Batch? batch = null;
            var taken = false;
            if (tail)
            {
                batch = cache.Take();
                taken = true;
            }
            Console.WriteLine(taken);
            if (taken)
                trace.Report(batch!);
        }
    }
}

namespace BoolByRefFlag_FlagResetBefore.Faulty
{
    public sealed class Flagged
    {
        public void Run(Cache cache, Trace trace, bool tail)
        {
            Batch? batch = null;
            var taken = false;
            if (tail)
            {
                batch = cache.Take(); // MT1001
                taken = true;
            }
            taken = false;
            if (taken)
                trace.Report(batch!);
        }
    }
}

namespace NonShortCircuitAnd.Correct
{
    public sealed class Bits(Cache cache, Trace trace)
    {
        public void Run(bool dirty, bool stale)
        {
            var refresh = dirty & stale;
            Batch? batch = null;
            if (refresh)
                batch = cache.Take();
            if (dirty && batch != null)
                trace.Report(batch);
        }
    }
}

namespace NonShortCircuitAnd.Faulty
{
    public sealed class Bits(Cache cache, Trace trace)
    {
        public void Run(bool dirty, bool stale)
        {
            var refresh = dirty | stale;
            Batch? batch = null;
            if (refresh)
                batch = cache.Take(); // MT1002
            if (dirty && batch != null)
                trace.Report(batch);
        }
    }
}

namespace CounterAsFlag.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(bool late)
        {
            var taken = 0;
            Batch? b = null;
            if (late)
            {
                b = cache.Take();
                taken++;
            }
            Console.WriteLine(taken);
            if (taken > 0)
                trace.Report(b!);
        }
    }
}

namespace CounterAsFlag.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(bool late)
        {
            var taken = 0;
            Batch? b = null;
            if (late)
            {
                b = cache.Take(); // MT1001
                taken++;
            }
            Console.WriteLine(taken);
            if (taken > 1)
                trace.Report(b!);
        }
    }
}

namespace CounterMovedAlong.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            Batch? b = null;
            if (n > 3)
                b = cache.Take();
            n++;
            if (n > 4)
                trace.Report(b!);
        }
    }
}

namespace CounterMovedTooFar.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            Batch? b = null;
            if (n > 3)
                b = cache.Take(); // MT1002
            n++;
            if (n > 5)
                trace.Report(b!);
        }
    }
}

namespace XorIsNotEqual.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(bool a, bool b)
        {
            Batch? copy = null;
            if (a ^ b)
                copy = cache.Take();
            if (a != b)
                trace.Report(copy!);
        }
    }
}

namespace XorIsNotOr.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(bool a, bool b)
        {
            Batch? copy = null;
            if (a || b)
                copy = cache.Take(); // MT1002
            if (a != b)
                trace.Report(copy!);
        }
    }
}

namespace ComparedTheOtherWayRound.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, long applied, long committed)
        {
            Batch? batch = null;
            if (applied < committed)
                batch = cache.Take(applied, committed);
            Console.WriteLine(committed);
            if (committed > applied)
                trace.Report(batch!);
        }
    }
}

namespace ComparedTheOtherWayRound_ExceptEqual.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, long applied, long committed)
        {
            Batch? batch = null;
            if (applied <= committed)
                batch = cache.Take(applied, committed); // MT1002
            Console.WriteLine(committed);
            if (committed > applied)
                trace.Report(batch!);
        }
    }
}

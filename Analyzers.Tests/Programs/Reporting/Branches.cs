namespace ListPattern_EmptyHasNoBytes.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (batch is [])
                return;
            trace.Report(batch);
        }
    }
}

namespace ListPattern_OneElementLost.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1002
            if (batch is [_])
                return;
            trace.Report(batch);
        }
    }
}

namespace ElseIf_ChainWithElse.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int level)
        {
            Batch batch = cache.Take(1, 9);
            if (level > 2)
                trace.Report(batch);
            else if (level < 0)
            {
                trace.Add(batch.DanglingBytes + batch.NonDanglingBytes); // MT1009
            }
            else
                batch.ReportSelf();
        }
    }
}

namespace ElseIf_ChainWithoutElse.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int level)
        {
            Batch batch = cache.Take(1, 9); // MT1002
            if (level > 2)
                trace.Report(batch);
            else if (level < 0)
            {
                trace.Add(batch.DanglingBytes + batch.NonDanglingBytes);
            }
        }
    }
}

namespace Helper_RecursionReportsEach.Correct
{
    class C
    {
        private static void Drain(Cache cache, Trace trace, int depth)
        {
            if (depth == 0)
                return;
            var batch = cache.Take();
            trace.Report(batch);
            Drain(cache, trace, depth - 1);
        }

        public void M(Cache cache, Trace trace) => Drain(cache, trace, 5);
    }
}

namespace Helper_RecursionDropsTheLast.Faulty
{
    class C
    {
        private static void Drain(Cache cache, Trace trace, int depth)
        {
            var batch = cache.Take();
            if (depth == 0)
                return;
            trace.Report(batch);
            Drain(cache, trace, depth - 1);
        }

        public void M(Cache cache, Trace trace) => Drain(cache, trace, 5); // MT5001
    }
}

namespace Overwrite_ByNullAfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = cache.Take();
            trace.Report(batch);
            batch = null;
            if (batch != null)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Overwrite_ByNull.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = cache.Take(); // MT1001
            Sink.Use(batch.Count);
            batch = null;
            if (batch != null)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace EarlyExit_EmptyCopyReturnsBeforeAdding.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (batch.Count == 0)
                return;
            trace.Add(batch.TotalBytes); // MT1009
        }
    }
}

namespace EarlyExit_NothingCachedReturnsBeforeAdding.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex >= cache.FirstIndex)
                return;
            trace.Add(batch.TotalBytes);
        }
    }
}

namespace Constant_ReportUnderTrue.Correct
{
    class C
    {
        private const bool Accounting = true;

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            if (Accounting)
                trace.Report(batch);
        }
    }
}

namespace Constant_ReportUnderFalse.Faulty
{
    class C
    {
        private const bool Accounting = false;

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            if (Accounting)
                trace.Report(batch);
        }
    }
}

namespace Null_CacheDecidesBoth.Correct
{
    class C
    {
        public void M(Cache? cache, Trace trace)
        {
            var batch = cache?.Take();
            if (cache != null)
                trace.Report(batch!);
        }
    }
}

namespace Null_CacheDecidesOther.Faulty
{
    class C
    {
        public void M(Cache? cache, Cache? backup, Trace trace)
        {
            var batch = cache?.Take(); // MT1002
            if (backup != null)
                trace.Report(batch!);
        }
    }
}

namespace Out_TryMethodReturnsFalseWithoutCopy.Correct
{
    class C
    {
        public bool TryFetch(Cache cache, long first, [TracksMemory] out Batch? batch)
        {
            batch = null;
            if (cache.FirstIndex < first)
                return false;
            batch = cache.Take();
            return true;
        }
    }
}

namespace Out_TryMethodReturnsFalseWithCopy.Faulty
{
    class C
    {
        public bool TryFetch(Cache cache, long first, [TracksMemory] out Batch? batch)
        {
            batch = cache.Take(); // MT1002
            if (batch.FirstIndex < first)
                return false;
            return true;
        }
    }
}

namespace Pattern_ConditionThenVar.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool wanted)
        {
            if (wanted && cache.Take() is var batch)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Pattern_VarWithCondition.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool wanted)
        {
            if (cache.Take() is var batch && wanted) // MT1002
            {
                trace.Report(batch);
            }
        }
    }
}

namespace String_SameConstant.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, string kind)
        {
            var batch = kind == "apply" ? cache.Take() : null;
            if (kind is "apply" or "snapshot" && batch is not null)
                trace.Report(batch);
        }
    }
}

namespace String_OtherConstant.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, string kind)
        {
            var batch = kind == "apply" ? cache.Take() : null; // MT1001
            if (kind == "snapshot")
                trace.Report(batch!);
        }
    }
}

namespace EarlyReturn_BeforeAcquisition.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace, long applied)
        {
            if (cache.FirstIndex <= applied)
                return 0;
            var batch = cache.Take();
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace EarlyReturn_BeforeReport.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace, long applied)
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex <= applied)
                return 0;
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace CoalescingAssignment.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M(bool warm)
        {
            Batch? kept = null;
            if (warm)
                kept = cache.Take(0, 1);
            kept ??= cache.Take(1, 2);
            trace.Report(kept);
        }
    }
}

namespace PlainAssignmentForCoalescing.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M(bool warm)
        {
            Batch? kept = null;
            if (warm)
                kept = cache.Take(0, 1); // MT1001
            kept = cache.Take(1, 2);
            trace.Report(kept);
        }
    }
}

namespace ConstantSwitchesReportOff.Correct
{
    public sealed class Tuned(Cache cache, Trace trace)
    {
        private const int Level = 2;

        public long Load()
        {
            var batch = cache.Take();
            if (Level >= 1)
                trace.Report(batch);
            return batch.FirstIndex;
        }
    }
}

namespace ConstantSwitchesReportOff.Faulty
{
    public sealed class Tuned(Cache cache, Trace trace)
    {
        private const int Level = 0;

        public long Load()
        {
            var batch = cache.Take(); // MT1001
            if (Level >= 1)
                trace.Report(batch);
            return batch.FirstIndex;
        }
    }
}

namespace Equality_BothSidesUnchanged.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool left, bool right)
        {
            var batch = left == right ? cache.Take() : null;
            if (left != right)
                return;
            trace.Report(batch!);
        }
    }
}

namespace Equality_OneSideChanged.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool left, bool right)
        {
            var batch = left == right ? cache.Take() : null;
            right = Sink.Flag();
            if (left == right) // MT5001
                trace.Report(batch!);
        }
    }
}

namespace LambdaDefaultParameter_ReportsUnlessToldNot.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var finish = (Batch batch, bool report = true) =>
            {
                if (report)
                    trace.Report(batch);
            };
            finish(cache.Take());
        }
    }
}

namespace LambdaDefaultParameter_ToldNot.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var finish = (Batch batch, bool report = true) =>
            {
                if (report)
                    trace.Report(batch);
            };
            finish(cache.Take(), false); // MT1001
        }
    }
}

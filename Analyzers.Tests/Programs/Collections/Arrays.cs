namespace Array_TwoElementsAssigned.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = new Batch[2];
            batches[0] = cache.Take(0, 4);
            batches[1] = cache.Take(4, 8);
            trace.Report(batches[0]);
            trace.Report(batches[1]);
        }
    }
}

namespace Array_ElementOverwritten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = new Batch[2];
            batches[0] = cache.Take(0, 4); // MT1001
            batches[0] = cache.Take(4, 8);
            trace.Report(batches[0]);
        }
    }
}

namespace Array_ListPattern.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[] batches = [cache.Take(0, 4), cache.Take(4, 8)];
            if (batches is [var low, var high])
            {
                trace.Report(low);
                trace.Report(high);
            }
        }
    }
}

namespace Array_ListPatternWithSlice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[] batches = [cache.Take(0, 4), cache.Take(4, 8)]; // MT1001
            if (batches is [var low, ..])
            {
                trace.Report(low);
            }
        }
    }
}

namespace Array_Jagged.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[][] groups = [cache.TakeArray(), cache.TakeArray()];
            foreach (var group in groups)
            {
                foreach (var batch in group)
                {
                    trace.Report(batch);
                }
            }
        }
    }
}

namespace Array_JaggedOnlyFirstGroup.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[][] groups = [cache.TakeArray(), cache.TakeArray()]; // MT1001
            foreach (var batch in groups[0])
            {
                trace.Report(batch);
            }
        }
    }
}

namespace ForLoop_Backwards.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeArray();
            for (var i = batches.Length - 1; i >= 0; i--)
            {
                trace.Report(batches[i]);
            }
        }
    }
}

namespace ForLoop_BackwardsWithoutZero.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeArray(); // MT1002
            for (var i = batches.Length - 1; i > 0; i--)
            {
                trace.Report(batches[i]);
            }
        }
    }
}

namespace Array_ElementsSwapped.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[] batches = [cache.Take(0, 4), cache.Take(4, 8)];
            trace.Report(batches[0]);
            (batches[0], batches[1]) = (batches[1], batches[0]);
            trace.Report(batches[0]);
        }
    }
}

namespace Array_ElementsSwappedWrongOneReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[] batches = [cache.Take(0, 4), cache.Take(4, 8)]; // MT1001
            trace.Report(batches[0]);
            (batches[0], batches[1]) = (batches[1], batches[0]);
            trace.Report(batches[1]); // MT1004
        }
    }
}

namespace LocalArrayConstLength.Correct
{
    class C
    {
        private const int N = 4;

        public void M(Cache cache, Trace t)
        {
            var all = new Batch[N];
            for (var i = 0; i < N; i++)
                all[i] = cache.Take(i, i + 1);
            for (var i = 0; i < N; i++)
                t.Report(all[i]);
        }
    }
}

namespace LocalArrayConstShort.Faulty
{
    class C
    {
        private const int N = 4;

        public void M(Cache cache, Trace t)
        {
            var all = new Batch[N];
            for (var i = 0; i < N; i++)
                all[i] = cache.Take(i, i + 1); // MT1002
            for (var i = 1; i < N; i++)
                t.Report(all[i]);
        }
    }
}

namespace ArraySlice_BothSlicesReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            var batches = cache.TakeArray();
            foreach (var batch in batches[..count])
            {
                trace.Report(batch);
            }

            foreach (var batch in batches[count..])
            {
                trace.Report(batch);
            }
        }
    }
}

namespace ArraySlice_RestForgotten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            var batches = cache.TakeArray(); // MT1002
            foreach (var batch in batches[..count])
            {
                trace.Report(batch);
            }
        }
    }
}

namespace TwoPointers.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var all = cache.TakeArray();
            for (int lo = 0, hi = all.Length - 1; lo <= hi; lo++, hi--)
            {
                trace.Report(all[lo]);
                if (lo != hi)
                    trace.Report(all[hi]);
            }
        }
    }
}

namespace TwoPointersMiddleTwice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var all = cache.TakeArray();
            for (int lo = 0, hi = all.Length - 1; lo <= hi; lo++, hi--)
            {
                trace.Report(all[lo]);
                trace.Report(all[hi]); // MT1004
            }
        }
    }
}

namespace ParamsHelper_TakesAll.Correct
{
    public sealed class Bulk
    {
        private static void ReportAll(Trace trace, params Batch[] batches)
        {
            for (var i = 0; i < batches.Length; i++)
                trace.Report(batches[i]);
        }

        public void Run(Cache cache, Trace trace)
        {
            var first = cache.Take(0, 1);
            var second = cache.Take(1, 2);
            ReportAll(trace, first, second);
        }
    }
}

namespace ParamsHelper_SkipsFirst.Faulty
{
    public sealed class Bulk
    {
        private static void ReportAll(Trace trace, params Batch[] batches)
        {
            for (var i = 1; i < batches.Length; i++)
                trace.Report(batches[i]);
        }

        public void Run(Cache cache, Trace trace)
        {
            var first = cache.Take(0, 1); // MT1001
            var second = cache.Take(1, 2);
            ReportAll(trace, first, second);
        }
    }
}

namespace SpreadInCollectionExpression_AllReported.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            Batch[] all = [cache.Take(), .. cache.TakeMany()];
            foreach (var batch in all)
                trace.Report(batch);
        }
    }
}

namespace SpreadInCollectionExpression_FirstSkipped.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            Batch[] all = [cache.Take(), .. cache.TakeMany()]; // MT1001
            foreach (var batch in all.AsSpan(1))
                trace.Report(batch);
        }
    }
}

namespace Array_FilledAndReportedByLoops.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            var batches = new Batch[count];
            for (var i = 0; i < count; i++)
            {
                batches[i] = cache.Take(i, i + 1);
            }

            for (var i = 0; i < count; i++)
            {
                trace.Report(batches[i]);
            }
        }
    }
}

namespace Array_FilledByLoopOnlyFirstReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int count)
        {
            var batches = new Batch[count];
            for (var i = 0; i < count; i++)
            {
                batches[i] = cache.Take(i, i + 1); // MT1002
            }

            trace.Report(batches[0]);
        }
    }
}

namespace SpanOverArray_EachSlotReported.Correct
{
    public sealed class SpanLoop
    {
        public void Run(Cache cache, Trace trace)
        {
            Span<Batch> span = new Batch[] { cache.Take(0, 1), cache.Take(1, 2) };
            trace.Report(span[0]);
            span[0] = cache.Take(2, 3);
            foreach (var batch in span)
                trace.Report(batch);
        }
    }
}

namespace SpanOverArray_RefreshedSlotLost.Faulty
{
    public sealed class SpanLoop
    {
        public void Run(Cache cache, Trace trace)
        {
            Span<Batch> span = new Batch[] { cache.Take(0, 1), cache.Take(1, 2) }; // MT1001
            span[0] = cache.Take(2, 3);
            foreach (var batch in span)
                trace.Report(batch);
        }
    }
}

namespace Array_FilledAndReportedByIndex.Correct
{
    class Replayer(Cache cache, Trace trace)
    {
        public long Replay(int shards)
        {
            var parts = new Batch[shards];
            for (int i = 0; i < parts.Length; i++)
                parts[i] = cache.Take(i * 100, (i + 1) * 100);
            long last = 0;
            for (int i = 0; i < parts.Length; i++)
            {
                trace.Report(parts[i]);
                last = parts[i].FirstIndex;
            }
            return last;
        }
    }
}

namespace Array_ReportLoopLeftByBreak.Faulty
{
    class Replayer(Cache cache, Trace trace)
    {
        public long Replay(int shards)
        {
            var parts = new Batch[shards];
            for (int i = 0; i < parts.Length; i++)
                parts[i] = cache.Take(i * 100, (i + 1) * 100); // MT1002
            long last = 0;
            for (int i = 0; i < parts.Length; i++)
            {
                if (Sink.Flag())
                    break;
                trace.Report(parts[i]);
                last = parts[i].FirstIndex;
            }
            return last;
        }
    }
}

namespace CollectionExpression_BothIndexed.Correct
{
    class TwoRanges
    {
        public long Load(Cache cache, Trace trace)
        {
            Batch[] halves = [cache.Take(0, 50), cache.Take(50, 100)];
            trace.Report(halves[0]);
            trace.Report(halves[^1]);
            return halves[0].FirstIndex;
        }
    }
}

namespace CollectionExpression_SecondForgotten.Faulty
{
    class TwoRanges
    {
        public long Load(Cache cache, Trace trace)
        {
            Batch[] halves = [cache.Take(0, 50), cache.Take(50, 100)]; // MT1001
            trace.Report(halves[0]);
            return halves[1].FirstIndex;
        }
    }
}

namespace ArraySlotsShareOne.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var a = new Batch[2];
            a[0] = cache.Take();
            a[1] = a[0];
            trace.Report(a[^1]);
        }
    }
}

namespace ArraySlotsShareOne.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, bool f, bool g, int n, Cache? maybe)
        {
            var a = new Batch[2];
            a[0] = cache.Take();
            a[1] = a[0];
            trace.Report(a[0]);
            trace.Report(a[1]); // MT1004
        }
    }
}

namespace UntypedArray_MayKeepTheCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Array slots = new Batch[2];
            slots.SetValue(cache.Take(), 0); // MT5001
            trace.Report((Batch)slots.GetValue(0)!);
        }
    }
}

namespace CoalesceAssignment_FillsOnlyNull.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = cache.TakeOrNull();
            batch ??= cache.Take();
            trace.Report(batch);
        }
    }
}

namespace CoalesceAssignment_PlainAssignmentInstead.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = cache.TakeOrNull(); // MT1001
            batch = cache.Take();
            trace.Report(batch);
        }
    }
}

namespace ConditionalOr_OnlyEmptyIsLeft.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool applied)
        {
            var batch = cache.Take();
            if (batch.Count > 0 || applied)
                trace.Report(batch);
        }
    }
}

namespace ConditionalAnd_SecondOperandDecides.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool applied)
        {
            var batch = cache.Take(); // MT1002
            if (batch.Count > 0 && applied)
                trace.Report(batch);
        }
    }
}

namespace Pattern_CountAboveZero.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is { Count: > 0 } batch)
                trace.Report(batch);
        }
    }
}

namespace Pattern_CountAboveOne.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is { Count: > 1 } batch) // MT1002
                trace.Report(batch);
        }
    }
}

namespace Return_AnnotatedWhileAnotherIsReported.Correct
{
    class C
    {
        [TracksMemory]
        public Batch Get(Cache cache, Trace trace)
        {
            var low = cache.Take(0, 5);
            var high = cache.Take(5, 10);
            if (high.IsEmpty)
                return low;
            trace.Report(low);
            return high;
        }
    }
}

namespace Return_AnnotatedWhileAnotherIsLost.Faulty
{
    class C
    {
        [TracksMemory]
        public Batch Get(Cache cache)
        {
            var low = cache.Take(0, 5); // MT1002
            var high = cache.Take(5, 10);
            if (high.IsEmpty)
                return low;
            return high;
        }
    }
}

namespace Parenthesized_NullForgivingAndChecked.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = ((cache.TakeOrNull()!));
            checked
            {
                trace.Report((batch!));
            }
        }
    }
}

namespace Parenthesized_DroppedInsideChecked.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            unchecked
            {
                var batch = ((cache.TakeOrNull()!)); // MT1001
                Sink.Use((batch!));
            }
        }
    }
}

namespace ConditionalAccessBytes.Correct
{
    public sealed class Prefetcher(Cache cache, Trace trace)
    {
        public bool Warm(bool wide)
        {
            var near = cache.TakeOrNull();
            var far = wide ? cache.TakeOrNull() : null;
            trace.Add(near?.TotalBytes ?? 0); // MT1009
            trace.Add(far?.TotalBytes ?? 0); // MT1009
            return near is not null || far is not null;
        }
    }
}

namespace ConditionalAccessBytes.Faulty
{
    public sealed class Prefetcher(Cache cache, Trace trace)
    {
        public bool Warm(bool wide)
        {
            var near = cache.TakeOrNull();
            var far = wide ? cache.TakeOrNull() : null; // MT1001
            trace.Add(near?.TotalBytes ?? 0);
            return near is not null || far is not null;
        }
    }
}

namespace Interpolation_OfReportedCopy.Correct
{
    class C
    {
        public string M(Cache cache, Trace trace, string name)
        {
            var batch = cache.Take();
            trace.Report(batch);
            return $"{name, -8} {batch.Count:N0} from {(batch.IsEmpty ? "-" : $"{batch.FirstIndex}")}";
        }
    }
}

namespace Interpolation_OfFreshCopy.Faulty
{
    class C
    {
        public string M(Cache cache, Trace trace, string name)
        {
            var batch = cache.Take();
            trace.Report(batch);
            return $"{name, -8} {batch.Count:N0} from {(batch.IsEmpty ? "-" : $"{cache.Take().FirstIndex}")}"; // MT1001
        }
    }
}

namespace NotPattern_EarlyReturn.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M()
        {
            if (cache.TakeOrNull() is not { } batch)
                return 0;
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace NotPattern_WithCondition.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M()
        {
            if (cache.TakeOrNull() is not { FirstIndex: > 0 } batch) // MT1002
                return 0;
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace CoalesceAssignKeepsFirst.Correct
{
    public sealed class Fallback(Cache cache, Trace trace)
    {
        public long Head(long index)
        {
            var batch = cache.TakeOrNull();
            batch ??= cache.Take(index, index + 1);
            trace.Report(batch);
            return batch.FirstIndex;
        }
    }
}

namespace CoalesceAssignKeepsFirst.Faulty
{
    public sealed class Fallback(Cache cache, Trace trace)
    {
        public long Head(long index)
        {
            var batch = cache.TakeOrNull(); // MT1001
            batch = cache.Take(index, index + 1);
            trace.Report(batch);
            return batch.FirstIndex;
        }
    }
}

namespace EmptyPropertyPatternMatchesAnyCopy.Correct
{
    class Peeker
    {
        public long Peek(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is { } batch)
            {
                trace.Report(batch);
                return batch.FirstIndex;
            }
            return -1;
        }
    }
}

namespace PropertyPatternDropsSmallCopies.Faulty
{
    class Peeker
    {
        public long Peek(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is { Count: > 4 } batch) // MT1002
            {
                trace.Report(batch);
                return batch.FirstIndex;
            }
            return -1;
        }
    }
}

namespace Captured_ParamReassignedInside.Correct
{
    class C
    {
        void M(Cache cache, Trace t)
        {
            Batch? last = null;
            void Next()
            {
                if (last != null)
                    t.Report(last);
                last = cache.TakeOrNull();
            }
            Next();
            Next();
            if (last != null)
                t.Report(last);
        }
    }
}

namespace Captured_ParamReassignedInside.Faulty
{
    class C
    {
        void M(Cache cache, Trace t)
        {
            Batch? last = null;
            void Next()
            {
                if (last != null)
                    t.Report(last);
                last = cache.TakeOrNull();
            }
            Next();
            Next(); // MT1001
        }
    }
}

namespace OutParameterOfLocalFunction.Correct
{
    class C(Cache cache, Trace trace)
    {
        public int M(bool wide)
        {
            if (!Find(out var batch))
                return 0;
            trace.Report(batch);
            return batch.Count;
            bool Find([NotNullWhen(true)] out Batch? found)
            {
                found = wide ? cache.TakeOrNull() : null;
                return found is not null;
            }
        }
    }
}

namespace OutParameterOfLocalFunction_ReportedWhenWide.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public int M(bool wide, bool quick)
        {
            if (!Find(out var batch)) // MT1002
                return 0;
            if (!quick)
                trace.Report(batch);
            return batch.Count;
            bool Find([NotNullWhen(true)] out Batch? found)
            {
                found = wide ? cache.TakeOrNull() : null;
                return found is not null;
            }
        }
    }
}

namespace Coalesce_SecondTakenWhenFirstIsNull.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.TakeOrNull() ?? cache.Take();
            trace.Report(batch);
        }
    }
}

namespace Coalesce_FallbackTakenAlready.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var fallback = cache.Take(); // MT1002
            var batch = cache.TakeOrNull() ?? fallback;
            trace.Report(batch);
        }
    }
}

namespace CoalescedTake_EitherReported.Correct
{
    public sealed class Fallback
    {
        public int Read(Cache hot, Cache cold, Trace trace)
        {
            var fromHot = hot.TakeOrNull();
            var batch = fromHot ?? cold.Take();
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace CoalescedTake_SecondSourceForgotten.Faulty
{
    public sealed class Fallback
    {
        public int Read(Cache hot, Cache cold, Trace trace)
        {
            var fromHot = hot.TakeOrNull();
            var batch = fromHot ?? cold.Take(); // MT1001
            if (fromHot != null)
                trace.Report(fromHot);
            return batch.Count;
        }
    }
}

namespace Pattern_IsNotNull.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is not { } batch)
                return;
            trace.Report(batch);
        }
    }
}

namespace Pattern_IsNotPropertyTest.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            if (cache.TakeOrNull() is not { FirstIndex: > 0 } batch) // MT1002
                return;
            trace.Report(batch);
        }
    }
}

namespace Alias_PortionsThroughDifferentNames.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var alias = batch;
            trace.ReportDangling(batch);
            trace.ReportNonDangling(alias);
        }
    }
}

namespace Alias_SamePortionThroughDifferentNames.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var alias = batch;
            trace.ReportDangling(batch);
            trace.ReportNonDangling(batch);
            trace.ReportDangling(alias); // MT1004
        }
    }
}

namespace SwitchExpression_EachArmIsTheSameCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = cache.Take();
            var chosen = mode switch
            {
                0 => batch,
                1 => batch.Named("one"),
                _ => batch.Slice(0, 2),
            };
            trace.Report(chosen);
        }
    }
}

namespace SwitchExpression_OneArmIsAnotherCopy.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = cache.Take(); // MT1002
            var chosen = mode switch
            {
                0 => batch,
                1 => cache.Peek(),
                _ => batch.Slice(0, 2),
            };
            trace.Report(chosen);
        }
    }
}

namespace SelfReportingCopy.Correct
{
    class Fluent
    {
        public int Run(Cache cache)
        {
            var batch = cache.Take().Named("run").Slice(0, 3);
            batch.ReportSelf();
            return batch.Count;
        }
    }
}

namespace SelfReportingCopy.Faulty
{
    class Fluent
    {
        public int Run(Cache cache)
        {
            var batch = cache.Take().Named("run").Slice(0, 3); // MT1001
            return batch.Count;
        }
    }
}

namespace OnlyTheNamedAliasReported.Correct
{
    class Splitter(Cache cache, Trace trace)
    {
        public void Split()
        {
            var batch = cache.Take();
            var named = batch.Named("left");
            Console.WriteLine(batch.Count);
            trace.Report(named);
        }
    }
}

namespace SliceAndWholeReported.Faulty
{
    class Splitter(Cache cache, Trace trace)
    {
        public void Split()
        {
            var batch = cache.Take();
            trace.Report(batch);
            var named = batch.Named("left");
            Console.WriteLine(named.Count);
            trace.Report(named); // MT1004
        }
    }
}

namespace IsType_BoxedCopyUnwrapped.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            object boxed = cache.Take();
            var seen = 0;
            if (boxed is Batch batch)
            {
                trace.Report(batch);
                seen = batch.Count;
            }
            return seen;
        }
    }
}

namespace IsType_BoxedCopyUnwrappedOnlyWhenLarge.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            object boxed = cache.Take(); // MT1002
            var seen = 0;
            if (boxed is Batch { Count: > 4 } batch)
            {
                trace.Report(batch);
                seen = batch.Count;
            }
            return seen;
        }
    }
}

namespace Overwrite_SecondNameSavedBefore.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var first = batch;
            batch = cache.Take();
            trace.Report(first);
            trace.Report(batch);
        }
    }
}

namespace Overwrite_SecondNameSavedAfter.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            batch = cache.Take();
            var first = batch;
            trace.Report(first);
            trace.Report(batch); // MT1004
        }
    }
}

namespace WrapperSharesBytes.Correct
{
    class Framed
    {
        private readonly Batch _inner;

        public Framed([SharesMemory] Batch inner) => _inner = inner;

        public int Frames => _inner.Count;

        [ReportsMemory]
        public void ReportTo(Trace trace) => trace.Report(_inner);
    }

    class Framer
    {
        public int Frame(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var framed = new Framed(batch);
            framed.ReportTo(trace);
            Sink.Use(batch);
            return framed.Frames;
        }
    }
}

namespace WrapperSharesBytes.Faulty
{
    class Framed
    {
        private readonly Batch _inner;

        public Framed([SharesMemory] Batch inner) => _inner = inner;

        public int Frames => _inner.Count;

        [ReportsMemory]
        public void ReportTo(Trace trace) => trace.Report(_inner);
    }

    class Framer
    {
        public int Frame(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var framed = new Framed(batch);
            framed.ReportTo(trace);
            trace.Report(batch); // MT1004
            return framed.Frames;
        }
    }
}

namespace ObjectArrayState_StateCastBack.Correct
{
    public sealed class Callback
    {
        private readonly Trace _trace = new();

        private void OnApplied(object?[] state)
        {
            var index = (long)state[0]!;
            _trace.Report((Batch)state[1]!);
        }

        public void Run(Cache cache, long index)
        {
            var state = new object?[] { index, cache.Take() };
            OnApplied(state);
        }
    }
}

namespace ObjectArrayState_StateCastWrong.Faulty
{
    public sealed class Callback
    {
        private readonly Trace _trace = new();

        private void OnApplied(object?[] state)
        {
            var index = (long)state[0]!;
            if (index > 10)
                _trace.Report((Batch)state[1]!);
        }

        public void Run(Cache cache, long index)
        {
            var state = new object?[] { index, cache.Take() }; // MT1002
            OnApplied(state);
        }
    }
}

namespace WrapperSharesAndIsReported.Correct
{
    class Framed
    {
        private readonly Batch inner;

        public Framed([SharesMemory] Batch inner)
        {
            this.inner = inner;
        }

        [MemoryBytes]
        public long Bytes => inner.TotalBytes;
        public long First => inner.FirstIndex;
    }

    class Encoder(Cache cache, Trace trace)
    {
        public long Encode(long first, long end)
        {
            var framed = new Framed(cache.Take(first, end));
            trace.Add(framed.Bytes); // MT1009
            return framed.First;
        }
    }
}

namespace WrapperSharesAndNobodyReports.Faulty
{
    class Framed
    {
        private readonly Batch inner;

        public Framed([SharesMemory] Batch inner)
        {
            this.inner = inner;
        }

        [MemoryBytes]
        public long Bytes => inner.TotalBytes;
        public long First => inner.FirstIndex;
    }

    class Encoder(Cache cache)
    {
        public long Encode(long first, long end)
        {
            var framed = new Framed(cache.Take(first, end)); // MT1001
            return framed.First;
        }
    }
}

namespace State_BoxedAndTested.Correct
{
    class Boxed(Cache cache, Trace trace)
    {
        public void Run()
        {
            object state = cache.Take();
            Console.WriteLine(state);
            if (state is Batch batch)
                trace.Report(batch);
        }
    }
}

namespace State_BoxedTestedForList.Faulty
{
    class Boxed(Cache cache, Trace trace)
    {
        public void Run()
        {
            object state = cache.Take(); // MT1002
            Console.WriteLine(state);
            if (state is Batch { FirstIndex: 0 } batch)
                trace.Report(batch);
        }
    }
}

namespace ApplyTask_WrapperReported.Correct
{
    public sealed class ApplyTask
    {
        private readonly Batch _entries;

        public ApplyTask([SharesMemory] Batch entries, long region)
        {
            _entries = entries;
            Region = region;
        }

        public long Region { get; }

        [ReportsMemory]
        public void Charge(Trace trace) => trace.Report(_entries);
    }

    public static class Scheduler
    {
        public static void Schedule(Cache cache, Trace trace, long region)
        {
            var entries = cache.Take();
            var task = new ApplyTask(entries, region);
            task.Charge(trace);
        }
    }
}

namespace ApplyTask_WrapperAndInnerReported.Faulty
{
    public sealed class ApplyTask
    {
        private readonly Batch _entries;

        public ApplyTask([SharesMemory] Batch entries, long region)
        {
            _entries = entries;
            Region = region;
        }

        public long Region { get; }

        [ReportsMemory]
        public void Charge(Trace trace) => trace.Report(_entries);
    }

    public static class Scheduler
    {
        public static void Schedule(Cache cache, Trace trace, long region)
        {
            var entries = cache.Take();
            var task = new ApplyTask(entries, region);
            trace.Report(entries);
            task.Charge(trace); // MT1004
        }
    }
}

namespace Fluent_ReturnThisOnCopy.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M() => trace.Report(cache.Take().Named("tail").Slice(1, 2).Named("x"));
    }
}

namespace Fluent_ReturnThisOnCopy.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public int M() => cache.Take().Named("tail").Slice(1, 2).Named("x").Count; // MT1001
    }
}

namespace Wrapper_SharesBatch_OnlyWrapperReported.Correct
{
    sealed class Numbered([SharesMemory] Batch batch, int number)
    {
        public int Number => number;

        [MemoryBytes]
        public long Bytes => batch.TotalBytes;

        [ReportsMemory]
        public void Book() { }
    }

    class Writer(Cache cache, Trace trace)
    {
        public int Write(int number)
        {
            var batch = cache.Take();
            var page = new Numbered(batch, number);
            page.Book();
            trace.Add(0);
            return page.Number;
        }
    }
}

namespace Wrapper_SharesBatch_BothReported.Faulty
{
    sealed class Numbered([SharesMemory] Batch batch, int number)
    {
        public int Number => number;

        [MemoryBytes]
        public long Bytes => batch.TotalBytes;

        [ReportsMemory]
        public void Book() { }
    }

    class Writer(Cache cache, Trace trace)
    {
        public int Write(int number)
        {
            var batch = cache.Take();
            var page = new Numbered(batch, number);
            page.Book();
            trace.Report(batch); // MT1004
            return page.Number;
        }
    }
}

namespace PatternOverInterface_CastReported.Correct
{
    public sealed class Indexer
    {
        public long Index(Cache cache, Trace trace)
        {
            IReadOnlyList<Vocabulary.Record> records = cache.Take();
            if (records is Batch batch)
                trace.Report(batch);
            return cache.FirstIndex;
        }
    }
}

namespace PatternOverInterface_OnlyLargeReported.Faulty
{
    public sealed class Indexer
    {
        public long Index(Cache cache, Trace trace)
        {
            IReadOnlyList<Vocabulary.Record> records = cache.Take(); // MT1002
            if (records is Batch { Count: > 16 } batch)
                trace.Report(batch);
            return cache.FirstIndex;
        }
    }
}

namespace HeldAndFlush_LastFlushed.Correct
{
    class Writer(Cache cache, Trace trace)
    {
        public void Write(long first, long end)
        {
            Batch? held = null;
            for (var at = first; at < end; at++)
            {
                Flush();
                held = cache.Take(at, at + 1);
            }
            Flush();

            void Flush()
            {
                if (held is null)
                    return;
                trace.Report(held);
                held = null;
            }
        }
    }
}

namespace HeldAndFlush_LastForgotten.Faulty
{
    class Writer(Cache cache, Trace trace)
    {
        public void Write(long first, long end)
        {
            Batch? held = null;
            for (var at = first; at < end; at++)
            {
                Flush();
                held = cache.Take(at, at + 1); // MT1002
            }

            void Flush()
            {
                if (held is null)
                    return;
                trace.Report(held);
                held = null;
            }
        }
    }
}

namespace CopyIsNamedByARefLocal.Correct
{
    using System.Runtime.InteropServices;

    public sealed class Glossary
    {
        readonly Dictionary<string, byte[]?> words = [];
        long total;

        [TracksMemory]
        static byte[] Spell() => new byte[8];

        public void Count([ReportsMemory] ReadOnlySpan<byte> meaning) => total += meaning.Length;

        public void Learn(ReadOnlySpan<char> term)
        {
            ref var slot = ref CollectionsMarshal.GetValueRefOrAddDefault(
                words.GetAlternateLookup<ReadOnlySpan<char>>(),
                term,
                out var known
            );
            if (!known)
            {
                slot = Spell(); // MT5001
                Count(slot);
            }
        }
    }
}

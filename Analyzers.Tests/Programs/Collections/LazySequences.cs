namespace Iterator_YieldsTwoCopies.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache)
        {
            var batch = cache.Take();
            yield return batch;
            batch = cache.Take();
            yield return batch;
        }
    }
}

namespace Iterator_YieldsSameCopyTwice.Faulty
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache)
        {
            var batch = cache.Take();
            yield return batch;
            yield return batch; // MT1004
        }
    }
}

namespace YieldBreak_AfterReport.Correct
{
    class C
    {
        public IEnumerable<int> M(Cache cache, Trace trace, bool stop)
        {
            var batch = cache.Take();
            trace.Report(batch);
            if (stop)
                yield break;
            yield return batch.Count;
        }
    }
}

namespace YieldBreak_BeforeReport.Faulty
{
    class C
    {
        public IEnumerable<int> M(Cache cache, Trace trace, bool stop)
        {
            var batch = cache.Take(); // MT1002
            if (stop)
                yield break;
            trace.Report(batch);
            yield return batch.Count;
        }
    }
}

namespace PrivateIterator_MaterialisedThenReadTwice.Correct
{
    class C
    {
        private static IEnumerable<int> Reporting(Trace trace, Batch batch)
        {
            trace.Report(batch);
            yield return batch.Count;
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var counts = Reporting(trace, batch).ToList();
            foreach (var count in counts)
                Console.WriteLine(count);
            foreach (var count in counts)
                Console.WriteLine(count);
        }
    }
}

namespace PrivateIterator_EnumeratedTwice.Faulty
{
    class C
    {
        private static IEnumerable<int> Reporting(Trace trace, Batch batch)
        {
            trace.Report(batch);
            yield return batch.Count;
        }

        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var counts = Reporting(trace, batch);
            foreach (var count in counts)
                Console.WriteLine(count);
            foreach (var count in counts) // MT1004
                Console.WriteLine(count);
        }
    }
}

namespace Iterator_StopsAfterYielding.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache, long end)
        {
            while (cache.TakeOrNull() is { } batch)
            {
                yield return batch;
                if (batch.FirstIndex >= end)
                    yield break;
            }
        }
    }
}

namespace Iterator_DropsSome.Faulty
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache, long end)
        {
            while (cache.TakeOrNull() is { } batch) // MT1002
            {
                if (batch.FirstIndex >= end)
                    yield break;
                yield return batch;
            }
        }
    }
}

namespace Lazy_BreakAfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeLazily())
            {
                trace.Report(batch);
                if (Sink.Flag())
                    break;
            }
        }
    }
}

namespace Lazy_BreakBeforeReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeLazily()) // MT1002
            {
                if (Sink.Flag())
                    break;
                trace.Report(batch);
            }
        }
    }
}

namespace Lazy_MaterialisedReportedOnce.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batches = cache.TakeLazily().ToList();
            foreach (var batch in batches)
                trace.Report(batch);
            foreach (var batch in batches)
                sink.Look(batch);
        }
    }
}

namespace Lazy_MaterialisedReportedTwice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeLazily().ToList();
            foreach (var batch in batches)
                trace.Report(batch);
            foreach (var batch in batches)
                trace.Report(batch); // MT1004
        }
    }
}

namespace PrivateIterator_Copies_Reported.Correct
{
    class C
    {
        private static IEnumerable<Batch> Copies(Cache cache)
        {
            yield return cache.Take(0, 1);
            yield return cache.Take(1, 2);
        }

        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in Copies(cache))
                trace.Report(batch);
        }
    }
}

namespace PrivateIterator_Copies_NotReported.Faulty
{
    class C
    {
        private static IEnumerable<Batch> Copies(Cache cache)
        {
            yield return cache.Take(0, 1);
            yield return cache.Take(1, 2);
        }

        public void M(Cache cache)
        {
            foreach (var batch in Copies(cache)) // MT1001
                Console.WriteLine(batch.Count);
        }
    }
}

namespace Lazy_FirstReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace) => trace.Report(cache.TakeLazily().First());
    }
}

namespace Eager_FirstReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace) => trace.Report(cache.TakeMany().First()); // MT1002
    }
}

namespace IteratorReleasesInFinally.Correct
{
    class Cursor
    {
        [TracksMemory(MemoryPortion.None)]
        public IEnumerable<Lease> Walk(Cache cache, Trace trace, int count)
        {
            while (count-- > 0)
            {
                var lease = cache.Rent();
                trace.Report(lease);
                yield return lease;
            }
        }
    }
}

namespace IteratorReleasesInFinally.Faulty
{
    class Cursor
    {
        [TracksMemory(MemoryPortion.None)]
        public IEnumerable<Lease> Walk(Cache cache, Trace trace, int count)
        {
            while (count-- > 0)
            {
                var lease = cache.Rent(); // MT1001
                yield return lease;
            }
        }
    }
}

namespace Lazy_TakeStopsEnumerating.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeLazily().Take(3))
                trace.Report(batch);
        }
    }
}

namespace Lazy_SkipDropsTheFirst.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeLazily().Skip(1)) // MT1002
                trace.Report(batch);
        }
    }
}

namespace FirstOfLazy_Reported.Correct
{
    class Head(Cache cache, Trace trace)
    {
        public long FirstIndex()
        {
            var head = cache.TakeLazily().First();
            trace.Report(head);
            return head.FirstIndex;
        }
    }
}

namespace FirstOfLazy_OnlyRead.Faulty
{
    class Head(Cache cache, Trace trace)
    {
        public long FirstIndex()
        {
            var head = cache.TakeLazily().First(); // MT1001
            return head.FirstIndex;
        }
    }
}

namespace EnumeratorByHand.Correct
{
    class Manual
    {
        public int Run(Cache cache, Trace trace)
        {
            var seen = 0;
            using var batches = cache.TakeLazily().GetEnumerator();
            while (batches.MoveNext())
            {
                var batch = batches.Current;
                trace.Report(batch);
                if (seen++ > 5)
                    break;
            }
            return seen;
        }
    }
}

namespace EnumeratorByHand.Faulty
{
    class Manual
    {
        public int Run(Cache cache, Trace trace)
        {
            var seen = 0;
            using var batches = cache.TakeLazily().GetEnumerator(); // MT1002
            while (batches.MoveNext())
            {
                var batch = batches.Current;
                if (seen++ > 5)
                    break;
                trace.Report(batch);
            }
            return seen;
        }
    }
}

namespace Lazy_MaterialisedFirst.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var pages = cache.TakeLazily().ToArray();
            Sink.Use(pages.Length);
            foreach (var page in pages)
                trace.Report(page);
        }
    }
}

namespace Lazy_EnumeratedTwice_SecondIsForgotten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var pages = cache.TakeLazily(); // MT1002
            foreach (var page in pages)
                trace.Report(page);
            Sink.Use(pages.Count());
        }
    }
}

namespace PartReportedThenYielded.Correct
{
    class Early(Cache cache, Trace trace)
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public IEnumerable<Batch> All(long end)
        {
            for (long at = 0; at < end; at += 8)
            {
                var batch = cache.Take(at, at + 8);
                trace.ReportNonDangling(batch);
                yield return batch;
            }
        }
    }
}

namespace ReportedThenYielded.Faulty
{
    class Early(Cache cache, Trace trace)
    {
        [TracksMemory]
        public IEnumerable<Batch> All(long end)
        {
            for (long at = 0; at < end; at += 8)
            {
                var batch = cache.Take(at, at + 8);
                trace.Report(batch);
                yield return batch; // MT1004
            }
        }
    }
}

namespace PageLeaseEnumerated.Correct
{
    class C
    {
        private static IEnumerable<Lease> Pages(Cache cache, int n)
        {
            for (var i = 0; i < n; i++)
                yield return cache.RentReported();
        }

        public void M(Cache cache)
        {
            foreach (var l in Pages(cache, 3))
                using (l)
                    Console.WriteLine(l.Count);
        }
    }
}

namespace PageLeaseEnumerated.Faulty
{
    class C
    {
        private static IEnumerable<Lease> Pages(Cache cache, int n)
        {
            for (var i = 0; i < n; i++)
                yield return cache.RentReported();
        }

        public void M(Cache cache)
        {
            foreach (var l in Pages(cache, 3)) // MT2001
                Console.WriteLine(l.Count);
        }
    }
}

namespace EndlessIteratorIsFiltered.Faulty
{
    public class Reader(Cache cache, Trace trace)
    {
        public void Run(long floor)
        {
            foreach (var batch in Pending().Where(batch => batch.FirstIndex > floor)) // MT1002
                trace.Report(batch);
        }

        private IEnumerable<Batch> Pending()
        {
            while (cache.TryTake(out var batch))
                yield return batch;
        }
    }
}

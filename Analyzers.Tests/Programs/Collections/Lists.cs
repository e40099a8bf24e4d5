namespace ToArray_AliasOfTheSameElements.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            var frozen = batches.ToArray();
            batches.Clear();
            foreach (var batch in frozen)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace ToArray_TakenAfterTheListWasCleared.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1001
            batches.Clear();
            var frozen = batches.ToArray();
            foreach (var batch in frozen)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace List_EveryLeaseReportedAndDisposed.Correct
{
    class Leases
    {
        [TracksMemory]
        public List<Lease> RentMany() => new();
    }

    class C
    {
        public void M(Leases leases, Trace trace)
        {
            var rented = leases.RentMany();
            foreach (var lease in rented)
                trace.Report(lease);
            Sink.Use(rented.Count);
            foreach (var lease in rented)
                lease.Dispose();
        }
    }
}

namespace List_ReportedButNeverDisposed.Faulty
{
    class Leases
    {
        [TracksMemory]
        public List<Lease> RentMany() => new();
    }

    class C
    {
        public void M(Leases leases, Trace trace)
        {
            var rented = leases.RentMany(); // MT2001
            foreach (var lease in rented)
                trace.Report(lease);
            Sink.Use(rented.Count);
        }
    }
}

namespace List_ContinueOnEmptyBatches.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeMany())
            {
                if (batch.IsEmpty)
                {
                    continue;
                }

                trace.Report(batch);
            }
        }
    }
}

namespace List_ContinueOnOldBatches.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeMany()) // MT1002
            {
                if (batch.FirstIndex < 10)
                {
                    continue;
                }

                trace.Report(batch);
            }
        }
    }
}

namespace List_NothingLeftWhenCountIsZero.Correct
{
    class C
    {
        public bool M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            if (batches.Count == 0)
            {
                return false;
            }

            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            return true;
        }
    }
}

namespace List_LeftWhenCountIsOne.Faulty
{
    class C
    {
        public bool M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1002
            if (batches.Count <= 1)
            {
                return false;
            }

            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            return true;
        }
    }
}

namespace ListElement_ReportedBeforeItIsReplaced.Correct
{
    class Window
    {
        public void Slide(Cache cache, Trace trace)
        {
            var window = new List<Batch> { cache.Take(0, 64) };
            Sink.Use(window[0].FirstIndex);
            trace.Report(window[0]);
            window[0] = cache.Take(64, 128);
            trace.Report(window[0]);
        }
    }
}

namespace ListElement_ReplacedUnreported.Faulty
{
    class Window
    {
        public void Slide(Cache cache, Trace trace)
        {
            var window = new List<Batch> { cache.Take(0, 64) }; // MT1001
            Sink.Use(window[0].FirstIndex);
            window[0] = cache.Take(64, 128);
            trace.Report(window[0]);
        }
    }
}

namespace Enumerator_ByHand.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var enumerator = cache.TakeMany().GetEnumerator();
            while (enumerator.MoveNext())
            {
                trace.Report(enumerator.Current);
            }
        }
    }
}

namespace Enumerator_ByHandFirstOnly.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var enumerator = cache.TakeMany().GetEnumerator(); // MT1002
            if (enumerator.MoveNext())
            {
                trace.Report(enumerator.Current);
            }
        }
    }
}

namespace ForLoop_AllIndexes.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            for (var i = 0; i < batches.Count; i++)
            {
                trace.Report(batches[i]);
            }
        }
    }
}

namespace ForLoop_SkipsFirstIndex.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1002
            for (var i = 1; i < batches.Count; i++)
            {
                trace.Report(batches[i]);
            }
        }
    }
}

namespace ListInsertShifts.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var list = new List<Batch> { cache.Take(0, 1) };
            list.Insert(0, cache.Take(1, 2));
            trace.Report(list[0]);
            trace.Report(list[1]);
        }
    }
}

namespace ListInsertShiftsSame.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink, int n, bool flag)
        {
            var list = new List<Batch> { cache.Take(0, 1) }; // MT1001
            list.Insert(0, cache.Take(1, 2));
            trace.Report(list[0]);
        }
    }
}

namespace PredicateThatReports.Correct
{
    class Predicates
    {
        public int Run(Cache cache, Trace trace)
        {
            var many = cache.TakeMany();
            return many.Count(batch =>
            {
                trace.Report(batch);
                return batch.Count > 3;
            });
        }
    }
}

namespace PredicateThatReports.Faulty
{
    class Predicates
    {
        public int Run(Cache cache, Trace trace)
        {
            var many = cache.TakeMany(); // MT1002
            return many.FindIndex(batch =>
            {
                trace.Report(batch);
                return batch.Count > 3;
            });
        }
    }
}

namespace Select_WithIndexDeconstructed.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var (index, batch) in cache.TakeMany().Index())
            {
                Sink.Use(index);
                trace.Report(batch);
            }
        }
    }
}

namespace Select_WithIndexBatchDiscarded.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var (index, _) in cache.TakeMany().Index()) // MT1001
            {
                Sink.Use((trace, index));
            }
        }
    }
}

namespace ListClearedAfterReport.Correct
{
    public sealed class Buffered(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var buffer = new List<Batch>();
            for (var i = 0; i < n; i++)
            {
                buffer.Add(cache.Take(i, i + 1));
                if (buffer.Count < 8)
                    continue;
                buffer.ForEach(trace.Report);
                buffer.Clear();
            }
            buffer.ForEach(trace.Report);
        }
    }
}

namespace ListClearedAfterReport_RestForgotten.Faulty
{
    public sealed class Buffered(Cache cache, Trace trace)
    {
        public void Run(int n)
        {
            var buffer = new List<Batch>();
            for (var i = 0; i < n; i++)
            {
                buffer.Add(cache.Take(i, i + 1)); // MT1002
                if (buffer.Count < 8)
                    continue;
                buffer.ForEach(trace.Report);
                buffer.Clear();
            }
        }
    }
}

namespace AggregateOfNumbers.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M(long[] starts)
        {
            var total = 0L;
            var batches = new List<Batch>();
            foreach (var start in starts)
            {
                var batch = cache.Take(start, start + 1);
                batches.Add(batch);
                total += batch.TotalBytes;
            }
            trace.Add(total); // MT1009
            Console.WriteLine(batches.Count);
        }
    }
}

namespace AggregateOfNumbers_ResetEachIteration.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M(long[] starts)
        {
            var total = 0L;
            var batches = new List<Batch>();
            foreach (var start in starts)
            {
                var batch = cache.Take(start, start + 1); // MT1002
                batches.Add(batch);
                total = batch.TotalBytes;
            }
            trace.Add(total);
            Console.WriteLine(batches.Count);
        }
    }
}

namespace ListPassedToOwningParameter.Correct
{
    interface IMerger
    {
        void Merge([OwnsMemory] List<Batch> inputs);
        void Preview(List<Batch> inputs);
    }

    class Compaction(Cache cache, IMerger merger)
    {
        public void Run(int levels)
        {
            var inputs = new List<Batch>(levels);
            for (int level = 0; level < levels; level++)
                inputs.Add(cache.Take(level * 1000, level * 1000 + 999));
            merger.Preview(inputs);
            merger.Merge(inputs);
        }
    }
}

namespace ListOnlyPreviewed.Faulty
{
    interface IMerger
    {
        void Merge([OwnsMemory] List<Batch> inputs);
        void Preview(List<Batch> inputs);
    }

    class Compaction(Cache cache, IMerger merger)
    {
        public void Run(int levels)
        {
            var inputs = new List<Batch>(levels);
            for (int level = 0; level < levels; level++)
                inputs.Add(cache.Take(level * 1000, level * 1000 + 999)); // MT1001
            merger.Preview(inputs);
        }
    }
}

namespace List_PortionPerLoop.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            foreach (var batch in batches)
            {
                trace.ReportDangling(batch);
            }

            foreach (var batch in batches)
            {
                trace.ReportNonDangling(batch);
            }
        }
    }
}

namespace List_ReportedByTwoLoops.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            foreach (var batch in batches)
            {
                trace.Report(batch);
            }

            foreach (var batch in batches)
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace AddRange_OtherListReleased.Correct
{
    public class C
    {
        public void M(Cache cache, int n)
        {
            var ls = new List<Lease>();
            for (var i = 0; i < n; i++)
                ls.Add(cache.RentReported());
            var all = new List<Lease>();
            all.AddRange(ls);
            ls.Clear();
            all.ForEach(l => l.Dispose());
        }
    }
}

namespace AddRange_ClearedListReleased.Faulty
{
    public class C
    {
        public void M(Cache cache, int n)
        {
            var ls = new List<Lease>();
            for (var i = 0; i < n; i++)
                ls.Add(cache.RentReported()); // MT2001
            var all = new List<Lease>();
            all.AddRange(ls);
            ls.Clear();
            ls.ForEach(l => l.Dispose());
            Sink.Use(all.Count);
        }
    }
}

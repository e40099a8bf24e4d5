namespace Concat_BothSourcesReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var low = cache.TakeMany();
            var high = cache.TakeArray();
            foreach (var batch in low.Concat(high))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Concat_OneSourceReportedBefore.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var low = cache.TakeMany();
            var high = cache.TakeArray();
            foreach (var batch in high)
            {
                trace.Report(batch);
            }

            foreach (var batch in low.Concat(high))
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace LazySelect_ReportEnumerated.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int[] numbers)
        {
            var batches = cache.TakeMany();
            var sizes = batches.Select(batch =>
            {
                trace.Report(batch);
                return batch.Count;
            });
            Console.WriteLine(sizes.Sum());
        }
    }
}

namespace LazySelect_ReportNeverEnumerated.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int[] numbers)
        {
            var batches = cache.TakeMany();
            var sizes = batches.Select(batch =>
            {
                trace.Report(batch);
                return batch.Count;
            });
            Console.WriteLine(sizes.GetType().Name); // MT5001
        }
    }
}

namespace ReportingSelect_MaterializedThenReadTwice.Correct
{
    class Stats(Cache cache, Trace trace)
    {
        public void Refresh()
        {
            var copies = cache.TakeMany();
            var counts = copies
                .Select(c =>
                {
                    trace.Report(c);
                    return c.Count;
                })
                .ToArray();
            Console.WriteLine(counts.Sum());
            Console.WriteLine(counts.Max());
        }
    }
}

namespace ReportingSelect_EnumeratedTwice.Faulty
{
    class Stats(Cache cache, Trace trace)
    {
        public void Refresh()
        {
            var copies = cache.TakeMany();
            var counts = copies.Select(c =>
            {
                trace.Report(c); // MT1004
                return c.Count;
            });
            Console.WriteLine(counts.Sum());
            Console.WriteLine(counts.Max());
        }
    }
}

namespace AnyGuard_AnyAtAll.Correct
{
    public sealed class AnyGuard
    {
        public void Run(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            if (!batches.Any())
                return;
            batches.ForEach(batch => trace.Report(batch));
        }
    }
}

namespace AnyGuard_AnyLarge.Faulty
{
    public sealed class AnyGuard
    {
        public void Run(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1002
            if (!batches.Any(batch => batch.Count > 5))
                return;
            batches.ForEach(batch => trace.Report(batch));
        }
    }
}

namespace SelectMany_FlattensAll.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[][] groups = [cache.TakeArray(), cache.TakeArray()];
            foreach (var batch in groups.SelectMany(group => group))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace SelectMany_TakesOnePerGroup.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch[][] groups = [cache.TakeArray()]; // MT1002
            foreach (var batch in groups.SelectMany(group => group.Take(1)))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace OrderBy_AllReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeMany().OrderBy(batch => batch.FirstIndex))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Where_OnlySomeReported.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            foreach (var batch in cache.TakeMany().Where(batch => batch.FirstIndex > 4)) // MT1002
            {
                trace.Report(batch);
            }
        }
    }
}

namespace SelectReportsAndIsEnumerated.Correct
{
    class Projected
    {
        public List<int> Counts(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            var counts = batches.Select(b =>
            {
                trace.Report(b);
                return b.Count;
            });
            return counts.ToList();
        }
    }
}

namespace SelectReportsButIsNotEnumerated.Faulty
{
    class Projected
    {
        public int Counts(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1001
            var counts = batches.Select(b =>
            {
                trace.Report(b);
                return b.Count;
            });
            return batches.Count;
        }
    }
}

namespace Skip_FirstReportedByIndex.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany();
            trace.Report(batches[0]);
            foreach (var batch in batches.Skip(1))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Skip_FirstForgotten.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batches = cache.TakeMany(); // MT1002
            foreach (var batch in batches.Skip(1))
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Top_ThreeUsedRestReleased.Correct
{
    public class C(Cache cache)
    {
        public void M(int n, Action<Lease> use)
        {
            var all = Enumerable.Range(0, n).Select(_ => cache.RentReported()).OrderByDescending(l => l.Count).ToList();
            foreach (var l in all.Skip(3))
                l.Dispose();
            foreach (var l in all.Take(3))
            {
                use(l);
                l.Dispose();
            }
        }
    }
}

namespace Top_ThreeUsedOnlyRestReleased.Faulty
{
    public class C(Cache cache)
    {
        public void M(int n, Action<Lease> use)
        {
            var all = Enumerable.Range(0, n).Select(_ => cache.RentReported()).OrderByDescending(l => l.Count).ToList();
            foreach (var l in all.Skip(3)) // MT5001
                l.Dispose();
            foreach (var l in all.Take(3))
                use(l);
        }
    }
}

namespace Array_FilledThenReported.Correct
{
    class Shards(Cache[] caches, Trace trace)
    {
        public int Collect()
        {
            var parts = new Batch[caches.Length];
            for (var i = 0; i < caches.Length; i++)
                parts[i] = caches[i].Take();
            foreach (var part in parts)
                trace.Report(part);
            return parts.Sum(p => p.Count);
        }
    }
}

namespace Array_SmallPartsSkipped.Faulty
{
    class Shards(Cache[] caches, Trace trace)
    {
        public int Collect()
        {
            var parts = new Batch[caches.Length];
            for (var i = 0; i < caches.Length; i++)
                parts[i] = caches[i].Take(); // MT1002
            foreach (var part in parts.Where(p => p.Count > 4))
                trace.Report(part);
            return parts.Sum(p => p.Count);
        }
    }
}

namespace Select_MaterialisedOnce.Correct
{
    class TwiceEnumerated(Cache cache, Trace trace)
    {
        public double Run()
        {
            var batches = cache.TakeMany();
            var counts = batches
                .Select(batch =>
                {
                    trace.Report(batch);
                    return batch.Count;
                })
                .ToArray();
            return counts.Sum() / (double)counts.Max();
        }
    }
}

namespace Select_EnumeratedTwice.Faulty
{
    class TwiceEnumerated(Cache cache, Trace trace)
    {
        public double Run()
        {
            var batches = cache.TakeMany();
            var counts = batches.Select(batch =>
            {
                trace.Report(batch); // MT1004
                return batch.Count;
            });
            return counts.Sum() / (double)counts.Max();
        }
    }
}

namespace SelectMany_BothLists.Correct
{
    public class C
    {
        public void M(Cache cache, int n)
        {
            var ls = new List<Lease>();
            for (var i = 0; i < n; i++)
                ls.Add(cache.RentReported());
            var lists = new[]
            {
                ls,
                new List<Lease> { cache.RentReported() },
            };
            foreach (var l in lists.SelectMany(x => x))
                l.Dispose();
        }
    }
}

namespace SelectMany_OneOfEach.Faulty
{
    public class C
    {
        public void M(Cache cache, int n)
        {
            var ls = new List<Lease>();
            for (var i = 0; i < n; i++)
                ls.Add(cache.RentReported()); // MT2001
            var lists = new[] { ls, new List<Lease>() };
            foreach (var l in lists.SelectMany(x => x.Take(1)))
                l.Dispose();
        }
    }
}

namespace SumOfBatchesKeepsOnlyTheLast.Correct
{
    class Merger(Cache cache, Trace trace)
    {
        public int Merge()
        {
            var parts = cache.TakeMany();
            long total = 0;
            for (var i = 0; i < parts.Count; i++)
                total += parts[i].TotalBytes;
            trace.Add(total); // MT1009
            return parts.Sum(p => p.Count);
        }
    }
}

namespace SumOfBatchesKeepsOnlyTheLast.Faulty
{
    class Merger(Cache cache, Trace trace)
    {
        public int Merge()
        {
            var parts = cache.TakeMany(); // MT1003
            long total = 0;
            for (var i = 0; i < parts.Count; i++)
                total = parts[i].TotalBytes;
            trace.Add(total);
            return parts.Sum(p => p.Count);
        }
    }
}

namespace Linq_SelectReportReturns.Correct
{
    class C
    {
        void M(Cache cache, Trace trace)
        {
            var sizes = cache
                .TakeMany()
                .Select(b =>
                {
                    trace.Report(b);
                    return b.Count;
                })
                .ToArray();
            Console.WriteLine(sizes.Length);
        }
    }
}

namespace Linq_SelectReportNotEnumerated.Faulty
{
    class C
    {
        void M(Cache cache, Trace trace)
        {
            var sizes = cache // MT1001
                .TakeMany()
                .Select(b =>
                {
                    trace.Report(b);
                    return b.Count;
                });
            Console.WriteLine(sizes is null);
        }
    }
}

namespace QueryWithLet.Correct
{
    class Queries
    {
        public long Run(Cache cache, Trace trace)
        {
            var sizes = from batch in cache.TakeMany() let bytes = batch.TotalBytes select bytes;
            trace.Add(sizes.Sum()); // MT1009
            return 0;
        }
    }
}

namespace QueryWithLet.Faulty
{
    class Queries
    {
        public long Run(Cache cache, Trace trace)
        {
            var sizes = from batch in cache.TakeMany() where batch.Count > 3 let bytes = batch.TotalBytes select bytes; // MT1003
            trace.Add(sizes.Sum());
            return 0;
        }
    }
}

namespace SortedCopiesAreReportedByPosition.Correct
{
    class Queries
    {
        public void Run(Cache cache, Trace trace)
        {
            var sorted = new[] { cache.Take(), cache.Take(1, 2) }.OrderBy(batch => batch.FirstIndex).ToArray();
            trace.Report(sorted[0]);
            trace.Report(sorted[1]);
        }
    }
}

namespace SortedCopiesAreReportedByNameAndPosition.Faulty
{
    class Queries
    {
        public void Run(Cache cache, Trace trace)
        {
            var one = cache.Take();
            var sorted = new[] { one, cache.Take(1, 2) }.OrderBy(batch => batch.FirstIndex).ToArray(); // MT5001 MT5001
            trace.Report(one);
            trace.Report(sorted[1]);
        }
    }
}

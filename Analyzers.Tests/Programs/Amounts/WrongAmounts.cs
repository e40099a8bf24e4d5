namespace Amount_SumOfSizes.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(batch.Sum(record => record.Size));
        }
    }
}

namespace Amount_SumOfAnotherProperty.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(batch.Sum(record => record.Index)); // MT1005
        }
    }
}

namespace CheckedNarrow.Correct
{
    class C
    {
        public void M(Cache cache, Meter meter)
        {
            var batch = cache.Take();
            meter.Add(checked((int)batch.TotalBytes));
        }

        public class Meter
        {
            public void Add([ReportsMemory] int bytes) { }
        }
    }
}

namespace Narrow.Faulty
{
    class C
    {
        public void M(Cache cache, Meter meter)
        {
            var batch = cache.Take();
            meter.Add((int)batch.TotalBytes); // MT1005
        }

        public class Meter
        {
            public void Add([ReportsMemory] int bytes) { }
        }
    }
}

namespace TrimThroughDelegate_SizeReadAfter.Correct
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take();
            Action compact = batch.Trim;
            compact();
            var bytes = batch.TotalBytes;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace TrimThroughDelegate_SizeReadBefore.Faulty
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Run()
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            Action compact = batch.Trim;
            compact();
            trace.Add(bytes); // MT1005
        }
    }
}

namespace SubtractedWhereItShouldBeAdded.Correct
{
    class Puller(Cache cache, Trace trace)
    {
        public long Pull(long at)
        {
            var batch = cache.Take(at, at + 10);
            trace.Add(batch.TotalBytes); // MT1009
            return batch.FirstIndex;
        }
    }
}

namespace SubtractedWhereItShouldBeAdded.Faulty
{
    class Puller(Cache cache, Trace trace)
    {
        public long Pull(long at)
        {
            var batch = cache.Take(at, at + 10);
            trace.Add(-batch.TotalBytes); // MT1005
            return batch.FirstIndex;
        }
    }
}

namespace StaticFuncField.Correct
{
    class C
    {
        private static readonly Func<Record, long> SizeOf = r => r.Size;

        public void M(Cache cache, Trace trace) => trace.Add(cache.Take().Sum(SizeOf)); // MT5001
    }
}

namespace StaticFuncFieldWrong.Faulty
{
    class C
    {
        private static readonly Func<Record, long> SizeOf = r => r.Index;

        public void M(Cache cache, Trace trace) => trace.Add(cache.Take().Sum(SizeOf)); // MT5001
    }
}

namespace ArithmeticOfParts_AddsDangling.Correct
{
    public sealed class Parts
    {
        public void Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var (dangling, attached) = (batch.DanglingBytes, batch.NonDanglingBytes);
            trace.Add(attached + dangling); // MT1009
        }
    }
}

namespace ArithmeticOfParts_SubtractsDangling.Faulty
{
    public sealed class Parts
    {
        public void Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var (dangling, attached) = (batch.DanglingBytes, batch.NonDanglingBytes);
            trace.Add(attached - dangling); // MT1005
        }
    }
}

namespace Aggregate_SumOfBytes.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M() => trace.Add(cache.TakeMany().Aggregate(0L, (sum, b) => sum + b.TotalBytes)); // MT1009
    }
}

namespace Aggregate_SumOfCounts.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M() => trace.Add(cache.TakeMany().Aggregate(0L, (sum, b) => sum + b.Count)); // MT1005
    }
}

namespace KilobytesReported.Correct
{
    class Exporter(Cache cache, Trace trace, TextWriter log)
    {
        public void Export()
        {
            var batch = cache.Take();
            var kb = batch.TotalBytes / 1024;
            log.WriteLine($"exporting {kb} KiB");
            trace.Add(batch.TotalBytes); // MT1009
        }
    }
}

namespace KilobytesReported.Faulty
{
    class Exporter(Cache cache, Trace trace, TextWriter log)
    {
        public void Export()
        {
            var batch = cache.Take();
            var kb = batch.TotalBytes / 1024;
            log.WriteLine($"exporting {kb} KiB");
            trace.Add(kb); // MT1005
        }
    }
}

namespace EstimateByAverageSize.Correct
{
    class Broker(Cache cache, Trace trace)
    {
        const int AverageRecord = 256;
        public Batch? Last;

        public int Deliver(long from, long to)
        {
            var batch = cache.Take(from, to);
            var size = batch.TotalBytes;
            trace.Add(size); // MT1009
            return batch.Count;
        }
    }
}

namespace EstimateByAverageSize.Faulty
{
    class Broker(Cache cache, Trace trace)
    {
        const int AverageRecord = 256;
        public Batch? Last;

        public int Deliver(long from, long to)
        {
            var batch = cache.Take(from, to);
            var size = batch.Count * AverageRecord;
            trace.Add(size); // MT1005
            return batch.Count;
        }
    }
}

namespace ChargeDelegate_GetsBytes.Correct
{
    delegate void Charge([ReportsMemory] long bytes);

    class Row
    {
        [MemoryBytes]
        public int Bytes => 0;
        public int Columns => 0;
    }

    interface ITable
    {
        [TracksMemory]
        Row Copy(long key);
    }

    class RowReader(ITable table, Charge charge)
    {
        public int Columns(long key)
        {
            var row = table.Copy(key);
            charge(row.Bytes);
            return row.Columns;
        }
    }
}

namespace ChargeDelegate_GetsColumns.Faulty
{
    delegate void Charge([ReportsMemory] long bytes);

    class Row
    {
        [MemoryBytes]
        public int Bytes => 0;
        public int Columns => 0;
    }

    interface ITable
    {
        [TracksMemory]
        Row Copy(long key);
    }

    class RowReader(ITable table, Charge charge)
    {
        public int Columns(long key)
        {
            var row = table.Copy(key);
            charge(row.Columns); // MT1005
            return row.Columns;
        }
    }
}

namespace SizeOfEach.Correct
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            Batch old = cache.Take(0, 5),
                next = cache.Take(5, 9);
            long size = old.TotalBytes;
            old = next;
            trace.Add(size); // MT1009
            trace.Report(old);
        }
    }
}

namespace SizeOfOtherAfterSwap.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public void M()
        {
            Batch old = cache.Take(0, 5),
                next = cache.Take(5, 9);
            long size = old.TotalBytes;
            trace.Report(old);
            trace.Add(size); // MT1004
            old = next;
            trace.Report(old);
        }
    }
}

namespace AddedAsItShouldBe.Correct
{
    class Importer(Cache cache, Trace trace)
    {
        public void Import()
        {
            var batch = cache.Take();
            Sink.Use(batch.FirstIndex);
            trace.Add(batch.TotalBytes); // MT1009
        }
    }
}

namespace SubtractedInsteadOfAdded.Faulty
{
    class Importer(Cache cache, Trace trace)
    {
        public void Import()
        {
            var batch = cache.Take();
            Sink.Use(batch.FirstIndex);
            trace.Subtract(batch.TotalBytes); // MT1005
        }
    }
}

namespace EntryCountIsReported.Correct
{
    class Page
    {
        public int RowCount => 0;

        [MemoryBytes]
        public long ByteCount => 0;
    }

    class PageCache
    {
        [TracksMemory]
        public Page CopyPage(int id) => new();
    }

    class Budget
    {
        public void Consume([ReportsMemory] long amount) { }
    }

    class Scan(PageCache pages, Budget budget)
    {
        public int Rows(int id)
        {
            var page = pages.CopyPage(id);
            budget.Consume(page.ByteCount);
            return page.RowCount;
        }
    }
}

namespace EntryCountIsReported.Faulty
{
    class Page
    {
        public int RowCount => 0;

        [MemoryBytes]
        public long ByteCount => 0;
    }

    class PageCache
    {
        [TracksMemory]
        public Page CopyPage(int id) => new();
    }

    class Budget
    {
        public void Consume([ReportsMemory] long amount) { }
    }

    class Scan(PageCache pages, Budget budget)
    {
        public int Rows(int id)
        {
            var page = pages.CopyPage(id);
            budget.Consume(page.RowCount); // MT1005
            return page.RowCount;
        }
    }
}

namespace LinqRecordSizes.Correct
{
    class C
    {
        private record Row(long Id, long Bytes);

        public void M(Cache[] caches, Trace t)
        {
            var rows = (from c in caches let b = c.Take() select new Row(b.FirstIndex, b.TotalBytes)).ToList();
            t.Add(rows.Sum(r => r.Bytes)); // MT1009
        }
    }
}

namespace LinqRecordSizesWrong.Faulty
{
    class C
    {
        private record Row(long Id, long Bytes);

        public void M(Cache[] caches, Trace t)
        {
            var rows = (from c in caches let b = c.Take() select new Row(b.FirstIndex, b.TotalBytes)).ToList();
            t.Add(rows.Sum(r => r.Id)); // MT1005
        }
    }
}

namespace Amount_NarrowedChecked.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(checked((int)batch.TotalBytes)); // MT1009
        }
    }
}

namespace Amount_NarrowedUnchecked.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add((int)batch.TotalBytes); // MT1005
        }
    }
}

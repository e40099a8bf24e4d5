namespace Foreach_SplitByFirstIndexAndBothAdded.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            long dangling = 0,
                shared = 0;
            foreach (var record in batch)
            {
                if (record.Index < cache.FirstIndex)
                    dangling += record.Size;
                else
                    shared += record.Size;
            }
            trace.Add(dangling);
            trace.Add(shared);
        }
    }
}

namespace Foreach_SplitByFirstIndexButOnlyDanglingAdded.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            long dangling = 0,
                shared = 0;
            foreach (var record in batch)
            {
                if (record.Index < cache.FirstIndex)
                    dangling += record.Size;
                else
                    shared += record.Size;
            }
            Sink.Use(shared);
            trace.Add(dangling);
        }
    }
}

namespace For_WholeCopyAfterABinarySearchForSomethingElse.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            int low = 0,
                high = batch.Count;
            while (low < high)
            {
                int middle = (low + high) / 2;
                if (batch[middle].Index < cache.FirstIndex)
                    low = middle + 1;
                else
                    high = middle;
            }
            Sink.Use(low);
            long bytes = 0;
            for (int i = 0; i < batch.Count; i++)
                bytes += batch[i].Size;
            trace.Add(bytes);
        }
    }
}

namespace For_BinarySearchedPrefix.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            int low = 0,
                high = batch.Count;
            while (low < high)
            {
                int middle = (low + high) / 2;
                if (batch[middle].Index < cache.FirstIndex) // MT5001
                    low = middle + 1;
                else
                    high = middle;
            }
            long bytes = 0;
            for (int i = 0; i < low; i++)
                bytes += batch[i].Size;
            trace.Add(bytes);
        }
    }
}

namespace LoopSumBackwards.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            long sum = 0;
            for (var i = batch.Count - 1; i >= 0; i--)
                sum += batch[i].Size;
            trace.Add(sum);
        }
    }
}

namespace LoopSumBackwardsWithoutFirst.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            long sum = 0;
            for (var i = batch.Count - 1; i > 0; i--)
                sum += batch[i].Size;
            trace.Add(sum);
        }
    }
}

namespace LinqSumOfLaterTermsOnly.Correct
{
    class TermView(Cache cache, Trace trace)
    {
        public long Newest(long term)
        {
            var batch = cache.Take();
            trace.Add(batch.Sum(r => r.Size));
            return batch.Where(r => r.Term >= term).Max(r => r.Index);
        }
    }
}

namespace LinqSumOfLaterTermsOnly.Faulty
{
    class TermView(Cache cache, Trace trace)
    {
        public long Newest(long term)
        {
            var batch = cache.Take(); // MT1003
            trace.Add(batch.Where(r => r.Term >= term).Sum(r => r.Size));
            return batch.Where(r => r.Term >= term).Max(r => r.Index);
        }
    }
}

namespace Helper_PrivateMeasureCountsEverything.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add(Measure(batch));
        }

        private static long Measure(Batch batch)
        {
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            return bytes;
        }
    }
}

namespace Helper_PrivateMeasureCountsDanglingOnly.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            trace.Add(Measure(batch, cache.FirstIndex));
        }

        private static long Measure(Batch batch, long first)
        {
            long bytes = 0;
            foreach (var record in batch)
                if (record.Index < first)
                    bytes += record.Size;
            return bytes;
        }
    }
}

namespace Range_SumOverWholeCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(10, 20);
            var window = batch[1..];
            Sink.Use(window.Count);
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            trace.Add(bytes);
        }
    }
}

namespace Range_SumOverSlice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(10, 20);
            var window = batch[1..]; // MT5001
            Sink.Use(window.Count);
            long bytes = 0;
            foreach (var record in window)
                bytes += record.Size;
            trace.Add(bytes);
        }
    }
}

namespace Foreach_EntriesOfTheCacheSkippedAfterTheyAreAdded.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            Batch batch = cache.Take();
            var first = cache.FirstIndex;
            var bytes = 0L;
            foreach (Record record in batch)
            {
                bytes += record.Size;
                if (record.Index >= first)
                    continue;
                Sink.Use(record.Index);
            }
            trace.Add(bytes);
        }
    }
}

namespace Foreach_EntriesOfTheCacheSkippedByContinue.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            Batch batch = cache.Take(); // MT1003
            var first = cache.FirstIndex;
            var dangling = 0L;
            foreach (Record record in batch)
            {
                if (record.Index >= first)
                    continue;
                dangling += record.Size;
            }
            trace.Add(dangling);
        }
    }
}

namespace AddInLoop_EveryEntryAdded.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            foreach (var record in batch)
                trace.Add(record.Size);
        }
    }
}

namespace AddInLoop_OnlyEntriesBelowFirstIndexAdded.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            foreach (var record in batch)
            {
                if (record.Index < cache.FirstIndex)
                    trace.Add(record.Size);
            }
        }
    }
}

namespace QuerySyntaxSum.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Add((from r in batch select r.Size).Sum());
        }
    }
}

namespace QuerySyntaxWhere.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1003
            trace.Add((from r in batch where r.Term > 0 select r.Size).Sum());
        }
    }
}

namespace LinqSumAfterSelect.Correct
{
    class Sizer(Cache cache, Trace trace)
    {
        public void Size()
        {
            var batch = cache.Take();
            var bytes = batch.Select(r => r.Size).Sum();
            trace.Add(bytes);
        }
    }
}

namespace LinqSumAfterSkip.Faulty
{
    class Sizer(Cache cache, Trace trace)
    {
        public void Size(int applied)
        {
            var batch = cache.Take(); // MT1003
            var bytes = batch.Skip(applied).Select(r => r.Size).Sum();
            trace.Add(bytes);
        }
    }
}

namespace Foreach_EveryEntrySummed.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(1, 9);
            long bytes = 0;
            foreach (var record in batch)
            {
                bytes += record.Size;
            }
            trace.Add(bytes);
        }
    }
}

namespace Foreach_OnlyEntriesBelowFirstIndexSummed.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            var batch = cache.Take(1, 9); // MT1003
            long bytes = 0;
            foreach (var record in batch)
            {
                if (record.Index < cache.FirstIndex)
                    bytes += record.Size;
            }
            trace.Add(bytes);
        }
    }
}

namespace GroupedByTermSumOfLargeGroups.Correct
{
    class Terms(Cache cache, Trace trace)
    {
        public int Count()
        {
            var batch = cache.Take();
            long bytes = 0;
            var terms = 0;
            foreach (var group in batch.GroupBy(r => r.Term))
            {
                terms++;
                bytes += group.Sum(r => r.Size);
            }
            trace.Add(bytes);
            return terms;
        }
    }
}

namespace GroupedByTermSumOfLargeGroups.Faulty
{
    class Terms(Cache cache, Trace trace)
    {
        public int Count()
        {
            var batch = cache.Take(); // MT1002
            long bytes = 0;
            var terms = 0;
            foreach (var group in batch.GroupBy(r => r.Term))
            {
                terms++;
                if (group.Count() > 1)
                    bytes += group.Sum(r => r.Size);
            }
            trace.Add(bytes);
            return terms;
        }
    }
}

namespace QuerySyntaxWithWhere.Correct
{
    class Linq(Cache cache, Trace trace)
    {
        public long Total(long term)
        {
            var batch = cache.Take();
            var sizes = from r in batch select r.Size;
            var total = sizes.Sum();
            trace.Add(total);
            return total;
        }
    }
}

namespace QuerySyntaxWithWhere.Faulty
{
    class Linq(Cache cache, Trace trace)
    {
        public long Total(long term)
        {
            var batch = cache.Take(); // MT1003
            var sizes = from r in batch where r.Term == term select r.Size;
            var total = sizes.Sum();
            trace.Add(total);
            return total;
        }
    }
}

namespace EmptySkipped.Correct
{
    public sealed class NonEmpty(Cache cache, MemoryTrace trace)
    {
        public void Run()
        {
            long total = 0;
            foreach (var record in cache.Take())
            {
                if (record.Size == 0)
                    continue;
                total += record.Size;
            }
            trace.Add(total);
            trace.Subtract(total);
        }
    }
}

namespace EmptySkipped.Faulty
{
    public sealed class NonEmpty(Cache cache, MemoryTrace trace)
    {
        public void Run()
        {
            long total = 0;
            foreach (var record in cache.Take()) // MT1003
            {
                if (record.Term == 0)
                    continue;
                total += record.Size;
            }
            trace.Add(total);
            trace.Subtract(total);
        }
    }
}

namespace RangeIsCountedAfterItsInsertion.Correct
{
    public sealed class Outbox
    {
        private readonly List<byte[]> _frames = [];

        [CountsMemory]
        private long _bytes;

        public void Put(byte[] frame)
        {
            _frames.Add(frame);
            _bytes += frame.Length;
        }

        public void PutBoth(byte[] head, byte[] body)
        {
            byte[][] both = [head, body];
            _frames.AddRange(both);
            foreach (var frame in both)
                _bytes += frame.Length;
        }
    }
}

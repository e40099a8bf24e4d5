namespace Apply_SwitchOnKind.Correct
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(string kind, long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            switch (kind)
            {
                case "a":
                    trace.Report(batch);
                    break;
                case "b":
                    trace.Report(batch);
                    break;
                default:
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace Apply_SwitchMissesDefault.Faulty
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(string kind, long first, long end)
        {
            using var batch = cache.CopyRange(first, end); // MT1002
            switch (kind)
            {
                case "a":
                    trace.Report(batch);
                    break;
                case "b":
                    trace.Report(batch);
                    break;
            }
        }
    }
}

namespace OwnTypes_ReportedBeforeTheTest.Correct
{
    public sealed class CachedEntries
    {
        public long FirstIndex => 0;

        [MemoryBytes]
        public long TotalBytes => 0;
    }

    public sealed class EntryCache
    {
        [TracksMemory]
        public CachedEntries CopyRange(long first, long end) => new();
    }

    public sealed class MemoryTrace
    {
        public void Add([ReportsMemory] long bytes) { }
    }

    class Store
    {
        public CachedEntries? Fetch(EntryCache cache, MemoryTrace trace, long first, long end)
        {
            var entries = cache.CopyRange(first, end);
            trace.Add(entries.TotalBytes);
            if (entries.FirstIndex > first)
                return null;
            return entries;
        }
    }
}

namespace OwnTypes_ReportSkippedForOldEntries.Faulty
{
    public sealed class CachedEntries
    {
        public long FirstIndex => 0;

        [MemoryBytes]
        public long TotalBytes => 0;
    }

    public sealed class EntryCache
    {
        [TracksMemory]
        public CachedEntries CopyRange(long first, long end) => new();
    }

    public sealed class MemoryTrace
    {
        public void Add([ReportsMemory] long bytes) { }
    }

    class Store
    {
        public CachedEntries? Fetch(EntryCache cache, MemoryTrace trace, long first, long end)
        {
            var entries = cache.CopyRange(first, end); // MT1002
            if (entries.FirstIndex > first)
                return null;
            trace.Add(entries.TotalBytes);
            return entries;
        }
    }
}

namespace Apply_PassedToTask.Correct
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public Task Run(long first, long end)
        {
            var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            return Task.Run(() =>
            {
                using (batch)
                    Console.WriteLine(batch.Count);
            });
        }
    }
}

namespace Apply_PassedToTaskUnreleased.Faulty
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public Task Run(long first, long end)
        {
            var batch = cache.CopyRange(first, end); // MT2001
            trace.Report(batch);
            return Task.Run(() => Console.WriteLine(batch.Count));
        }
    }
}

namespace Runtime_ReportedAndDisposed.Correct
{
    class C
    {
        public void M(EntryCache cache, MemoryTrace trace)
        {
            using var copy = cache.CopyRange(1, 9);
            trace.Report(copy);
        }
    }
}

namespace Runtime_AddedAndDisposed.Faulty
{
    class C
    {
        public void M(EntryCache cache, MemoryTrace trace)
        {
            using var copy = cache.CopyRange(1, 9); // MT2001
            trace.Add(copy.TotalBytes);
        }
    }
}

namespace Property_LazyMemo.Correct
{
    class Apply(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _last;

        public void Next(long first, long end)
        {
            _last?.Dispose();
            _last = null;
            var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            _last = batch;
        }

        public void Dispose()
        {
            _last?.Dispose();
            _last = null;
        }
    }
}

namespace Property_OverwrittenWithoutRelease.Faulty
{
    class Apply(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _last;

        public void Next(long first, long end)
        {
            var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            _last = batch; // MT2001
        }

        public void Dispose() => _last?.Dispose();
    }
}

namespace Array_AllRecordsSummed.Correct
{
    class EntryCache
    {
        [TracksMemory]
        public Record[] CopyRange(long first, long end) => null!;
    }

    class Apply
    {
        void Send(EntryCache cache, Trace trace)
        {
            Record[] entries = cache.CopyRange(1, 10);
            long bytes = 0;
            foreach (var entry in entries)
                bytes += entry.Size;
            trace.Add(bytes);
            trace.Subtract(bytes);
        }
    }
}

namespace Array_RecordsBelowFirstIndexSummed.Faulty
{
    class EntryCache
    {
        public long FirstIndex => 7;

        [TracksMemory]
        public Record[] CopyRange(long first, long end) => null!;
    }

    class Apply
    {
        void Send(EntryCache cache, Trace trace)
        {
            Record[] entries = cache.CopyRange(1, 10); // MT1003
            long bytes = 0;
            foreach (var entry in entries)
                if (entry.Index < cache.FirstIndex)
                    bytes += entry.Size;
            trace.Add(bytes);
            trace.Subtract(bytes);
        }
    }
}

namespace AsyncApply_ReleasedAfterAwait.Correct
{
    public sealed class AsyncApplier(EntryCache cache, MemoryTrace trace, Func<CachedEntries, Task> apply)
    {
        public async Task RunAsync(long from, long to, CancellationToken token)
        {
            while (!token.IsCancellationRequested && from < to)
            {
                using var copy = cache.CopyRange(from, to);
                trace.Report(copy);
                await apply(copy).ConfigureAwait(false);
                from = copy.EndIndex;
            }
        }
    }
}

namespace AsyncApply_ReportedAfterAwait.Faulty
{
    public sealed class AsyncApplier(EntryCache cache, MemoryTrace trace, Func<CachedEntries, Task> apply)
    {
        public async Task RunAsync(long from, long to, CancellationToken token)
        {
            while (!token.IsCancellationRequested && from < to)
            {
                using var copy = cache.CopyRange(from, to); // MT1006
                await apply(copy).ConfigureAwait(false);
                trace.Report(copy);
                from = copy.EndIndex;
            }
        }
    }
}

namespace Batches_ListReportedAndReleased.Correct
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(long[] starts)
        {
            var batches = new List<CachedEntries>();
            foreach (var start in starts)
            {
                var batch = cache.CopyRange(start, start + 64);
                trace.Report(batch);
                batches.Add(batch);
            }

            foreach (var batch in batches)
                batch.Dispose();
        }
    }
}

namespace Batches_ListNeverReleased.Faulty
{
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(long[] starts)
        {
            var batches = new List<CachedEntries>();
            foreach (var start in starts)
            {
                var batch = cache.CopyRange(start, start + 64); // MT2001
                batches.Add(batch);
                trace.Report(batch);
            }
            Console.WriteLine(batches.Count);
        }
    }
}

namespace SpanReadBeforeDispose.Correct
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        public void M(bool f, bool g, int n)
        {
            var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            var span = entries.Span;
            Console.WriteLine(span.Length);
            entries.Dispose();
        }
    }
}

namespace SpanReadAfterDispose.Faulty
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        public void M(bool f, bool g, int n)
        {
            var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            var span = entries.Span;
            entries.Dispose();
            Console.WriteLine(span.Length); // MT2005
        }
    }
}

namespace MergedTerms.Correct
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        public int M(bool f, bool g, int n)
        {
            using var left = cache.CopyRange(1, 5);
            using var right = cache.CopyRange(5, 9);
            trace.Report(left);
            trace.Report(right);
            return left.Concat(right).Select(entry => entry.Term).Distinct().Count();
        }
    }
}

namespace MergedTerms_RightNotReported.Faulty
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        public int M(bool f, bool g, int n)
        {
            using var left = cache.CopyRange(1, 5);
            using var right = cache.CopyRange(5, 9); // MT1001
            trace.Report(left);
            return left.Concat(right).Select(entry => entry.Term).Distinct().Count();
        }
    }
}

namespace ReportedReader_AnnotatedNone.Correct
{
    sealed class ReportingReader(EntryCache cache, MemoryTrace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public CachedEntries Read(long first, long end)
        {
            var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            return entries;
        }
    }

    sealed class User(ReportingReader reader)
    {
        public int Count()
        {
            using var entries = reader.Read(1, 9);
            return entries.Count;
        }
    }
}

namespace ReportedReader_UserReportsAgain.Faulty
{
    sealed class ReportingReader(EntryCache cache, MemoryTrace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public CachedEntries Read(long first, long end)
        {
            var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            return entries;
        }
    }

    sealed class User(ReportingReader reader, MemoryTrace trace)
    {
        public int Count()
        {
            using var entries = reader.Read(1, 9);
            trace.Report(entries); // MT1004
            return entries.Count;
        }
    }
}

namespace ReportToOptionalTrace.Correct
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        private void Count(CachedEntries entries, MemoryTrace? other = null)
        {
            if (other is not null)
                other.Report(entries);
            else
                trace.Report(entries);
        }

        public void M(bool f, bool g, int n)
        {
            using var entries = cache.CopyRange(1, 9);
            Count(entries);
        }
    }
}

namespace ReportOnlyToOptionalTrace.Faulty
{
    class C(EntryCache cache, MemoryTrace trace)
    {
        private void Count(CachedEntries entries, MemoryTrace? other = null)
        {
            if (other is not null)
                other.Report(entries);
        }

        public void M(bool f, bool g, int n)
        {
            using var entries = cache.CopyRange(1, 9); // MT1001
            Count(entries);
        }
    }
}

namespace SwitchOnCount_NoneAndOneAndMore.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public long Read(long from, long to)
        {
            using var copy = cache.CopyRange(from, to);
            switch (copy.Count)
            {
                case 0:
                    return -1;
                case 1:
                    trace.Report(copy);
                    return copy[0].Term;
                default:
                    trace.Report(copy);
                    return copy[^1].Term;
            }
        }
    }
}

namespace SwitchOnCount_OneForgotten.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public long Read(long from, long to)
        {
            using var copy = cache.CopyRange(from, to); // MT1002
            switch (copy.Count)
            {
                case 0:
                    return -1;
                case 1:
                    return copy[0].Term;
                default:
                    trace.Report(copy);
                    return copy[^1].Term;
            }
        }
    }
}

namespace RuntimeRangeCopied_UsingWithReport.Correct
{
    public sealed class Applier
    {
        public long Apply(EntryCache cache, MemoryTrace trace, long first, long end)
        {
            using var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            var term = 0L;
            foreach (var entry in entries)
                term = Math.Max(term, entry.Term);
            return term;
        }
    }
}

namespace RuntimeRangeCopied_UsingWithoutReport.Faulty
{
    public sealed class Applier
    {
        public long Apply(EntryCache cache, MemoryTrace trace, long first, long end)
        {
            using var entries = cache.CopyRange(first, end); // MT1001
            var term = 0L;
            foreach (var entry in entries)
                term = Math.Max(term, entry.Term);
            return term;
        }
    }
}

namespace RuntimeCopyEndsWithoutDispose.Correct
{
    class Peeker(EntryCache cache, MemoryTrace trace)
    {
        public long LastTerm(long first, long end)
        {
            using var copy = cache.CopyRange(first, end);
            trace.Report(copy);
            return copy[copy.Count - 1].Term;
        }
    }
}

namespace RuntimeCopyEndsWithoutDispose.Faulty
{
    class Peeker(EntryCache cache, MemoryTrace trace)
    {
        public long LastTerm(long first, long end)
        {
            var copy = cache.CopyRange(first, end); // MT2001
            trace.Report(copy);
            return copy[copy.Count - 1].Term;
        }
    }
}

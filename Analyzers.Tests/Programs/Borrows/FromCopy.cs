namespace EntriesStoredBeyondRelease.Faulty
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private readonly Dictionary<long, ReadOnlyMemory<byte>> _values = [];

        public void Apply()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            foreach (var entry in batch.Span)
                _values[entry.Index] = entry.Data; // MT1007
        }
    }
}

namespace QueryStoredBeyondRelease.Faulty
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace, List<LogEntry> changes)
    {
        public void Apply()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            changes.AddRange(batch.Where(entry => entry.Type == 1)); // MT1007
        }
    }
}

namespace SpanCopyReturned.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public LogEntry[] Read()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            return batch.Span[1..].ToArray(); // MT1007
        }
    }
}

namespace EntryPassedAfterRelease.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public void Read(Action<LogEntry> apply)
        {
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            var entries = batch.ToList();
            batch.Dispose();
            foreach (var entry in entries)
                apply(entry); // MT2005
        }
    }
}

namespace NumbersOutliveRelease.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public List<long> Terms()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            return batch.Select(entry => entry.Term).ToList();
        }
    }
}

namespace AwaitedWhileCopyIsHeld.Correct
{
    public sealed class Writer(EntryCache cache, MemoryTrace trace)
    {
        public async Task WriteAsync(Stream target)
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            for (int i = 0; i < batch.Count; i++)
                await target.WriteAsync(batch[i].Data);
        }
    }
}

namespace OwnerKeepsEntryOfItsCopy.Correct
{
    public sealed class Cursor([OwnsMemory(MemoryPortion.None)] CachedEntries batch) : IDisposable
    {
        public LogEntry Current { get; private set; }

        public LogEntry MoveTo(int position) => Current = batch[position];

        public void Dispose() => batch.Dispose();
    }
}

namespace SpanCopiedIntoArray.Faulty
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public LogEntry[] Read(long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            var entries = new LogEntry[batch.Count];
            batch.Span.CopyTo(entries);
            return entries; // MT1007
        }
    }
}

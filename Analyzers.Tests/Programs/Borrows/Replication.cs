namespace EntriesHeldAcrossAwait.Faulty
{
    public interface IPeer
    {
        Task AppendAsync(IReadOnlyList<LogEntry> entries);
    }

    public sealed class Replicator(EntryCache cache, MemoryTrace trace)
    {
        public MemoryTrace Trace => trace;

        public async Task SendAsync(IPeer peer, long first, long end)
        {
            var entries = new List<LogEntry>();
            for (long index = first; index < end && cache.TryGetEntry(index, out var entry); index++)
                entries.Add(entry);
            await peer.AppendAsync(entries); // MT1010
        }
    }
}

namespace EntriesHeldAcrossAwait.Correct
{
    public interface IPeer
    {
        Task AppendAsync(IReadOnlyList<LogEntry> entries);
    }

    public sealed class Replicator(EntryCache cache, MemoryTrace trace)
    {
        public MemoryTrace Trace => trace;

        public async Task SendAsync(IPeer peer, long first, long end)
        {
            using var entries = cache.CopyRange(first, end);
            trace.Report(entries);
            await peer.AppendAsync(entries);
        }
    }
}

namespace EntriesOutliveTheirBatch.Faulty
{
    public sealed class LogQueries(EntryCache cache, MemoryTrace trace)
    {
        public IReadOnlyList<LogEntry> Read(long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            return batch.ToList(); // MT1007
        }
    }
}

namespace EntriesOutliveTheirBatch.Correct
{
    public sealed class LogQueries(EntryCache cache, MemoryTrace trace)
    {
        [TracksMemory(MemoryPortion.None)]
        public CachedEntries Read(long first, long end)
        {
            var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            return batch;
        }
    }
}

namespace EntryKeptInField.Faulty
{
    public sealed class ConfigWatcher(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        private LogEntry _pending; // MT1010

        public MemoryTrace Trace => trace;
        public ReadOnlyMemory<byte> Pending => _pending.Data;

        public void Proposed(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _pending = entry;
        }

        public void Dispose() { }
    }
}

namespace EntryKeptInField.Correct
{
    public sealed class ConfigWatcher(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _pending;

        public ReadOnlyMemory<byte> Pending => _pending?[0].Data ?? default;

        public void Proposed(long index)
        {
            if (!cache.TryGetEntry(index, out _))
                return;
            var copy = cache.CopyRange(index, index + 1);
            trace.Report(copy);
            _pending?.Dispose();
            _pending = copy;
        }

        public void Dispose() => _pending?.Dispose();
    }
}

namespace EntryReadAfterRelease.Faulty
{
    public sealed class TailWriter(EntryCache cache, MemoryTrace trace)
    {
        public async Task WriteLastAsync(long first, long end, Stream target)
        {
            LogEntry last;
            using (var batch = cache.CopyRange(first, end))
            {
                trace.Report(batch);
                last = batch[^1];
            }
            await target.WriteAsync(last.Data); // MT2005
        }
    }
}

namespace EntryReadAfterRelease.Correct
{
    public sealed class TailWriter(EntryCache cache, MemoryTrace trace)
    {
        public async Task WriteLastAsync(long first, long end, Stream target)
        {
            LogEntry last;
            using (var batch = cache.CopyRange(first, end))
            {
                trace.Report(batch);
                last = batch[^1];
                await target.WriteAsync(last.Data);
            }
        }
    }
}

namespace PayloadCopiedToArray.Faulty
{
    public sealed class PayloadShipper(EntryCache cache, MemoryTrace trace)
    {
        public MemoryTrace Trace => trace;

        public async Task<bool> ShipAsync(long index, Func<byte[], Task> upload)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return false;
            byte[] payload = entry.Data.ToArray();
            await upload(payload); // MT1010
            return true;
        }
    }
}

namespace PayloadCopiedToArray.Correct
{
    public sealed class PayloadShipper(EntryCache cache, MemoryTrace trace)
    {
        public MemoryTrace Trace => trace;

        public async Task<bool> ShipAsync(long index, Func<byte[], Task> upload)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return false;
            byte[] payload = entry.Data.ToArray();
            trace.Add(payload.Length);
            try
            {
                await upload(payload);
            }
            finally
            {
                trace.Subtract(payload.Length);
            }
            return true;
        }
    }
}

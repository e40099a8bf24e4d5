namespace ShortLived.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public void Read(long index, Action<byte[]> parse)
        {
            if (cache.TryGetEntry(index, out var entry))
                parse(entry.Data.ToArray()); // MT1008
        }
    }
}

namespace Returned.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public byte[]? Read(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return null;
            return entry.Data.Span.ToArray(); // MT1007
        }
    }
}

namespace StoredByHelper.Faulty
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace, Dictionary<long, byte[]> values) // MT1010
    {
        public void Apply()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            foreach (var entry in batch)
                Put(entry);
        }

        private void Put(LogEntry entry) => values[entry.Index] = entry.Data.ToArray();
    }
}

namespace StoredAndReported.Correct
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace, Queue<byte[]> values)
    {
        public void Apply(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] value = entry.Data.ToArray();
            values.Enqueue(value);
            trace.Add(value.Length);
        }

        public void Drop() => trace.Subtract(values.Dequeue().Length);
    }
}

namespace ReleaseSkipped.Faulty
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace)
    {
        public async Task ShipAsync(long index, Func<byte[], Task<bool>> upload)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] value = entry.Data.ToArray(); // MT2001
            trace.Add(value.Length);
            if (await upload(value))
                trace.Subtract(value.Length);
        }
    }
}

namespace SpreadIntoArray.Faulty
{
    public sealed class Archive(EntryCache cache)
    {
        private readonly List<byte[]> _payloads = []; // MT1010

        public void Keep(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _payloads.Add([.. entry.Data.Span]);
        }
    }
}

namespace SpreadAndReported.Correct
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace)
    {
        public async Task ShipAsync(long index, Stream peer)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] payload = [.. entry.Data.Span]; // MT2002
            trace.Add(payload.Length);
            await peer.WriteAsync(payload);
            trace.Subtract(payload.Length);
        }
    }
}

namespace ReturnedInStream.Faulty
{
    public sealed class Reader(EntryCache cache)
    {
        public Stream? Open(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return null;
            return new MemoryStream(entry.Data.ToArray()); // MT1007
        }
    }
}

namespace StoredBeyondItsRelease.Faulty
{
    public sealed class Watcher(EntryCache cache, MemoryTrace trace)
    {
        private byte[]? _latest; // MT1010

        public void Note(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] payload = entry.Data.ToArray();
            trace.Add(payload.Length);
            _latest = payload;
            trace.Subtract(payload.Length);
        }
    }
}

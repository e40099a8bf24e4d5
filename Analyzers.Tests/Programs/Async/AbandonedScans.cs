namespace Take.Faulty
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async Task<List<long>> HeadAsync() => await ScanAsync().Take(1).ToListAsync();

        private async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            var page = cache.CopyRange(1, 9); // MT2001
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
            page.Dispose();
        }
    }
}

namespace Take.Correct
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async Task<List<long>> HeadAsync() => await ScanAsync().Take(1).ToListAsync();

        private async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
        }
    }
}

namespace First.Faulty
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async Task<long> HeadAsync() => await ScanAsync().FirstAsync();

        private async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            var page = cache.CopyRange(1, 9); // MT2001
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
            page.Dispose();
        }
    }
}

namespace Break.Faulty
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async Task<long> FindAsync(long wanted)
        {
            await foreach (long index in ScanAsync())
            {
                if (index > wanted)
                    return index;
            }
            return 0;
        }

        public async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            var page = cache.CopyRange(1, 9); // MT2001
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
            page.Dispose();
        }
    }
}

namespace ConsumerOfAnotherType.Faulty
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            var page = cache.CopyRange(1, 9); // MT2002
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
            page.Dispose();
        }
    }

    public sealed class Client(Scanner scanner)
    {
        public async Task<List<long>> HeadAsync() => await scanner.ScanAsync().Take(1).ToListAsync(); // MT2001
    }
}

namespace UnknownConsumer.Faulty
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            var page = cache.CopyRange(1, 9); // MT2002
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
            page.Dispose();
        }
    }
}

namespace UnknownConsumer.Correct
{
    public sealed class Scanner(EntryCache cache, MemoryTrace trace)
    {
        public async IAsyncEnumerable<long> ScanAsync()
        {
            await Task.Yield();
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            foreach (var entry in page)
                yield return entry.Index;
        }
    }
}

namespace CountedFrameIsYielded.Faulty
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace)
    {
        public async Task ShipAsync(long end, Stream replica)
        {
            foreach (var frame in Frames(end)) // MT2002
                await replica.WriteAsync(frame);
        }

        private IEnumerable<byte[]> Frames(long end)
        {
            for (long at = 1; at < end && cache.TryGetEntry(at, out var entry); at++)
            {
                var frame = entry.Data.ToArray();
                trace.Add(frame.Length);
                yield return frame;
                trace.Subtract(frame.Length);
            }
        }
    }
}

namespace CountedFrameIsYielded.Correct
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace)
    {
        public async Task ShipAsync(long end, Stream replica)
        {
            foreach (var frame in Frames(end))
                await replica.WriteAsync(frame);
        }

        private IEnumerable<byte[]> Frames(long end)
        {
            for (long at = 1; at < end && cache.TryGetEntry(at, out var entry); at++)
            {
                var frame = entry.Data.ToArray();
                trace.Add(frame.Length);
                try
                {
                    yield return frame;
                }
                finally
                {
                    trace.Subtract(frame.Length);
                }
            }
        }
    }
}

// One await comes before the buffer has anything. The loop has none, and the buffer is counted before the next one.
namespace GatherBetweenTwoWaits.Correct
{
    public sealed class Archiver(EntryCache log, MemoryTrace trace, SemaphoreSlim turn)
    {
        public async Task ArchiveAsync(long next, long end, Stream archive, CancellationToken token)
        {
            using var staged = new MemoryStream();
            await turn.WaitAsync(token);
            try
            {
                while (next < end)
                {
                    using CachedEntries page = log.CopyRange(next, end, 16384);
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                        staged.Write(entry.Data.Span);
                    next = page.EndIndex;
                }
            }
            finally
            {
                turn.Release();
            }

            long bytes = staged.Capacity;
            trace.Add(bytes);
            try
            {
                await archive.WriteAsync(staged.GetBuffer().AsMemory(0, (int)staged.Length), token);
            }
            finally
            {
                trace.Subtract(bytes);
            }
        }
    }
}

// Before each await, the trace is brought up to the buffer's capacity.
namespace GatherCountsItsCapacityBeforeEachWait.Correct
{
    using System.Buffers;

    public sealed class CatchUp(EntryCache log, MemoryTrace trace)
    {
        public async Task SendAsync(long next, long end, Stream peer, CancellationToken token)
        {
            var frame = new ArrayBufferWriter<byte>();
            long charged = 0;
            try
            {
                while (next < end)
                {
                    next = Fill(frame, next, end);
                    trace.Add(frame.Capacity - charged);
                    charged = frame.Capacity;
                    await Task.Delay(1, token);
                }
                await peer.WriteAsync(frame.WrittenMemory, token);
            }
            finally
            {
                trace.Subtract(charged);
            }
        }

        private long Fill(ArrayBufferWriter<byte> frame, long from, long end)
        {
            using CachedEntries page = log.CopyRange(from, end, 65536);
            trace.Report(page);
            foreach (LogEntry entry in page)
                frame.Write(entry.Data.Span);
            return page.EndIndex;
        }
    }
}

// The local is a small class that counts each write and releases all of them when it is disposed.
namespace GatherInABufferThatCountsItself.Correct
{
    public sealed class Spool(MemoryTrace trace) : IDisposable
    {
        private readonly List<byte[]> _records = [];

        public void Add(ReadOnlySpan<byte> record)
        {
            byte[] copy = record.ToArray();
            _records.Add(copy);
            trace.Add(copy.Length);
        }

        public void WriteTo(Stream target)
        {
            foreach (byte[] record in _records)
                target.Write(record);
        }

        public void Dispose()
        {
            foreach (byte[] record in _records)
                trace.Subtract(record.Length);
            _records.Clear();
        }
    }

    public sealed class Compactor(EntryCache log, MemoryTrace trace)
    {
        public async Task RewriteAsync(long next, long end, Stream file, CancellationToken token)
        {
            using var spool = new Spool(trace);
            while (next < end)
            {
                using (CachedEntries page = log.CopyRange(next, end, 16384))
                {
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                        if (entry.Type != 0)
                            spool.Add(entry.Data.Span);
                    next = page.EndIndex;
                }
                await Task.Delay(10, token);
            }
            spool.WriteTo(file);
        }
    }
}

// The local stream that gathers across the awaits is a file, with a writer around it.
namespace GatherIntoAFile.Correct
{
    public sealed class Dumper(EntryCache log, MemoryTrace trace)
    {
        public async Task DumpAsync(long next, long end, Stream peer, CancellationToken token)
        {
            await using Stream staged = new FileStream(
                Path.GetTempFileName(),
                FileMode.Create,
                FileAccess.ReadWrite,
                FileShare.None,
                0,
                FileOptions.DeleteOnClose
            );
            using var writer = new BinaryWriter(staged);
            while (next < end)
            {
                using (CachedEntries page = log.CopyRange(next, end, 16384))
                {
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                    {
                        writer.Write(entry.Data.Length);
                        writer.Write(entry.Data.Span);
                    }
                    next = page.EndIndex;
                }
                await Task.Delay(10, token);
            }
            writer.Flush();
            staged.Position = 0;
            await staged.CopyToAsync(peer, token);
        }
    }
}

// The whole array is reserved before it exists, and it cannot grow.
namespace GatherIntoAReservedArray.Correct
{
    public sealed class SnapshotChunker(EntryCache log, MemoryTrace trace)
    {
        public async Task<long> SendChunkAsync(long next, int chunkSize, Stream peer, CancellationToken token)
        {
            using var room = await trace.ReserveAsync(chunkSize, token);
            var chunk = new byte[chunkSize];
            int used = 0;
            while (next <= log.LastIndex)
            {
                using (CachedEntries one = log.CopyRange(next, next + 1))
                {
                    trace.Report(one);
                    if (!one[0].Data.Span.TryCopyTo(chunk.AsSpan(used)))
                        break;
                    used += one[0].Data.Length;
                }
                next++;
                await Task.Delay(1, token);
            }
            await peer.WriteAsync(chunk.AsMemory(0, used), token);
            return next;
        }
    }
}

// Each entry is added to the trace as it enters the buffer, and the sum is subtracted at the very end.
namespace GatherIsCountedAsItGrows.Correct
{
    public sealed class Backup(EntryCache log, MemoryTrace trace)
    {
        public async Task ShipAsync(long next, Stream archive, CancellationToken token)
        {
            using var staged = new MemoryStream();
            long counted = 0;
            try
            {
                while (next <= log.LastIndex)
                {
                    using (CachedEntries page = log.CopyRange(next, log.LastIndex + 1, 16384))
                    {
                        trace.Report(page);
                        foreach (LogEntry entry in page)
                        {
                            staged.Write(entry.Data.Span);
                            trace.Add(entry.Data.Length);
                            counted += entry.Data.Length;
                        }
                        next = page.EndIndex;
                    }
                    await Task.Delay(10, token);
                }
                staged.Position = 0;
                await staged.CopyToAsync(archive, token);
            }
            finally
            {
                trace.Subtract(counted);
            }
        }
    }
}

// The list is counted while it is sent and is cleared before the pause, so nothing is gathered across iterations.
namespace GatherIsEmptiedInEachRound.Correct
{
    public sealed class Replicator(EntryCache log, MemoryTrace trace)
    {
        public async Task RunAsync(long next, Func<IReadOnlyList<byte[]>, Task> send, CancellationToken token)
        {
            var batch = new List<byte[]>();
            while (next <= log.LastIndex)
            {
                using (CachedEntries page = log.CopyRange(next, log.LastIndex + 1, 32768))
                {
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                        batch.Add(entry.Data.ToArray());
                    next = page.EndIndex;
                }
                long bytes = batch.Sum(record => (long)record.Length);
                trace.Add(bytes);
                try
                {
                    await send(batch);
                }
                finally
                {
                    batch.Clear();
                    trace.Subtract(bytes);
                }
                await Task.Delay(10, token);
            }
        }
    }
}

// The list gathers views across awaits, but their copies stay reported until the list is dead.
namespace GatherKeepsItsCopiesReported.Correct
{
    public sealed class VectoredSender(EntryCache log, MemoryTrace trace)
    {
        public async Task SendAsync(long next, long end, Stream peer, CancellationToken token)
        {
            var pages = new List<CachedEntries>();
            var parts = new List<ReadOnlyMemory<byte>>();
            try
            {
                while (next < end)
                {
                    CachedEntries page = log.CopyRange(next, end, 16384);
                    trace.Report(page);
                    pages.Add(page);
                    foreach (LogEntry entry in page)
                        parts.Add(entry.Data);
                    next = page.EndIndex;
                    await Task.Delay(1, token);
                }
                foreach (ReadOnlyMemory<byte> part in parts)
                    await peer.WriteAsync(part, token);
            }
            finally
            {
                foreach (CachedEntries page in pages)
                    page.Dispose();
            }
        }
    }
}

// Across the awaits live a hash state, an eight-byte header and numbers. None of them holds entries.
namespace GatherOnlyNumbersAndADigest.Correct
{
    using System.Buffers.Binary;
    using System.Security.Cryptography;

    public sealed class Scrubber(EntryCache log, MemoryTrace trace)
    {
        public async Task ScrubAsync(long next, long end, Stream report, CancellationToken token)
        {
            using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            using var lengths = new MemoryStream();
            var header = new byte[8];
            while (next < end)
            {
                using (CachedEntries page = log.CopyRange(next, end, 65536))
                {
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                    {
                        hash.AppendData(entry.Data.Span);
                        BinaryPrimitives.WriteInt64LittleEndian(header, entry.Data.Length);
                        lengths.Write(header);
                    }
                    next = page.EndIndex;
                }
                await Task.Delay(20, token);
            }
            lengths.Write(hash.GetHashAndReset());
            await report.WriteAsync(lengths.ToArray(), token);
        }
    }
}

// One reservation is resized before each entry is written. A refusal ends the export.
namespace GatherResizesItsReservation.Correct
{
    public sealed class Exporter(EntryCache log, MemoryTrace trace)
    {
        public async Task<bool> ExportAsync(long next, long end, Stream target, CancellationToken token)
        {
            using var room = await trace.ReserveAsync(4096, token);
            var body = new List<byte>();
            while (next < end)
            {
                using (CachedEntries page = log.CopyRange(next, end, 16384))
                {
                    trace.Report(page);
                    foreach (LogEntry entry in page)
                    {
                        if (!room.TryResize(body.Count + entry.Data.Length))
                            return false;
                        body.AddRange(entry.Data.Span);
                    }
                    next = page.EndIndex;
                }
                await Task.Delay(5, token);
            }
            target.Write(System.Runtime.InteropServices.CollectionsMarshal.AsSpan(body));
            return true;
        }
    }
}

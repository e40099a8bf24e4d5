namespace ReturnBeforeTheTry.Correct
{
    public sealed class Decoder(MemoryTrace trace, Stream source)
    {
        public async Task DecodeAsync(byte[] input)
        {
            if (input.Length > 100)
                return;
            trace.Add(4L * input.Length);

            try
            {
                await source.WriteAsync(input);
            }
            finally
            {
                trace.Subtract(4L * input.Length);
            }
        }
    }
}

namespace AwaitSkipsTheSubtraction.Correct
{
    public sealed class Sender(MemoryTrace trace, Stream peer)
    {
        // Compared with MT2002.
        public async Task SendAsync(byte[] frame)
        {
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }
    }
}

namespace CatchSkipsTheSubtraction.Correct
{
    public sealed class Sender(MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(byte[] frame)
        {
            trace.Add(frame.Length);
            try
            {
                await peer.WriteAsync(frame);
            }
            catch (IOException) { }
            finally
            {
                trace.Subtract(frame.Length);
            }
        }
    }
}

namespace FinallySubtractsAnotherNumber.Correct
{
    public sealed class Sender(MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(System.Buffers.ArrayBufferWriter<byte> json)
        {
            trace.Add(json.Capacity);
            try
            {
                await peer.WriteAsync(json.WrittenMemory);
            }
            finally
            {
                trace.Subtract(json.Capacity);
            }
        }
    }
}

namespace AmountStaysForAnotherMember.Correct
{
    public sealed class Spool(MemoryTrace trace, Stream disk)
    {
        public async Task WriteAsync(byte[] frame, bool isUrgent)
        {
            disk.Write(frame);
            trace.Add(frame.Length); // MT2002
            if (!isUrgent)
                return;
            await disk.FlushAsync();
            trace.Subtract(frame.Length);
        }

        public bool TryBook(byte[] frame)
        {
            trace.Add(frame.Length);
            if (trace.TotalBytes < 1000)
                return true;
            trace.Subtract(frame.Length);
            return false;
        }
    }
}

namespace StreamWriteSkipsTheSubtraction.Faulty
{
    public sealed class Parked
    {
        private readonly Queue<byte[]> _blobs = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] blob)
        {
            _blobs.Enqueue(blob);
            _bytes += blob.Length;
        }

        // Compared with MT2002.
        public void Export(Stream output)
        {
            var blob = _blobs.Dequeue(); // MT2002
            output.Write(blob);
            _bytes -= blob.Length;
        }
    }
}

namespace StreamWriteSkipsTheSubtraction.Correct
{
    public sealed class Parked
    {
        private readonly Queue<byte[]> _blobs = new();

        [CountsMemory]
        private long _bytes;

        public void Add(byte[] blob)
        {
            _blobs.Enqueue(blob);
            _bytes += blob.Length;
        }

        // Compared with MT2002.
        public void Export(Stream output)
        {
            var blob = _blobs.Peek();
            output.Write(blob);
            _blobs.Dequeue();
            _bytes -= blob.Length;
        }
    }
}

namespace CalleeThrowsBeforeTheRelease.Faulty
{
    public sealed class Journal
    {
        public bool IsFull { get; set; }

        public void Write(int count)
        {
            if (IsFull)
                throw new IOException("The disk is full.");
        }
    }

    public sealed class Flusher(EntryCache cache, MemoryTrace trace, Journal journal)
    {
        // Compared with MT2002.
        public void Flush(long first, long end)
        {
            var batch = cache.CopyRange(first, end); // MT2002
            trace.Report(batch);
            journal.Write(batch.Count);
            batch.Dispose();
        }
    }
}

namespace CalleeThrowsBeforeTheRelease.Correct
{
    public sealed class Journal
    {
        public bool IsFull { get; set; }

        public void Write(int count)
        {
            if (IsFull)
                throw new IOException("The disk is full.");
        }
    }

    public sealed class Flusher(EntryCache cache, MemoryTrace trace, Journal journal)
    {
        // Compared with MT2002.
        public void Flush(long first, long end)
        {
            using var batch = cache.CopyRange(first, end);
            trace.Report(batch);
            journal.Write(batch.Count);
        }
    }
}

namespace RetryInAHelperSkipsTheSubtraction.Correct
{
    public sealed class Upstream(MemoryTrace trace, Stream origin)
    {
        public Task<bool> FillAsync() => TryFillAsync((int)origin.Length);

        private async Task<bool> TryFillAsync(int length)
        {
            for (var attempt = 0; attempt < 3; attempt++)
            {
                trace.Add(length);
                try
                {
                    await origin.ReadExactlyAsync(new byte[length]);
                    return true;
                }
                catch (EndOfStreamException) { }
                finally
                {
                    trace.Subtract(length);
                }
            }

            return false;
        }
    }
}

namespace FinallySubtractsFromAnotherTrace.Correct
{
    public sealed class Sink(MemoryTrace requests, MemoryTrace images, Stream index)
    {
        public MemoryTrace Images => images;

        public async Task WriteAsync(byte[] request)
        {
            requests.Add(request.Length);
            try
            {
                await index.WriteAsync(request);
            }
            finally
            {
                requests.Subtract(request.Length);
            }
        }
    }
}

namespace FailedWorkStaysCountedForARetry.Correct
{
    public class Sender(MemoryTrace trace)
    {
        public async Task SendAsync(byte[] body, Stream peer, Action<byte[]> retry)
        {
            trace.Add(body.Length); // MT2002
            try
            {
                await peer.WriteAsync(body);
                trace.Subtract(body.Length);
            }
            catch
            {
                retry(body);
            }
        }
    }
}

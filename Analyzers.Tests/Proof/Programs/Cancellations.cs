// The batch belongs to the owned queue, or to a callee with a using, before anything can be canceled.
namespace BatchIsHandedOverBeforeTheAwait.Correct
{
    public sealed class ApplyQueue(EntryCache cache, MemoryTrace trace, Stream store) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _waiting = new();

        public async Task CommitAsync(long first, long end, CancellationToken token)
        {
            CachedEntries batch = cache.CopyRange(first, end);
            trace.Report(batch);
            _waiting.Enqueue(batch);
            await store.FlushAsync(token);
        }

        public async Task ApplyNowAsync(long first, long end, CancellationToken token)
        {
            CachedEntries batch = cache.CopyRange(first, end);
            trace.Report(batch);
            await ApplyAsync(batch, token);
        }

        public async Task DrainAsync(CancellationToken token)
        {
            while (_waiting.TryDequeue(out var batch))
                await ApplyAsync(batch, token);
        }

        private async Task ApplyAsync([OwnsMemory(MemoryPortion.None)] CachedEntries batch, CancellationToken token)
        {
            using (batch)
            {
                await store.WriteAsync(BitConverter.GetBytes(batch.EndIndex), token);
            }
        }

        public void Dispose()
        {
            while (_waiting.TryDequeue(out var batch))
                batch.Dispose();
        }
    }
}

// No cancellation leaves these methods, since one catches everything and the other suppresses the throw.
namespace CanceledAwaitsDoNotLeaveTheMethod.Correct
{
    public sealed class ReplyCache
    {
        private readonly Dictionary<int, byte[]> _replies = [];

        public void Put(int id, byte[] reply) => _replies[id] = reply;

        [LendsMemory]
        public byte[] Get(int id) => _replies[id];
    }

    public sealed class Resender(ReplyCache replies, EntryCache log, MemoryTrace trace)
    {
        public async Task<bool> TryResendAsync(int id, Stream peer, CancellationToken token)
        {
            byte[] reply = replies.Get(id);
            int size = reply.Length;
            bool sent = true;
            trace.Add(size);
            try
            {
                await peer.WriteAsync(reply, token);
            }
            catch (Exception)
            {
                sent = false;
            }
            trace.Subtract(size);
            return sent;
        }

        public async Task<int> LingerAsync(long first, long end, CancellationToken hurry)
        {
            CachedEntries batch = log.CopyRange(first, end);
            trace.Report(batch);
            await Task.Delay(5, hurry).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            int count = batch.Count;
            batch.Dispose();
            return count;
        }
    }
}

// A write that throws, by cancellation too, takes its count back, and the reader subtracts what was written.
namespace CanceledWriteIsTakenBackInACatch.Correct
{
    using System.Threading.Channels;

    public sealed class Outbox
    {
        private readonly Channel<byte[]> _messages = Channel.CreateBounded<byte[]>(64);

        [CountsMemory]
        private long _queuedBytes;

        public long QueuedBytes => Interlocked.Read(ref _queuedBytes);

        public async ValueTask PostAsync(byte[] message, CancellationToken token)
        {
            Interlocked.Add(ref _queuedBytes, message.Length);
            try
            {
                await _messages.Writer.WriteAsync(message, token);
            }
            catch
            {
                Interlocked.Add(ref _queuedBytes, -message.Length);
                throw;
            }
        }

        public async Task PumpAsync(Stream socket, CancellationToken token)
        {
            while (await _messages.Reader.WaitToReadAsync(token))
            {
                while (_messages.Reader.TryRead(out var message))
                {
                    Interlocked.Add(ref _queuedBytes, -message.Length);
                    await socket.WriteAsync(message, token);
                }
            }
        }
    }
}

// Each cancelable await comes before both the insertion and its count, or after both the removal and its release.
namespace CountChangesOnlyBetweenTheAwaits.Correct
{
    public sealed class WriteBehind(Stream disk) : IDisposable
    {
        private readonly SemaphoreSlim _gate = new(1, 1);
        private readonly Queue<byte[]> _dirty = new();

        [CountsMemory]
        private long _dirtyBytes;

        public async Task AddAsync(Stream source, int length, CancellationToken token)
        {
            var block = new byte[length];
            await source.ReadExactlyAsync(block, token);
            await _gate.WaitAsync(token);
            try
            {
                _dirtyBytes += block.Length;
                _dirty.Enqueue(block);
                while (_dirtyBytes > 1 << 20)
                    await WriteOldestAsync(token);
            }
            finally
            {
                _gate.Release();
            }
            await disk.FlushAsync(token);
        }

        // A block whose write is canceled stays queued, and stays counted.
        private async Task WriteOldestAsync(CancellationToken token)
        {
            await disk.WriteAsync(_dirty.Peek(), token);
            byte[] written = _dirty.Dequeue();
            _dirtyBytes -= written.Length;
        }

        public void Dispose() => _gate.Dispose();
    }
}

// A canceled reservation reserves nothing, and a granted one is disposed by its using on every way out.
namespace ReservationCoversCancelableSends.Correct
{
    public sealed class ThumbnailCache
    {
        private readonly Dictionary<string, byte[]> _images = [];

        public void Put(string name, byte[] image) => _images[name] = image;

        [LendsMemory]
        public byte[] Get(string name) => _images[name];
    }

    public sealed class ThumbnailEndpoint(ThumbnailCache cache, MemoryTrace sending)
    {
        public async Task SendAsync(string name, Stream body, CancellationToken aborted)
        {
            byte[] image = cache.Get(name);
            using MemoryReservation reservation = await sending.ReserveAsync(image.Length, aborted);
            await body.WriteAsync(image, aborted);
            await body.FlushAsync(aborted);
        }

        public async Task<bool> TrySendAsync(string name, Stream body, CancellationToken aborted)
        {
            byte[] image = cache.Get(name);
            if (!sending.TryReserve(image.Length, out var reservation))
                return false;
            using (reservation)
            {
                await body.WriteAsync(image, aborted);
            }
            return true;
        }
    }
}

// One outer finally releases the batch, whichever await of the retry loop is canceled.
namespace RetriedApplyReleasesInAnOuterFinally.Correct
{
    public interface IReplica
    {
        Task<bool> AppendAsync(long first, int count, CancellationToken token);
    }

    public sealed class Replicator(EntryCache cache, MemoryTrace trace, IReplica replica)
    {
        public async Task<bool> ReplicateAsync(long first, long end, CancellationToken stopping)
        {
            CachedEntries batch = cache.CopyRange(first, end);
            trace.Report(batch);
            try
            {
                for (int attempt = 1; attempt <= 3; attempt++)
                {
                    using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
                    timeout.CancelAfter(TimeSpan.FromSeconds(attempt));
                    try
                    {
                        if (
                            await replica
                                .AppendAsync(batch.FirstIndex, batch.Count, timeout.Token)
                                .ConfigureAwait(false)
                        )
                            return true;
                    }
                    catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
                    {
                        await Task.Delay(50 * attempt, stopping).ConfigureAwait(false);
                    }
                }
                return false;
            }
            finally
            {
                batch.Dispose();
            }
        }
    }
}

// Every token between the count and its release is None or default, however it is spelled.
namespace TokensThatCannotBeCanceled.Correct
{
    public interface IJournal
    {
        Task BeginAsync(CancellationToken token);

        ValueTask WriteAsync(long first, int count, bool durable = false, CancellationToken token = default);

        Task CommitAsync(CancellationToken token = default);
    }

    public sealed class FinalFlush(EntryCache cache, MemoryTrace trace, IJournal journal)
    {
        public async Task FlushAsync(long first, long end, bool durable, CancellationToken token)
        {
            await journal.BeginAsync(token);

            // From here on, stopping would tear the journal.
            CancellationToken never = CancellationToken.None;
            CachedEntries batch = cache.CopyRange(first, end);
            trace.Report(batch);
            await journal.WriteAsync(batch.FirstIndex, batch.Count, token: default).ConfigureAwait(false);
            if (durable)
                await journal.WriteAsync(batch.EndIndex, 0, true, default(CancellationToken));
            await journal.CommitAsync();
            await journal.CommitAsync(never);
            batch.Dispose();

            await Task.Delay(10, token);
        }
    }
}

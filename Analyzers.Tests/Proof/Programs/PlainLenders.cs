// The result of TryReserve is dropped, but the reservation is null after a refusal, and the method then returns.
namespace RefusalIsSeenInTheNullReservation.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Shipper(IBlocks blocks, MemoryTrace trace)
    {
        public async Task<bool> ShipAsync(long id, Stream peer)
        {
            byte[] block = blocks.Get(id);
            _ = trace.TryReserve(block.Length, out MemoryReservation? room);
            if (room is null)
                return false;
            using (room)
                await peer.WriteAsync(block);
            return true;
        }
    }
}

// A refused block is added anyway, so both branches count it and both reach the subtraction.
namespace RefusedBlockIsCountedAsOverdraft.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Shipper(IBlocks blocks, MemoryTrace trace)
    {
        public int Overdrafts { get; private set; }

        public async Task ShipAsync(long id, Stream peer)
        {
            byte[] block = blocks.Get(id);
            if (!trace.TryAdd(block.Length))
            {
                Overdrafts++;
                trace.Add(block.Length);
            }
            try
            {
                await peer.WriteAsync(block);
            }
            finally
            {
                trace.Subtract(block.Length);
            }
        }
    }
}

// A refusal ends in a helper that always throws.
namespace RefusalGoesToAThrowHelper.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Shipper(IBlocks blocks, MemoryTrace trace)
    {
        public async Task ShipAsync(long id, Stream peer)
        {
            byte[] block = blocks.Get(id);
            if (!trace.TryReserve(block.Length, out MemoryReservation? room))
                ThrowBusy(id);
            using (room)
                await peer.WriteAsync(block);
        }

        [DoesNotReturn]
        private static void ThrowBusy(long id) => throw new IOException($"No room for block {id}.");
    }
}

// After a refusal the variable is cleared, so the await holds a reserved block or nothing.
namespace RefusedPrefetchIsForgotten.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[]? Find(long id);
    }

    public sealed class Reader(IBlocks blocks, MemoryTrace trace, SemaphoreSlim turn)
    {
        public async Task<int> ReadAsync(long id, Stream output)
        {
            byte[]? block = blocks.Find(id);
            MemoryReservation? room = null;
            if (block is not null && !trace.TryReserve(block.Length, out room))
                block = null;
            using (room)
            {
                await turn.WaitAsync();
                try
                {
                    block ??= blocks.Find(id);
                    if (block is null)
                        return 0;
                    output.Write(block);
                    return block.Length;
                }
                finally
                {
                    turn.Release();
                }
            }
        }
    }
}

// A refused block is written at once. Only a counted block enters the queue.
namespace RefusedBlockIsWrittenThrough.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class WriteBehind(IBlocks blocks, MemoryTrace trace, FileStream file)
    {
        private readonly Queue<byte[]> _waiting = new();

        public int Refusals { get; private set; }

        public void Write(long id)
        {
            byte[] block = blocks.Get(id);
            bool fits = trace.TryAdd(block.Length);
            if (!fits)
            {
                Refusals++;
                Flush();
            }
            if (fits)
                _waiting.Enqueue(block);
            else
                file.Write(block);
        }

        public void Flush()
        {
            while (_waiting.TryDequeue(out byte[]? block))
            {
                trace.Subtract(block.Length);
                file.Write(block);
            }
        }
    }
}

// Each attempt borrows anew, and the pause after a refusal holds no block.
namespace ReservationIsRetriedWithANewBorrow.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(long id);
    }

    public sealed class Shipper(IBlocks blocks, MemoryTrace trace)
    {
        public async Task ShipAsync(long id, Stream peer, CancellationToken token)
        {
            MemoryReservation? room;
            ReadOnlyMemory<byte> block = blocks.Get(id);
            while (!trace.TryReserve(block.Length, out room))
            {
                block = default;
                await Task.Delay(20, token);
                block = blocks.Get(id);
            }
            using (room)
                await peer.WriteAsync(block, token);
        }
    }
}

// The single field is counted by the difference of the new and the old size.
namespace CursorCountsItsPageByDifference.Correct
{
    public interface IPages
    {
        [LendsMemory]
        byte[] Get(int number);
    }

    public sealed class Cursor(IPages pages, MemoryTrace trace) : IDisposable
    {
        private byte[]? _page;

        public byte At(int offset) => _page![offset];

        public void MoveTo(int number) => Hold(pages.Get(number));

        public void Dispose() => Hold(null);

        private void Hold(byte[]? page)
        {
            byte[]? old = Interlocked.Exchange(ref _page, page);
            trace.Add(page?.Length ?? 0);
            trace.Subtract(old?.Length ?? 0);
        }
    }
}

// The caller's collections and the exception get only numbers and a digest of each row.
namespace ScrubberHandsOutOnlyDigests.Correct
{
    public sealed record Row(long Key, uint Checksum, byte[] Value);

    public interface IRows
    {
        [LendsMemory]
        IAsyncEnumerable<Row> ScanAsync();
    }

    public sealed class Scrubber(IRows rows)
    {
        public async Task ScrubAsync(IDictionary<long, string> digests, ChannelWriter<(long, int)> progress)
        {
            await foreach (Row row in rows.ScanAsync())
            {
                string digest = Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(row.Value));
                if (row.Checksum == 0)
                {
                    var error = new InvalidDataException("The row has no checksum.");
                    error.Data["key"] = row.Key;
                    error.Data["head"] = Convert.ToHexString(row.Value.AsSpan(0, 8));
                    throw error;
                }
                digests[row.Key] = digest;
                progress.TryWrite((row.Key, row.Value.Length));
            }
        }
    }
}

// The block is counted before the task starts, and the task releases it when it ends.
namespace StartedTaskReleasesItsBlock.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Mirror(IBlocks blocks, MemoryTrace trace)
    {
        public Task CopyAsync(long id, Stream replica)
        {
            byte[] block = blocks.Get(id);
            int size = block.Length;
            trace.Add(size);
            return Task.Run(async () =>
            {
                try
                {
                    await replica.WriteAsync(block);
                    await replica.FlushAsync();
                }
                finally
                {
                    trace.Subtract(size);
                }
            });
        }
    }
}

// The returned task belongs to a helper that counts the block before its first await.
namespace ReturnedTaskCountsInALocalFunction.Correct
{
    public interface IBlocks
    {
        bool TryGet(long id, [LendsMemory] out ReadOnlyMemory<byte> block);
    }

    public sealed class Sender(IBlocks blocks, MemoryTrace trace, SemaphoreSlim gate)
    {
        public ValueTask SendAsync(long id, Stream peer)
        {
            if (!blocks.TryGet(id, out ReadOnlyMemory<byte> block))
                return ValueTask.CompletedTask;
            if (!gate.Wait(0))
                return SendLaterAsync();
            try
            {
                peer.Write(block.Span);
                return ValueTask.CompletedTask;
            }
            finally
            {
                gate.Release();
            }

            async ValueTask SendLaterAsync()
            {
                trace.Add(block.Length);
                try
                {
                    await gate.WaitAsync();
                    try
                    {
                        await peer.WriteAsync(block);
                    }
                    finally
                    {
                        gate.Release();
                    }
                }
                finally
                {
                    trace.Subtract(block.Length);
                }
            }
        }
    }
}

// The field has a block only during one synchronous call, and a finally block clears it.
namespace ParserFieldIsClearedAfterEachCall.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get(long id);
    }

    public sealed class RecordCounter(IBlocks blocks)
    {
        private ReadOnlyMemory<byte> _rest;

        public int Count(long id)
        {
            [LendsMemory]
            ReadOnlyMemory<byte> Body() => blocks.Get(id)[8..];

            _rest = Body();
            try
            {
                int count = 0;
                while (Skip())
                    count++;
                return count;
            }
            finally
            {
                _rest = default;
            }
        }

        private bool Skip()
        {
            if (_rest.IsEmpty)
                return false;
            _rest = _rest[(1 + _rest.Span[0])..];
            return true;
        }
    }
}

// Each row is reserved while it is sent. The periodic flush comes after the last use of the row.
namespace ExportReservesEachRow.Correct
{
    public sealed record Row(byte[] Key, byte[] Value);

    public interface IRows
    {
        [LendsMemory]
        IAsyncEnumerable<Row> ScanAsync();
    }

    public sealed class Exporter(IRows rows, MemoryTrace trace)
    {
        public async Task ExportAsync(Stream output, List<long> skipped, CancellationToken token)
        {
            long index = 0;
            await foreach ((byte[] key, byte[] value) in rows.ScanAsync().WithCancellation(token))
            {
                index++;
                if (!trace.TryReserve(key.Length + value.Length, out MemoryReservation? room))
                {
                    skipped.Add(index);
                    continue;
                }
                using MemoryReservation held = room;
                await output.WriteAsync(key, token);
                await output.WriteAsync(value, token);
                if (index % 100 == 0)
                    await output.FlushAsync(token);
            }
        }
    }
}

// A refusal leaves the field empty.
namespace ConditionChoosesWhatIsKept.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks, MemoryTrace trace)
    {
        private byte[]? _block;
        private MemoryReservation? _room;

        public void Move(long id)
        {
            _room?.Dispose();
            byte[] block = blocks.Get(id);
            _block = trace.TryReserve(block.Length, out _room) ? block : null;
        }

        public int At(int index) => _block?[index] ?? 0;

        public void Close()
        {
            _block = null;
            _room?.Dispose();
        }
    }
}

// A refusal gives no reservation, and the guard throws.
namespace GuardThrowsWithoutAReservation.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks, MemoryTrace trace)
    {
        public async Task SendAsync(long id, Stream peer)
        {
            byte[] block = blocks.Get(id);
            trace.TryReserve(block.Length, out var room);
            ArgumentNullException.ThrowIfNull(room);
            using (room)
                await peer.WriteAsync(block);
        }
    }
}

// The caller's list is empty again when the call ends.
namespace ScratchListOfTheCallerIsCleared.Correct
{
    public interface IBlocks
    {
        [LendsMemory]
        byte[] Get(long id);
    }

    public sealed class Table(IBlocks blocks)
    {
        public void Write(long id, List<ReadOnlyMemory<byte>> scratch, Microsoft.Win32.SafeHandles.SafeFileHandle file)
        {
            try
            {
                scratch.Add(blocks.Get(id));
                scratch.Add(blocks.Get(id + 1));
                RandomAccess.Write(file, scratch, 0);
            }
            finally
            {
                scratch.Clear();
            }
        }
    }
}

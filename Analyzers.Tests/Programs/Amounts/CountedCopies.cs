namespace ArrivesCountedAndIsAddedAgain.Faulty
{
    public interface IMuxer
    {
        [TracksMemory(MemoryPortion.None)]
        byte[] Build();
    }

    public sealed class Sender(IMuxer muxer, MemoryTrace trace, Stream peer)
    {
        public void Send()
        {
            var muxed = muxer.Build(); // MT2001
            trace.Add(muxed.Length);
            try
            {
                peer.Write(muxed);
            }
            finally
            {
                trace.Subtract(muxed.Length);
            }
        }
    }
}

namespace ArrivesCountedAndIsAddedAgain.Correct
{
    public interface IMuxer
    {
        [TracksMemory(MemoryPortion.None)]
        byte[] Build();
    }

    public sealed class Sender(IMuxer muxer, MemoryTrace trace, Stream peer)
    {
        public void Send()
        {
            var muxed = muxer.Build();

            try
            {
                peer.Write(muxed);
            }
            finally
            {
                trace.Subtract(muxed.Length);
            }
        }
    }
}

namespace RefusedByItsNewOwner.Faulty
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public interface ISession
    {
        bool TryOffer([OwnsMemory(MemoryPortion.None, When = true)] Chunk chunk);
    }

    public sealed class Broadcast(IChunks chunks, IBudget budget)
    {
        public void Deliver(ISession session)
        {
            var chunk = chunks.Copy(1); // MT2001
            budget.Charge(chunk.Size);
            session.TryOffer(chunk);
        }
    }
}

namespace RefusedByItsNewOwner.Correct
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public interface ISession
    {
        bool TryOffer([OwnsMemory(MemoryPortion.None, When = true)] Chunk chunk);
    }

    public sealed class Broadcast(IChunks chunks, IBudget budget)
    {
        public void Deliver(ISession session)
        {
            var chunk = chunks.Copy(1);
            budget.Charge(chunk.Size);
            if (!session.TryOffer(chunk))
                budget.Refund(chunk.Size);
        }
    }
}

namespace OwnReleaseSubtractsTheSize.Faulty
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class Sender(IChunks chunks, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        public void Send()
        {
            var chunk = chunks.Copy(1); // MT2001
            _bytes += chunk.Size;
            if (!peer.CanWrite)
                return;
            Release(chunk);
        }

        private void Release([ReleasesMemory] Chunk chunk) => _bytes -= chunk.Size;
    }
}

namespace OwnReleaseSubtractsTheSize.Correct
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class Sender(IChunks chunks, Stream peer)
    {
        [CountsMemory]
        private long _bytes;

        public void Send()
        {
            var chunk = chunks.Copy(1);
            _bytes += chunk.Size;
            Release(chunk);
        }

        private void Release([ReleasesMemory] Chunk chunk) => _bytes -= chunk.Size;
    }
}

namespace OwnerThatMayDeclineIsDropped.Faulty
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class ChunkSet(IBudget budget) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<Chunk> _chunks = [];

        public bool TryAdd([OwnsMemory(When = true)] Chunk chunk)
        {
            if (!budget.TryCharge(chunk.Size))
                return false;
            if (_chunks.Count > 9)
            {
                budget.Refund(chunk.Size);
                return false;
            }
            _chunks.Add(chunk);
            return true;
        }

        public void Dispose()
        {
            foreach (var chunk in _chunks)
                budget.Refund(chunk.Size);
            _chunks.Clear();
        }
    }

    public sealed class Query(IChunks chunks, IBudget budget)
    {
        public bool Run()
        {
            var set = new ChunkSet(budget);
            return set.TryAdd(chunks.Copy(1)); // MT2001
        }
    }
}

namespace OwnerThatMayDeclineIsDropped.Correct
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class ChunkSet(IBudget budget) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly List<Chunk> _chunks = [];

        public bool TryAdd([OwnsMemory(When = true)] Chunk chunk)
        {
            if (!budget.TryCharge(chunk.Size))
                return false;
            if (_chunks.Count > 9)
            {
                budget.Refund(chunk.Size);
                return false;
            }
            _chunks.Add(chunk);
            return true;
        }

        public void Dispose()
        {
            foreach (var chunk in _chunks)
                budget.Refund(chunk.Size);
            _chunks.Clear();
        }
    }

    public sealed class Query(IChunks chunks, IBudget budget)
    {
        public bool Run()
        {
            using var set = new ChunkSet(budget);
            return set.TryAdd(chunks.Copy(1));
        }
    }
}

namespace ArrayOfPlainStructs.Faulty
{
    public readonly record struct Sample(long Time, double Value);

    public interface IHead
    {
        [TracksMemory]
        Sample[] CopyOpen();
    }

    public sealed class Query(IHead head, MemoryTrace trace)
    {
        public double Sum()
        {
            var recent = head.CopyOpen(); // MT1001
            var sum = 0.0;
            foreach (var sample in recent)
                sum += sample.Value;
            return sum;
        }
    }
}

namespace ArrayOfPlainStructs.Correct
{
    public readonly record struct Sample(long Time, double Value);

    public interface IHead
    {
        [TracksMemory]
        Sample[] CopyOpen();
    }

    public sealed class Query(IHead head, MemoryTrace trace)
    {
        public double Sum()
        {
            var recent = head.CopyOpen();
            trace.Add(16L * recent.Length);
            var sum = 0.0;
            foreach (var sample in recent)
                sum += sample.Value;
            trace.Subtract(16L * recent.Length);
            return sum;
        }
    }
}

namespace TaskOutlivesTheReservation.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync()
        {
            var body = blobs.Copy(1);
            if (!trace.TryReserve(body.Length, out var room))
                return;
            ValueTask sending;
            using (room)
                sending = peer.WriteAsync(body);
            await sending; // MT1010
        }
    }
}

namespace TaskOutlivesTheReservation.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync()
        {
            var body = blobs.Copy(1);
            if (!trace.TryReserve(body.Length, out var room))
                return;
            using (room)
                await peer.WriteAsync(body);
        }
    }
}

namespace ElementIsCountedInAFieldOfItsOwn.Faulty
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class Player(IChunks chunks, IBudget budget) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Chunk> _ahead = new();

        [OwnsMemory(MemoryPortion.None)]
        private Chunk? _last;

        public void Fill()
        {
            var chunk = chunks.Copy(1);
            budget.Charge(chunk.Size);
            _ahead.Enqueue(chunk);
        }

        public void Skip() => budget.Refund(_ahead.Dequeue().Size);

        public void Play()
        {
            var chunk = _ahead.Dequeue();
            _last = chunk; // MT2001
        }

        public void Dispose()
        {
            if (_last is not null)
                budget.Refund(_last.Size);
            _last = null;
            while (_ahead.Count > 0)
                Skip();
        }
    }
}

namespace ElementIsCountedInAFieldOfItsOwn.Correct
{
    public interface IBudget
    {
        bool TryCharge([ReportsMemory(When = true)] long bytes);
        void Charge([ReportsMemory] long bytes);
        void Refund([ReleasesMemory] long bytes);
    }

    public sealed class Chunk(byte[] data)
    {
        [SharesMemory]
        public byte[] Data => data;

        [MemoryBytes]
        public long Size => data.Length;
    }

    public interface IChunks
    {
        [TracksMemory]
        Chunk Copy(int id);
    }

    public sealed class Player(IChunks chunks, IBudget budget) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<Chunk> _ahead = new();

        [OwnsMemory(MemoryPortion.None)]
        private Chunk? _last;

        public void Fill()
        {
            var chunk = chunks.Copy(1);
            budget.Charge(chunk.Size);
            _ahead.Enqueue(chunk);
        }

        public void Skip() => budget.Refund(_ahead.Dequeue().Size);

        public void Play()
        {
            var chunk = _ahead.Dequeue();
            if (_last is not null)
                budget.Refund(_last.Size);
            _last = chunk;
        }

        public void Dispose()
        {
            if (_last is not null)
                budget.Refund(_last.Size);
            _last = null;
            while (_ahead.Count > 0)
                Skip();
        }
    }
}

namespace RefusedResizeIsIgnored.Faulty
{
    public sealed class Export(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(long index, Stream peer)
        {
            using var room = await trace.ReserveAsync(256);
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var body = entry.Data.ToArray();
            room.TryResize(body.Length);
            await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace RefusedResizeIsIgnored.Correct
{
    public sealed class Export(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(long index, Stream peer)
        {
            using var room = await trace.ReserveAsync(256);
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var body = entry.Data.ToArray();
            if (!room.TryResize(body.Length))
                return;
            await peer.WriteAsync(body);
        }
    }
}

namespace TaskOfAHelperIsReturned.Faulty
{
    public interface IBundles
    {
        [TracksMemory]
        byte[] Pack();
    }

    public sealed class Seeder(IBundles bundles, MemoryTrace trace, Stream edge)
    {
        public Task UploadAsync()
        {
            var bundle = bundles.Pack();
            trace.Add(bundle.Length);
            try
            {
                return WriteAsync(bundle); // MT1010
            }
            finally
            {
                trace.Subtract(bundle.Length);
            }
        }

        private async Task WriteAsync(byte[] bundle) => await edge.WriteAsync(bundle);
    }
}

namespace TaskOfAHelperIsReturned.Correct
{
    public interface IBundles
    {
        [TracksMemory]
        byte[] Pack();
    }

    public sealed class Seeder(IBundles bundles, MemoryTrace trace, Stream edge)
    {
        public async Task UploadAsync()
        {
            var bundle = bundles.Pack();
            trace.Add(bundle.Length);
            try
            {
                await WriteAsync(bundle);
            }
            finally
            {
                trace.Subtract(bundle.Length);
            }
        }

        private async Task WriteAsync(byte[] bundle) => await edge.WriteAsync(bundle);
    }
}

namespace SubtractedAfterItsTransfer.Faulty
{
    public sealed class Tile(byte[] body)
    {
        [MemoryBytes]
        public long Size => body.Length;
    }

    public interface IStages
    {
        [TracksMemory]
        Tile Render();

        Task StoreAsync([OwnsMemory(MemoryPortion.None)] Tile tile);
    }

    public sealed class Producer(IStages stages, MemoryTrace trace)
    {
        public async Task ProduceAsync()
        {
            var tile = stages.Render();
            trace.Add(tile.Size);
            try
            {
                await stages.StoreAsync(tile);
            }
            finally
            {
                trace.Subtract(tile.Size); // MT2003
            }
        }
    }
}

namespace SubtractedAfterItsTransfer.Correct
{
    public sealed class Tile(byte[] body)
    {
        [MemoryBytes]
        public long Size => body.Length;
    }

    public interface IStages
    {
        [TracksMemory]
        Tile Render();

        Task StoreAsync([OwnsMemory(MemoryPortion.None)] Tile tile);
    }

    public sealed class Producer(IStages stages, MemoryTrace trace)
    {
        public async Task ProduceAsync()
        {
            var tile = stages.Render();
            trace.Add(tile.Size);
            try
            {
                await stages.StoreAsync(tile);
            }
            catch
            {
                trace.Subtract(tile.Size);
                throw;
            }
        }
    }
}

namespace SubtractedInEachIteration.Faulty
{
    public interface IFeatures
    {
        [TracksMemory]
        byte[] Snapshot();
    }

    public sealed class Renderer(IFeatures features, MemoryTrace trace)
    {
        public void Render(byte[] canvas)
        {
            var geometry = features.Snapshot();
            trace.Add(geometry.Length);
            for (var band = 0; band < 4; band++)
            {
                Paint(canvas, geometry, band);
                trace.Subtract(geometry.Length); // MT2003
            }
        }

        private static void Paint(byte[] canvas, ReadOnlySpan<byte> geometry, int band)
        {
            for (var y = band * 64; y < (band + 1) * 64; y++)
            {
                for (var x = 0; x < 256; x++)
                    canvas[y * 256 + x] = geometry[x % geometry.Length];
            }
        }
    }
}

namespace SubtractedInEachIteration.Correct
{
    public interface IFeatures
    {
        [TracksMemory]
        byte[] Snapshot();
    }

    public sealed class Renderer(IFeatures features, MemoryTrace trace)
    {
        public void Render(byte[] canvas)
        {
            var geometry = features.Snapshot();
            trace.Add(geometry.Length);
            for (var band = 0; band < 4; band++)
                Paint(canvas, geometry, band);
            trace.Subtract(geometry.Length);
        }

        private static void Paint(byte[] canvas, ReadOnlySpan<byte> geometry, int band)
        {
            for (var y = band * 64; y < (band + 1) * 64; y++)
            {
                for (var x = 0; x < 256; x++)
                    canvas[y * 256 + x] = geometry[x % geometry.Length];
            }
        }
    }
}

namespace BudgetGivesOutLeases.Correct
{
    public sealed class Budget
    {
        private long _used;

        public void Charge([ReportsMemory] long bytes) => _used += bytes;

        public void Refund([ReleasesMemory] long bytes) => _used -= bytes;

        [TracksMemory(MemoryPortion.None)]
        public Lease Take(long bytes)
        {
            Charge(bytes);
            return new Lease(this, bytes);
        }
    }

    public sealed class Lease(Budget budget, long bytes) : IDisposable
    {
        [ReleasesMemory]
        public void Dispose() => budget.Refund(bytes);
    }
}

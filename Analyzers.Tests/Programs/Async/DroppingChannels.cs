namespace DropOldest.Faulty
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _ready = Channel.CreateBounded<CachedEntries>(
            new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropOldest }
        );

        public void Post()
        {
            var batch = cache.CopyRange(1, 9); // MT2001
            trace.Report(batch);
            if (!_ready.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_ready.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace Wait.Correct
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _ready = Channel.CreateBounded<CachedEntries>(
            new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.Wait }
        );

        public void Post()
        {
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!_ready.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_ready.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace Callback.Correct
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _ready = Channel.CreateBounded<CachedEntries>(
            new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropWrite },
            dropped => dropped.Dispose()
        );

        public void Post()
        {
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!_ready.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_ready.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace WriterMakesRoom.Undecided
{
    public sealed class Shipper(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _ready = Channel.CreateBounded<CachedEntries>(
            new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropWrite }
        );

        public void Post()
        {
            if (_ready.Reader.TryRead(out var oldest))
                oldest.Dispose();
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!_ready.Writer.TryWrite(batch)) // MT5001
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_ready.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

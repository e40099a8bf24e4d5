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

namespace CallbackOnlyCountsTheDrops.Faulty
{
    using System.Threading.Channels;

    public sealed class Session : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _backlog;

        public Session()
        {
            var options = new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropOldest };
            _backlog = Channel.CreateBounded<CachedEntries>(options, dropped => Dropped++);
        }

        public int Dropped { get; private set; }

        public void Offer(EntryCache cache, MemoryTrace trace)
        {
            var batch = cache.CopyRange(1, 9); // MT2001
            trace.Report(batch);
            if (!_backlog.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_backlog.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace CallbackOnlyCountsTheDrops.Correct
{
    using System.Threading.Channels;

    public sealed class Session : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Channel<CachedEntries> _backlog;

        public Session()
        {
            var options = new BoundedChannelOptions(4) { FullMode = BoundedChannelFullMode.DropOldest };
            _backlog = Channel.CreateBounded<CachedEntries>(options, dropped => dropped.Dispose());
        }

        public int Dropped { get; private set; }

        public void Offer(EntryCache cache, MemoryTrace trace)
        {
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!_backlog.Writer.TryWrite(batch))
                batch.Dispose();
        }

        public void Dispose()
        {
            while (_backlog.Reader.TryRead(out var batch))
                batch.Dispose();
        }
    }
}

namespace CountedChannelDropsAnElement.Faulty
{
    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames;

        [CountsMemory]
        private long _bytes;

        public Outbox()
        {
            var options = new BoundedChannelOptions(8) { FullMode = BoundedChannelFullMode.DropOldest };
            _frames = Channel.CreateBounded<byte[]>(options);
        }

        public void Post(byte[] frame)
        {
            if (_frames.Writer.TryWrite(frame))
                _bytes += frame.Length; // MT2008
        }

        public void Drain()
        {
            while (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace CountedChannelDropsAnElement.Correct
{
    public sealed class Outbox
    {
        private readonly Channel<byte[]> _frames;

        [CountsMemory]
        private long _bytes;

        public Outbox()
        {
            var options = new BoundedChannelOptions(8) { FullMode = BoundedChannelFullMode.DropOldest };
            _frames = Channel.CreateBounded<byte[]>(options, dropped => _bytes -= dropped.Length);
        }

        public void Post(byte[] frame)
        {
            if (_frames.Writer.TryWrite(frame))
                _bytes += frame.Length;
        }

        public void Drain()
        {
            while (_frames.Reader.TryRead(out var frame))
                _bytes -= frame.Length;
        }
    }
}

namespace ConsumerReportsTheQueuedCopy.Faulty
{
    sealed class Applier(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Queue<CachedEntries> _pending = new();

        public void Commit() => _pending.Enqueue(cache.CopyRange(1, 10)); // MT1006

        public void ApplyNext()
        {
            using var entries = _pending.Dequeue();
            trace.Report(entries);
        }

        public void Dispose()
        {
            while (_pending.Count > 0)
                ApplyNext();
        }
    }
}

namespace ConsumerReportsTheQueuedCopy_WithoutAnAttribute.Faulty
{
    sealed class Applier(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        private readonly Queue<CachedEntries> _pending = new();

        public void Commit() => _pending.Enqueue(cache.CopyRange(1, 10)); // MT1006

        public void ApplyNext()
        {
            using var entries = _pending.Dequeue();
            trace.Report(entries);
        }

        public void Dispose()
        {
            while (_pending.Count > 0)
                ApplyNext();
        }
    }
}

namespace ConsumerReportsTheCopyInAChannel.Faulty
{
    sealed class Applier(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Channel<CachedEntries> _pending = Channel.CreateUnbounded<CachedEntries>();

        public void Commit()
        {
            var entries = cache.CopyRange(1, 10);
            if (_pending.Writer.TryWrite(entries)) // MT1006
                return;
            trace.Report(entries);
            entries.Dispose();
        }

        public void Dispose()
        {
            while (_pending.Reader.TryRead(out var entries))
            {
                trace.Report(entries);
                entries.Dispose();
            }
        }
    }
}

namespace ProducerReportsTheQueuedCopy.Correct
{
    sealed class Applier(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _pending = new();

        public void Commit()
        {
            var entries = cache.CopyRange(1, 10);
            trace.Report(entries);
            _pending.Enqueue(entries);
        }

        public void Dispose()
        {
            while (_pending.TryDequeue(out var entries))
                entries.Dispose();
        }
    }
}

namespace CountBeginsAfterAWait.Faulty
{
    interface IScans
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Printer(IScans scans, MemoryTrace trace, SemaphoreSlim turn, Stream paper)
    {
        public async Task PrintAsync(int id)
        {
            var scan = scans.Get(id);
            await turn.WaitAsync(); // MT1006
            trace.Add(scan.Length);
            try
            {
                await paper.WriteAsync(scan);
            }
            finally
            {
                trace.Subtract(scan.Length);
                turn.Release();
            }
        }
    }
}

namespace WaitForTheOwnReservation.Correct
{
    interface IScans
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Printer(IScans scans, MemoryTrace trace, Stream paper)
    {
        public async Task PrintAsync(int id)
        {
            var scan = scans.Get(id);
            using var room = await trace.ReserveAsync(scan.Length);
            await paper.WriteAsync(scan);
        }
    }
}

namespace OtherWaitBeforeTheReservation.Faulty
{
    interface IScans
    {
        [LendsMemory(GrowingOnly = true)]
        byte[] Get(int id);
    }

    sealed class Printer(IScans scans, MemoryTrace trace, Task turn, Stream paper)
    {
        public async Task PrintAsync(int id)
        {
            var scan = scans.Get(id);
            await turn; // MT1006
            using var room = await trace.ReserveAsync(scan.Length);
            await paper.WriteAsync(scan);
        }
    }
}

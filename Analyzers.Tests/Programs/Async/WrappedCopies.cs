namespace CanceledWriteLosesACopyInARecord.Faulty
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private sealed record Work(CachedEntries Entries);

        private readonly Channel<Work> _lane = Channel.CreateBounded<Work>(64);

        public async Task ScheduleAsync(long first, long end, CancellationToken token)
        {
            CachedEntries entries = cache.CopyRange(first, end); // MT2001
            trace.Report(entries);
            await _lane.Writer.WriteAsync(new Work(entries), token);
        }

        public async Task RunAsync()
        {
            await foreach (Work work in _lane.Reader.ReadAllAsync())
                work.Entries.Dispose();
        }
    }
}

namespace CanceledWriteLosesADisposableRecord.Faulty
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private sealed record Work(CachedEntries Entries) : IDisposable
        {
            public void Dispose() => Entries.Dispose();
        }

        private readonly Channel<Work> _lane = Channel.CreateBounded<Work>(64);

        public async Task ScheduleAsync(long first, long end, SemaphoreSlim gate, CancellationToken token)
        {
            CachedEntries entries = cache.CopyRange(first, end); // MT2001
            trace.Report(entries);
            await _lane.Writer.WriteAsync(new Work(entries), token);
        }

        public async Task RunAsync()
        {
            await foreach (Work work in _lane.Reader.ReadAllAsync())
                work.Entries.Dispose();
        }
    }
}

namespace CopyInARecordWaitsBeforeItsCount.Late
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private sealed record Work(CachedEntries Entries);

        private readonly Channel<Work> _lane = Channel.CreateBounded<Work>(64);

        public async Task ScheduleAsync(long first, long end, CancellationToken token)
        {
            CachedEntries entries = cache.CopyRange(first, end);
            try
            {
                await _lane.Writer.WriteAsync(new Work(entries), token); // MT1006
            }
            catch
            {
                entries.Dispose();
                throw;
            }
        }

        public async Task RunAsync()
        {
            await foreach (Work work in _lane.Reader.ReadAllAsync())
            {
                using CachedEntries entries = work.Entries;
                trace.Report(entries);
            }
        }
    }
}

namespace OtherCaseOfAUnionHasNoCopy.Correct
{
    public sealed class Applier(EntryCache cache, MemoryTrace trace)
    {
        private sealed record Apply(CachedEntries Entries);

        private sealed record Barrier(TaskCompletionSource Reached);

        private union Work(Apply, Barrier);

        private readonly Channel<Work> _lane = Channel.CreateUnbounded<Work>();

        public void Schedule(long first, long end)
        {
            CachedEntries entries = cache.CopyRange(first, end);
            trace.Report(entries);
            if (!_lane.Writer.TryWrite(new Apply(entries)))
                entries.Dispose();
        }

        public Task RunAsync() => WorkAsync(_lane);

        private static async Task WorkAsync(Channel<Work> lane)
        {
            await foreach (Work work in lane.Reader.ReadAllAsync())
            {
                if (work is Barrier barrier)
                    barrier.Reached.SetResult();
                if (work is not Apply task)
                    continue;
                task.Entries.Dispose();
            }
        }
    }
}

namespace ListPatternTakesACopy.Faulty
{
    public sealed class Shelf
    {
        public int Length => 3;

        [TracksMemory]
        public byte[] this[int index] => new byte[1024];
    }

    public sealed class Sender(Shelf shelf)
    {
        public void Send(Stream peer)
        {
            if (shelf is [var first, ..]) // MT1001
                peer.Write(first);
        }
    }
}

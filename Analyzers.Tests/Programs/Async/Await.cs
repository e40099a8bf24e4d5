namespace AsyncReturn_UnannotatedButReported.Correct
{
    class C
    {
        public async Task<Batch> FetchAsync(Cache cache, Trace trace)
        {
            var batch = await cache.TakeAsync();
            trace.Report(batch);
            return batch;
        }
    }
}

namespace AsyncReturn_AnnotatedAndReported.Faulty
{
    class C
    {
        [TracksMemory]
        public async Task<Batch> FetchAsync(Cache cache, Trace trace)
        {
            var batch = await cache.TakeAsync();
            trace.Report(batch);
            return batch; // MT1004
        }
    }
}

namespace LeaseAsync_ReleasedByUsing.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            using var lease = await cache.RentAsync();
            trace.Report(lease);
            if (lease.Count == 1)
                return;
            await Task.Yield();
        }
    }
}

namespace LeaseAsync_NotReleasedOnEarlyReturn.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var lease = await cache.RentAsync(); // MT2001
            trace.Report(lease);
            if (lease.Count == 1)
                return;
            await Task.Yield();
            lease.Dispose();
        }
    }
}

namespace Await_ReportedOnBothBranches.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace, bool leader)
        {
            var batch = await cache.TakeAsync();
            if (leader)
                trace.Report(batch);
            else
                trace.Add(batch.TotalBytes); // MT1009
        }
    }
}

namespace Await_ReportedOnOneBranch.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace, bool leader)
        {
            var batch = await cache.TakeAsync(); // MT1002
            if (leader)
                trace.Report(batch);
        }
    }
}

namespace AsyncVoid_NoEarlyReturn.Correct
{
    class C
    {
        public async void OnTick(Cache cache, Trace trace)
        {
            var batch = await cache.TakeAsync();
            trace.Report(batch);
            if (batch.FirstIndex < 1)
                return;
            await Task.Yield();
        }
    }
}

namespace AsyncVoid_EarlyReturn.Faulty
{
    class C
    {
        public async void OnTick(Cache cache, Trace trace)
        {
            var batch = await cache.TakeAsync(); // MT1002
            if (batch.FirstIndex < 1)
                return;
            trace.Report(batch);
        }
    }
}

namespace SameTask_AwaitedTwice_ReportedOnce.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace, Sink sink)
        {
            var task = cache.TakeAsync();
            trace.Report(await task);
            sink.Look(await task);
        }
    }
}

namespace SameTask_AwaitedTwice_BothReported.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var task = cache.TakeAsync();
            trace.Report(await task);
            trace.Report(await task); // MT1004
        }
    }
}

namespace AsyncDisposable_AwaitUsing.Correct
{
    class Loan : IAsyncDisposable
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ReportsMemory]
        public void Charge() { }

        [ReleasesMemory]
        public ValueTask DisposeAsync() => default;
    }

    class Store
    {
        [TracksMemory]
        public Loan Lend() => new();
    }

    class C
    {
        public async Task M(Store store)
        {
            await using var loan = store.Lend();
            loan.Charge();
            await Task.Yield();
        }
    }
}

namespace AsyncDisposable_NotDisposed.Faulty
{
    class Loan : IAsyncDisposable
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ReportsMemory]
        public void Charge() { }

        [ReleasesMemory]
        public ValueTask DisposeAsync() => default;
    }

    class Store
    {
        [TracksMemory]
        public Loan Lend() => new();
    }

    class C
    {
        public async Task M(Store store)
        {
            var loan = store.Lend(); // MT2001
            loan.Charge();
            await Task.Yield();
        }
    }
}

namespace PrivateAsyncHelper_ReturnsCopy_Reported.Correct
{
    class C
    {
        private static async Task<Batch> FetchAsync(Cache cache)
        {
            await Task.Yield();
            return cache.Take();
        }

        public async Task M(Cache cache, Trace trace)
        {
            var batch = await FetchAsync(cache);
            trace.Report(batch);
        }
    }
}

namespace PrivateAsyncHelper_ReturnsCopy_Dropped.Faulty
{
    class C
    {
        private static async Task<Batch> FetchAsync(Cache cache)
        {
            await Task.Yield();
            return cache.Take();
        }

        public async Task M(Cache cache)
        {
            var batch = await FetchAsync(cache); // MT1001
            Console.WriteLine(batch.Count);
        }
    }
}

namespace OwnedArgument_OrReportedWithoutOwner.Correct
{
    interface IApplier
    {
        Task ApplyAsync([OwnsMemory] Batch batch);
    }

    class C
    {
        public async Task M(Cache cache, Trace trace, IApplier? applier)
        {
            var batch = cache.Take();
            if (applier is null)
                trace.Report(batch);
            else
                await applier.ApplyAsync(batch);
        }
    }
}

namespace OwnedArgument_ReportedBeforeTransfer.Faulty
{
    interface IApplier
    {
        Task ApplyAsync([OwnsMemory] Batch batch);
    }

    class C
    {
        public async Task M(Cache cache, Trace trace, IApplier applier)
        {
            var batch = cache.Take();
            trace.Report(batch);
            await applier.ApplyAsync(batch); // MT1004
        }
    }
}

namespace AsyncLambda_InvokedOnce.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            Func<Task> report = async () => await trace.ReportAsync(batch);
            await report();
        }
    }
}

namespace ReportAsync_Twice.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            await trace.ReportAsync(batch);
            await trace.ReportAsync(batch); // MT1004
        }
    }
}

namespace PrivateAsyncHelper_CallerReports.Correct
{
    class Compactor(Cache cache, Trace trace)
    {
        public async Task<long> FirstAsync()
        {
            var batch = await LoadAsync(3);
            trace.Report(batch);
            return batch.FirstIndex;
        }

        private async Task<Batch> LoadAsync(int delay)
        {
            await Task.Delay(delay);
            return await cache.TakeAsync().ConfigureAwait(false);
        }
    }
}

namespace PrivateAsyncHelper_CallerDrops.Faulty
{
    class Compactor(Cache cache, Trace trace)
    {
        public async Task<long> FirstAsync()
        {
            var batch = await LoadAsync(3); // MT1001
            return batch.FirstIndex;
        }

        private async Task<Batch> LoadAsync(int delay)
        {
            await Task.Delay(delay);
            return await cache.TakeAsync().ConfigureAwait(false);
        }
    }
}

namespace ValueTaskStoredAndAwaitedLater.Correct
{
    class Ahead
    {
        public async Task<int> ReadAsync(Cache cache, Trace trace, bool needed)
        {
            var ahead = cache.TakeAsync();
            var baseline = cache.Peek().Count;
            var batch = await ahead;
            trace.Report(batch);
            if (!needed)
                return baseline;
            return baseline + batch.Count;
        }
    }
}

namespace ValueTaskStoredAndAwaitedLater.Faulty
{
    class Ahead
    {
        public async Task<int> ReadAsync(Cache cache, Trace trace, bool needed)
        {
            var ahead = cache.TakeAsync(); // MT1002
            var baseline = cache.Peek().Count;
            if (!needed)
                return baseline;
            var batch = await ahead;
            trace.Report(batch);
            return baseline + batch.Count;
        }
    }
}

namespace NullableTaskLocal.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public async Task M(bool f, bool g, int n)
        {
            Task<Batch>? t = null;
            if (f)
                t = cache.TakeAsync();
            if (t != null)
                trace.Report(await t);
        }
    }
}

namespace NullableTaskLocal_OtherFlag.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public async Task M(bool f, bool g, int n)
        {
            Task<Batch>? t = null;
            if (f)
                t = cache.TakeAsync(); // MT1002
            if (t != null && g)
                trace.Report(await t);
        }
    }
}

namespace CompletedSynchronously.Correct
{
    class Synchronous(Cache cache, Trace trace)
    {
        [TracksMemory]
        private ValueTask<Batch> ReadAsync(long index) =>
            index == 0 ? ValueTask.FromResult(cache.Take()) : new ValueTask<Batch>(cache.TakeAsync());

        public async Task<int> RunAsync()
        {
            var (first, second) = (await ReadAsync(0), 0);
            trace.Report(first);
            var third = await ReadAsync(3);
            trace.Report(third);
            return first.Count + second + third.Count;
        }
    }
}

namespace CompletedSynchronously.Faulty
{
    class Synchronous(Cache cache, Trace trace)
    {
        [TracksMemory]
        private ValueTask<Batch> ReadAsync(long index) =>
            index == 0 ? ValueTask.FromResult(cache.Take()) : new ValueTask<Batch>(cache.TakeAsync());

        public async Task<int> RunAsync()
        {
            var (first, second) = (await ReadAsync(0), 0);
            trace.Report(first);
            var third = await ReadAsync(3); // MT1001
            return first.Count + second + third.Count;
        }
    }
}

namespace ReportAsyncAwaited.Correct
{
    class Remote
    {
        public async Task<int> ReadAsync(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            await trace.ReportAsync(batch).ConfigureAwait(false);
            return batch.Count;
        }
    }
}

namespace ReportAsyncAndReport.Faulty
{
    class Remote
    {
        public async Task<int> ReadAsync(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            await trace.ReportAsync(batch).ConfigureAwait(false);
            trace.Report(batch); // MT1004
            return batch.Count;
        }
    }
}

namespace SumOfStream_All.Correct
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes => 0;
        public bool Compressed => false;
    }

    interface IChunks
    {
        [TracksMemory]
        Task<IReadOnlyList<Chunk>> ReadAsync();
    }

    class Budget
    {
        public void Spend([ReportsMemory] long bytes) { }
    }

    class ChunkLoader(IChunks chunks, Budget budget)
    {
        public async Task<int> LoadAsync()
        {
            var all = await chunks.ReadAsync();
            budget.Spend(all.Sum(c => c.Bytes));
            return all.Count(c => !c.Compressed);
        }
    }
}

namespace SumOfStream_LargeOnly.Faulty
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes => 0;
        public bool Compressed => false;
    }

    interface IChunks
    {
        [TracksMemory]
        Task<IReadOnlyList<Chunk>> ReadAsync();
    }

    class Budget
    {
        public void Spend([ReportsMemory] long bytes) { }
    }

    class ChunkLoader(IChunks chunks, Budget budget)
    {
        public async Task<int> LoadAsync()
        {
            var all = await chunks.ReadAsync(); // MT1003
            budget.Spend(all.Where(c => !c.Compressed).Sum(c => c.Bytes));
            return all.Count;
        }
    }
}

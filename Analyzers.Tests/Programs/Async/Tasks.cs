namespace WhenAll_EachReported.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batches = await Task.WhenAll(cache.TakeAsync(), cache.TakeAsync());
            trace.Report(batches[0]);
            trace.Report(batches[1]);
        }
    }
}

namespace WhenAll_OnlyFirstReported.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batches = await Task.WhenAll(cache.TakeAsync(), cache.TakeAsync()); // MT1001
            trace.Report(batches[0]);
        }
    }
}

namespace TwoTasks_BothRead.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            Task<Batch> first = cache.TakeAsync(),
                second = cache.TakeAsync();
            await Task.WhenAll(first, second);
            trace.Report(first.Result);
            trace.Report(second.Result);
        }
    }
}

namespace TwoTasks_SecondNeverRead.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            Task<Batch> first = cache.TakeAsync(),
                second = cache.TakeAsync(); // MT1001
            await Task.WhenAll(first, second);
            trace.Report(first.Result);
        }
    }
}

namespace WhenAll_ResultOfTheKeptTask.Correct
{
    class C
    {
        public async Task M(Cache[] caches, Trace trace)
        {
            var all = Task.WhenAll(caches.Select(cache => cache.TakeAsync()));
            await all;
            foreach (var batch in all.Result)
                trace.Report(batch);
        }
    }
}

namespace WhenAll_ResultOfTheKeptTaskLeftByBreak.Faulty
{
    class C
    {
        public async Task M(Cache[] caches, Trace trace)
        {
            var all = Task.WhenAll(caches.Select(cache => cache.TakeAsync())); // MT1002
            await all;
            foreach (var batch in all.Result)
            {
                if (Sink.Flag())
                    break;
                trace.Report(batch);
            }
        }
    }
}

namespace TaskRun_OnlyReadsAgain.Correct
{
    class Double(Cache cache, Trace trace)
    {
        public async Task RunAsync()
        {
            var batch = cache.Take();
            trace.Report(batch);
            await Task.Run(() =>
            {
                Console.WriteLine(batch.Count);
            });
        }
    }
}

namespace TaskRun_ReportsAgain.Faulty
{
    class Double(Cache cache, Trace trace)
    {
        public async Task RunAsync()
        {
            var batch = cache.Take();
            trace.Report(batch);
            await Task.Run(() =>
            {
                Console.WriteLine(batch.Count);
                trace.Report(batch); // MT1004
            });
        }
    }
}

namespace WhenAny_OnlyContender.Correct
{
    class C
    {
        public async Task M(Cache near, Trace trace)
        {
            var winner = await Task.WhenAny(near.TakeAsync()); // MT5001
            trace.Report(winner.Result);
        }
    }
}

namespace WhenAny_LoserDropped.Faulty
{
    class C
    {
        public async Task M(Cache near, Cache far, Trace trace)
        {
            var winner = await Task.WhenAny(near.TakeAsync(), far.TakeAsync()); // MT5001
            trace.Report(winner.Result);
        }
    }
}

namespace Parallel_ForUsingInBody.Correct
{
    public class C(Cache cache, Trace trace)
    {
        public void M(int n) => Parallel.For(0, n, i =>
            {
                using var lease = cache.Rent();
                trace.Report(lease);
                Sink.Use(lease.Count + i);
            });
    }
}

namespace Parallel_ForNoUsingInBody.Faulty
{
    public class C(Cache cache, Trace trace)
    {
        public void M(int n) => Parallel.For(0, n, i =>
            {
                var lease = cache.Rent(); // MT2001
                trace.Report(lease);
                Sink.Use(lease.Count + i);
            });
    }
}

namespace BackgroundTaskDisposes.Correct
{
    class Bg(Cache cache, Trace trace)
    {
        public Task Start()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            return Task.Run(() =>
            {
                Sink.Use(lease.Count);
                lease.Dispose();
            });
        }
    }
}

namespace BackgroundTaskDisposes.Faulty
{
    class Bg(Cache cache, Trace trace)
    {
        public Task Start()
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            return Task.Run(() =>
            {
                Sink.Use(lease.Count);
            });
        }
    }
}

namespace Offload_RunResultReported.Correct
{
    class Worker(Cache cache, Trace trace)
    {
        public async Task<int> CopyAsync(long from)
        {
            var batch = await Task.Run(() => cache.Take(from, from + 64));
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace Offload_RunResultOnlyCounted.Faulty
{
    class Worker(Cache cache, Trace trace)
    {
        public async Task<int> CopyAsync(long from)
        {
            var batch = await Task.Run(() => cache.Take(from, from + 64)); // MT1001
            return batch.Count;
        }
    }
}

namespace ParallelForEachReports.Correct
{
    class Wide
    {
        public void Charge(Cache cache, Trace trace, Sink sink)
        {
            var batches = cache.TakeMany();
            Parallel.ForEach(batches, b =>
            {
                trace.Report(b);
                sink.Look(b);
            });
        }
    }
}

namespace ParallelForEachAndForeachReport.Faulty
{
    class Wide
    {
        public void Charge(Cache cache, Trace trace, Sink sink)
        {
            var batches = cache.TakeMany();
            Parallel.ForEach(batches, b =>
            {
                trace.Report(b);
                sink.Look(b);
            });
            foreach (var batch in batches)
                trace.Report(batch); // MT1004
        }
    }
}

namespace ParallelAsync_BodyReports.Correct
{
    class Fanout(Cache cache, Trace trace, Func<int, Task> send)
    {
        public async Task RunAsync(CancellationToken token)
        {
            var copies = cache.TakeMany();
            await Parallel.ForEachAsync(copies, token, async (copy, ct) =>
            {
                trace.Report(copy);
                await send(copy.Count);
            });
        }
    }
}

namespace ParallelAsync_BodyOnlySends.Faulty
{
    class Fanout(Cache cache, Trace trace, Func<int, Task> send)
    {
        public async Task RunAsync(CancellationToken token)
        {
            var copies = cache.TakeMany(); // MT1001
            await Parallel.ForEachAsync(copies, token, async (copy, ct) =>
            {
                await send(copy.Count);
            });
        }
    }
}

namespace Fan_AsyncLambdaReports.Correct
{
    class Fan(IReadOnlyList<Cache> caches, Trace trace)
    {
        public Task RunAsync(CancellationToken token) =>
            Task.WhenAll(
                caches.Select(async cache =>
                {
                    var batch = await cache.TakeAsync();
                    trace.Report(batch);
                    if (token.IsCancellationRequested)
                        return;
                    Console.WriteLine(batch.Count);
                })
            );
    }
}

namespace Fan_AsyncLambdaCancelled.Faulty
{
    class Fan(IReadOnlyList<Cache> caches, Trace trace)
    {
        public Task RunAsync(CancellationToken token) =>
            Task.WhenAll(
                caches.Select(async cache =>
                {
                    var batch = await cache.TakeAsync(); // MT1002
                    if (token.IsCancellationRequested)
                        return;
                    trace.Report(batch);
                    Console.WriteLine(batch.Count);
                })
            );
    }
}

namespace TaskRun_ResultReported.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = await Task.Run(() => cache.Take());
            trace.Report(batch);
        }
    }
}

namespace TaskRun_ReportsInsideAndAfter.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var reporting = Task.Run(() => trace.Report(batch));
            trace.Report(batch); // MT1004
            await reporting;
        }
    }
}

namespace ZippedTasksAndKeys.Correct
{
    class Keyed
    {
        public async Task<Dictionary<int, int>> RunAsync(Cache[] shards, Trace trace)
        {
            var counts = new Dictionary<int, int>();
            var results = await Task.WhenAll(shards.Select(shard => shard.TakeAsync()));
            for (var i = 0; i < results.Length; i++)
            {
                counts.TryAdd(i % 4, results[i].Count);
                trace.Report(results[i]);
            }
            return counts;
        }
    }
}

namespace ZippedTasksAndKeys.Faulty
{
    class Keyed
    {
        public async Task<Dictionary<int, int>> RunAsync(Cache[] shards, Trace trace)
        {
            var counts = new Dictionary<int, int>();
            var results = await Task.WhenAll(shards.Select(shard => shard.TakeAsync())); // MT5001
            for (var i = 0; i < results.Length; i++)
            {
                if (!counts.TryAdd(i % 4, results[i].Count))
                    continue;
                trace.Report(results[i]);
            }
            return counts;
        }
    }
}

namespace ParallelInvoke_BothSides.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            Batch? a = null,
                b = null;
            Parallel.Invoke(() => a = cache.Take(0, 1), () => b = cache.Take(1, 2));
            trace.Report(a!);
            trace.Report(b!);
        }
    }
}

namespace ParallelInvoke_SecondSideForgotten.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            Batch? a = null,
                b = null;
            Parallel.Invoke(() => a = cache.Take(0, 1), () => b = cache.Take(1, 2)); // MT1001
            trace.Report(a!);
            Console.WriteLine(b!.Count);
        }
    }
}

namespace CompletionSource_TrySetResultTested.Correct
{
    class C
    {
        [TracksMemory]
        public Task<Batch> FetchAsync(Cache cache, Trace trace, CancellationToken stop)
        {
            var source = new TaskCompletionSource<Batch>();
            stop.Register(() => source.TrySetCanceled()); // MT5001
            var batch = cache.Take();
            if (!source.TrySetResult(batch))
                trace.Report(batch);
            return source.Task;
        }
    }
}

namespace CompletionSource_TrySetResultIgnored.Faulty
{
    class C
    {
        [TracksMemory]
        public Task<Batch> FetchAsync(Cache cache, CancellationToken stop)
        {
            var source = new TaskCompletionSource<Batch>();
            stop.Register(() => source.TrySetCanceled()); // MT5001
            source.TrySetResult(cache.Take());
            return source.Task;
        }
    }
}

namespace TaskOfADisposedOwnerIsReturned.Faulty
{
    public sealed class Page([OwnsMemory(MemoryPortion.None)] CachedEntries entries) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly CachedEntries _entries = entries;

        public async Task SendAsync(Stream peer)
        {
            await peer.FlushAsync();
            await peer.WriteAsync(_entries[0].Data);
        }

        public void Dispose() => _entries.Dispose();
    }

    public sealed class Portal(EntryCache cache, MemoryTrace trace)
    {
        public Task DownloadAsync(long index, Stream peer)
        {
            var entries = cache.CopyRange(index, index + 1);
            trace.Report(entries);
            using var page = new Page(entries);
            return page.SendAsync(peer); // MT2005
        }
    }
}

namespace TaskOfADisposedOwnerIsReturned.Correct
{
    public sealed class Page([OwnsMemory(MemoryPortion.None)] CachedEntries entries) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly CachedEntries _entries = entries;

        public async Task SendAsync(Stream peer)
        {
            await peer.FlushAsync();
            await peer.WriteAsync(_entries[0].Data);
        }

        public void Dispose() => _entries.Dispose();
    }

    public sealed class Portal(EntryCache cache, MemoryTrace trace)
    {
        public async Task DownloadAsync(long index, Stream peer)
        {
            var entries = cache.CopyRange(index, index + 1);
            trace.Report(entries);
            using var page = new Page(entries);
            await page.SendAsync(peer);
        }
    }
}

namespace TaskOfATaskIsUnwrapped.Faulty
{
    public sealed class Loader(EntryCache cache, MemoryTrace trace)
    {
        public async Task LoadAsync()
        {
            using var batch = await Task.FromResult(Task.FromResult(cache.CopyRange(1, 2))).Unwrap(); // MT1001
        }
    }
}

namespace TaskOfATaskIsUnwrapped.Correct
{
    public sealed class Loader(EntryCache cache, MemoryTrace trace)
    {
        public async Task LoadAsync()
        {
            using var batch = await Task.FromResult(Task.FromResult(cache.CopyRange(1, 2))).Unwrap();
            trace.Report(batch);
        }
    }
}

namespace HelperReturnsItsTaskThroughWhenAny.Undecided
{
    public interface IReader
    {
        [TracksMemory]
        Task<CachedEntries> ReadAsync();
    }

    public sealed class Applier(IReader reader, MemoryTrace trace)
    {
        public async Task ApplyAsync()
        {
            using var entries = await FirstAsync();
            trace.Report(entries);
        }

        private Task<CachedEntries> FirstAsync() => Task.WhenAny(reader.ReadAsync()).Unwrap(); // MT5001
    }
}

namespace ContinuationDisposesAfterTheWork.Correct
{
    public sealed class Worker
    {
        public void Start(Cache cache)
        {
            var lease = cache.RentReported();
            _ = Task.Run(() => Console.Write(lease.Count)).ContinueWith(_ => lease.Dispose()); // MT5001
        }
    }
}

namespace AwaitForeach_BreakAfterReport.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace, CancellationToken stop)
        {
            await foreach (var batch in cache.TakeStream().WithCancellation(stop))
            {
                trace.Report(batch);
                if (batch.FirstIndex > 100)
                    break;
            }
        }
    }
}

namespace AwaitForeach_BreakBeforeReport.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace, CancellationToken stop)
        {
            await foreach (var batch in cache.TakeStream().WithCancellation(stop)) // MT1002
            {
                if (batch.FirstIndex > 100)
                    break;
                trace.Report(batch);
            }
        }
    }
}

namespace AsyncIterator_ReportsWhatItFilters.Correct
{
    class C
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> StreamAsync(Cache cache, Trace trace, long first)
        {
            await foreach (var batch in cache.TakeStream())
            {
                if (batch.FirstIndex >= first)
                    yield return batch;
                else
                    trace.Report(batch);
            }
        }
    }
}

namespace AsyncIterator_FiltersItsSource.Faulty
{
    class C
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> StreamAsync(Cache cache, long first)
        {
            await foreach (var batch in cache.TakeStream()) // MT1002
            {
                if (batch.FirstIndex >= first)
                    yield return batch;
            }
        }
    }
}

namespace AsyncIterator_YieldsSizesOfReported.Correct
{
    class C
    {
        public async IAsyncEnumerable<int> StreamAsync(Cache cache, Trace trace)
        {
            await Task.Yield();
            var batch = cache.Take();
            trace.Report(batch);
            yield return batch.Count;
        }
    }
}

namespace AsyncIterator_ReportsAndYields.Faulty
{
    class C
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> StreamAsync(Cache cache, Trace trace)
        {
            await Task.Yield();
            var batch = cache.Take();
            trace.Report(batch);
            yield return batch; // MT1004
        }
    }
}

namespace StreamConfigured.Correct
{
    class ConfiguredStream
    {
        public async Task RunAsync(Cache cache, Trace trace, Sink sink, CancellationToken token)
        {
            await foreach (var batch in cache.TakeStream().WithCancellation(token).ConfigureAwait(false))
            {
                sink.Own(batch);
            }
        }
    }
}

namespace StreamConfigured.Faulty
{
    class ConfiguredStream
    {
        public async Task RunAsync(Cache cache, Trace trace, Sink sink, CancellationToken token)
        {
            await foreach (var batch in cache.TakeStream().WithCancellation(token).ConfigureAwait(false)) // MT1001
            {
                sink.Look(batch);
            }
        }
    }
}

namespace Produce_SmallOnesReleasedNotYielded.Correct
{
    public class C(Cache cache)
    {
        [TracksMemory(MemoryPortion.None)]
        public async IAsyncEnumerable<Lease> Follow(int least)
        {
            while (true)
            {
                await Task.Delay(10);
                var lease = cache.RentReported();
                if (lease.Count >= least)
                    yield return lease;
                else
                    lease.Dispose();
            }
        }
    }
}

namespace Produce_SmallOnesSkipped.Faulty
{
    public class C(Cache cache)
    {
        [TracksMemory(MemoryPortion.None)]
        public async IAsyncEnumerable<Lease> Follow(int least)
        {
            while (true)
            {
                await Task.Delay(10);
                var lease = cache.RentReported(); // MT2001
                if (lease.Count >= least)
                    yield return lease;
            }
        }
    }
}

namespace AsyncLinqSelects.Correct
{
    class Selected
    {
        public async Task<long> RunAsync(Cache cache, Trace trace)
        {
            long last = 0;
            await foreach (
                var index in cache
                    .TakeStream()
                    .Select(batch =>
                    {
                        trace.Report(batch);
                        return batch.FirstIndex;
                    })
            )
                last = index;
            return last;
        }
    }
}

namespace AsyncLinqSelects.Faulty
{
    class Selected
    {
        public async Task<long> RunAsync(Cache cache, Trace trace)
        {
            long last = 0;
            await foreach (
                var index in cache // MT1001
                    .TakeStream()
                    .Select(batch =>
                    {
                        return batch.FirstIndex;
                    })
            )
                last = index;
            return last;
        }
    }
}

namespace FilteringIterator_DropsOnlyEmptyBatches.Correct
{
    class Newer(Cache cache)
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> SinceAsync(long index)
        {
            while (true)
            {
                var batch = await cache.TakeAsync();
                if (batch.IsEmpty)
                    yield break;
                yield return batch;
            }
        }
    }
}

namespace FilteringIterator_DropsOldBatches.Faulty
{
    class Newer(Cache cache)
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> SinceAsync(long index)
        {
            while (true)
            {
                var batch = await cache.TakeAsync(); // MT1002
                if (batch.IsEmpty)
                    yield break;
                if (batch.FirstIndex < index)
                    continue;
                yield return batch;
            }
        }
    }
}

namespace AsyncVisitor.Correct
{
    class AsyncVisiting(Cache cache, Trace trace, Stream peer)
    {
        public Task RunAsync() =>
            EachAsync(async part =>
            {
                trace.Report(part);
                await peer.FlushAsync();
            });

        private async Task EachAsync(Func<Batch, Task> visitor)
        {
            await foreach (var part in cache.TakeStream())
                await visitor(part);
        }
    }
}

namespace AsyncVisitor_OnlyFlushes.Faulty
{
    class AsyncVisiting(Cache cache, Stream peer)
    {
        public Task RunAsync() =>
            EachAsync(async part =>
            {
                Console.WriteLine(part.Count);
                await peer.FlushAsync();
            });

        private async Task EachAsync(Func<Batch, Task> visitor)
        {
            await foreach (var part in cache.TakeStream()) // MT1001
                await visitor(part);
        }
    }
}

namespace AwaitForeach_EachReported.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            await foreach (var batch in cache.TakeStream())
            {
                trace.Report(batch);
                if (batch.FirstIndex == 0)
                    continue;
                Console.WriteLine(batch.Count);
            }
        }
    }
}

namespace AwaitForeach_ContinueBeforeReport.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            await foreach (var batch in cache.TakeStream()) // MT1002
            {
                if (batch.FirstIndex == 0)
                    continue;
                trace.Report(batch);
            }
        }
    }
}

namespace Follow_BreakInsideUsing.Correct
{
    public interface IFeed
    {
        [TracksMemory(MemoryPortion.None)]
        IAsyncEnumerable<Lease> Follow();
    }

    public class C(IFeed feed)
    {
        public async Task M(int stopAt)
        {
            await foreach (var lease in feed.Follow())
            {
                using var held = lease;
                if (held.Count == stopAt)
                    break;
                Sink.Use(held.Count);
            }
        }
    }
}

namespace Follow_BreakBeforeUsing.Faulty
{
    public interface IFeed
    {
        [TracksMemory(MemoryPortion.None)]
        IAsyncEnumerable<Lease> Follow();
    }

    public class C(IFeed feed)
    {
        public async Task M(int stopAt)
        {
            await foreach (var lease in feed.Follow()) // MT2001
            {
                if (lease.Count == stopAt)
                    break;
                using (lease)
                    Sink.Use(lease.Count);
            }
        }
    }
}

namespace BufferedWindowOfAStream.Correct
{
    class Windowed(Cache cache, Trace trace)
    {
        public async Task<int> RunAsync(int size, Func<IReadOnlyList<Batch>, Task> flush)
        {
            var window = new List<Batch>(size);
            var flushed = 0;
            await foreach (var batch in cache.TakeStream())
            {
                trace.Report(batch);
                window.Add(batch);
                if (window.Count < size)
                    continue;
                await flush(window);
                window.Clear();
                flushed++;
            }
            return flushed;
        }
    }
}

namespace BufferedWindowOfAStream.Faulty
{
    class Windowed(Cache cache, Trace trace)
    {
        public async Task<int> RunAsync(int size, Func<IReadOnlyList<Batch>, Task> flush)
        {
            var window = new List<Batch>(size);
            var flushed = 0;
            await foreach (var batch in cache.TakeStream()) // MT1002
            {
                window.Add(batch);
                if (window.Count < size)
                    continue;
                foreach (var one in window)
                    trace.Report(one);
                await flush(window);
                window.Clear();
                flushed++;
            }
            return flushed;
        }
    }
}

namespace AnnotatedAsyncIterator.Correct
{
    class Feed
    {
        private readonly Cache _cache = new();

        [TracksMemory]
        public async IAsyncEnumerable<Batch> ReadAsync(
            [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken token = default
        )
        {
            while (!token.IsCancellationRequested)
            {
                var batch = await _cache.TakeAsync();
                if (batch.IsEmpty)
                    yield break;
                yield return batch;
            }
        }
    }
}

namespace AnnotatedAsyncIteratorDropsSome.Faulty
{
    class Feed
    {
        private readonly Cache _cache = new();

        [TracksMemory]
        public async IAsyncEnumerable<Batch> ReadAsync(
            [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken token = default
        )
        {
            while (!token.IsCancellationRequested)
            {
                var batch = await _cache.TakeAsync(); // MT1002
                if (batch.Count > 1000)
                    yield break;
                yield return batch;
            }
        }
    }
}

namespace ConfiguredForeachOfHelper.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        private async IAsyncEnumerable<Batch> Load(int n)
        {
            while (n-- > 0)
            {
                var b = await cache.TakeAsync();
                trace.Report(b);
                yield return b;
            }
        }

        public async Task<int> Run()
        {
            var sum = 0;
            await foreach (var b in Load(3).ConfigureAwait(false))
                sum += b.Count;
            return sum;
        }
    }
}

namespace ConfiguredForeachOfHelper.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        private async IAsyncEnumerable<Batch> Load(int n)
        {
            while (n-- > 0)
            {
                var b = await cache.TakeAsync();
                trace.Report(b);
                yield return b;
            }
        }

        public async Task<int> Run()
        {
            var sum = 0;
            await foreach (var b in Load(3).ConfigureAwait(false))
            {
                trace.Report(b); // MT1004
                sum += b.Count;
            }
            return sum;
        }
    }
}

namespace AnnotatedAsyncIterator_YieldsFresh.Correct
{
    sealed record Thumbnail(string Path, [property: MemoryBytes] long Bytes);

    interface IThumbnails
    {
        [TracksMemory]
        Task<Thumbnail> RenderAsync(string path, int size, CancellationToken token = default);
    }

    sealed class Gallery(IThumbnails thumbnails)
    {
        [TracksMemory]
        public async IAsyncEnumerable<Thumbnail> AllAsync(IEnumerable<string> paths)
        {
            foreach (var path in paths)
            {
                if (path.Length == 0)
                    continue;
                yield return await thumbnails.RenderAsync(path, 64);
            }
        }
    }
}

namespace AnnotatedAsyncIterator_SkipsSmallOnes.Faulty
{
    sealed record Thumbnail(string Path, [property: MemoryBytes] long Bytes);

    interface IThumbnails
    {
        [TracksMemory]
        Task<Thumbnail> RenderAsync(string path, int size, CancellationToken token = default);
    }

    sealed class Gallery(IThumbnails thumbnails)
    {
        [TracksMemory]
        public async IAsyncEnumerable<Thumbnail> AllAsync(IEnumerable<string> paths)
        {
            foreach (var path in paths)
            {
                var thumbnail = await thumbnails.RenderAsync(path, 64); // MT1002
                if (thumbnail.Path.Length == 0)
                    continue;
                yield return thumbnail;
            }
        }
    }
}

namespace LeaseStream_UsingEach.Correct
{
    interface ISrc
    {
        [TracksMemory]
        IAsyncEnumerable<Lease> All();
    }

    class C
    {
        public async Task M(ISrc s, Trace t)
        {
            await foreach (var l in s.All())
                using (l)
                {
                    t.Report(l);
                    await Task.Delay(1);
                }
        }
    }
}

namespace LeaseStream_NoDispose.Faulty
{
    interface ISrc
    {
        [TracksMemory]
        IAsyncEnumerable<Lease> All();
    }

    class C
    {
        public async Task M(ISrc s, Trace t)
        {
            await foreach (var l in s.All()) // MT2001
            {
                t.Report(l);
                await Task.Delay(1);
            }
        }
    }
}

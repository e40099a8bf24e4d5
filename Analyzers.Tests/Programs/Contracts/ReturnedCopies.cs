namespace Annotated_IteratorYieldsCopies.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache)
        {
            for (long i = 0; i < 3; i++)
                yield return cache.Take(i, i + 1);
        }
    }
}

namespace Unannotated_IteratorYieldsCopies.Faulty
{
    class C
    {
        public IEnumerable<Batch> All(Cache cache) // MT3001
        {
            for (long i = 0; i < 3; i++)
                yield return cache.Take(i, i + 1);
        }
    }
}

namespace CompletionSource_TaskReturnedAnnotated.Correct
{
    class C
    {
        [TracksMemory]
        public Task<Batch> FetchAsync(Cache cache)
        {
            var source = new TaskCompletionSource<Batch>();
            source.SetResult(cache.Take());
            return source.Task;
        }
    }
}

namespace CompletionSource_TaskReturnedUnannotated.Faulty
{
    class C
    {
        public Task<Batch> FetchAsync(Cache cache) // MT3001
        {
            var source = new TaskCompletionSource<Batch>();
            source.SetResult(cache.Take());
            return source.Task;
        }
    }
}

namespace AsyncReturn_Annotated.Correct
{
    class C
    {
        [TracksMemory]
        public async Task<Batch> FetchAsync(Cache cache)
        {
            var batch = await cache.TakeAsync();
            Console.WriteLine(batch.Count);
            return batch;
        }
    }
}

namespace AsyncReturn_Unannotated.Faulty
{
    class C
    {
        public async Task<Batch> FetchAsync(Cache cache) // MT3001
        {
            var batch = await cache.TakeAsync();
            Console.WriteLine(batch.Count);
            return batch;
        }
    }
}

namespace Annotated_TupleElementReturnsCopy.Correct
{
    class C
    {
        [TracksMemory]
        public (Batch Batch, int Count) Next(Cache cache)
        {
            var batch = cache.Take();
            return (batch, batch.Count);
        }
    }
}

namespace Unannotated_TupleElementReturnsCopy.Faulty
{
    class C
    {
        public (Batch Batch, int Count) Next(Cache cache) // MT3001
        {
            var batch = cache.Take();
            return (batch, batch.Count);
        }
    }
}

namespace Iterator_EnumeratorAnnotated.Correct
{
    class C
    {
        private readonly Cache _cache = new();

        [TracksMemory]
        public IEnumerator<Batch> GetEnumerator()
        {
            yield return _cache.Take(0, 1);
            yield return _cache.Take(1, 2);
        }
    }
}

namespace Iterator_EnumeratorUnannotated.Faulty
{
    class C
    {
        private readonly Cache _cache = new();

        public IEnumerator<Batch> GetEnumerator() // MT3001
        {
            yield return _cache.Take(0, 1);
            yield return _cache.Take(1, 2);
        }
    }
}

namespace Explicit_ReturnsCopyByTheInterfacesContract.Correct
{
    interface ISource
    {
        [TracksMemory]
        Batch Read();
    }

    class Cached(Cache cache) : ISource
    {
        Batch ISource.Read() => cache.Take();
    }
}

namespace Explicit_ReturnsCopyAgainstTheInterfacesContract.Faulty
{
    interface ISource
    {
        Batch Read();
    }

    class Cached(Cache cache) : ISource
    {
        Batch ISource.Read() => cache.Take(); // MT3001
    }
}

namespace AsyncIterator_Annotated.Correct
{
    class C
    {
        [TracksMemory]
        public async IAsyncEnumerable<Batch> StreamAsync(Cache cache)
        {
            while (Sink.Flag())
                yield return await cache.TakeAsync();
        }
    }
}

namespace AsyncIterator_Unannotated.Faulty
{
    class C
    {
        public async IAsyncEnumerable<Batch> StreamAsync(Cache cache) // MT3001
        {
            while (Sink.Flag())
                yield return await cache.TakeAsync();
        }
    }
}

namespace Iterator_Annotated.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> All(Cache cache)
        {
            while (cache.TakeOrNull() is { } batch)
                yield return batch;
        }
    }
}

namespace Iterator_Unannotated.Faulty
{
    class C
    {
        public IEnumerable<Batch> All(Cache cache) // MT3001
        {
            while (cache.TakeOrNull() is { } batch)
                yield return batch;
        }
    }
}

namespace NewValueTask_Annotated.Correct
{
    class C
    {
        [TracksMemory]
        public ValueTask<Batch> FetchAsync(Cache cache) => new ValueTask<Batch>(cache.Take());
    }
}

namespace NewValueTask_Unannotated.Faulty
{
    class C
    {
        public ValueTask<Batch> FetchAsync(Cache cache) => new ValueTask<Batch>(cache.Take()); // MT3001
    }
}

namespace Annotated_OutParameterReturnsCopy.Correct
{
    class C
    {
        public void Get(Cache cache, [TracksMemory] out Batch batch)
        {
            batch = cache.Take();
        }
    }
}

namespace Unannotated_OutParameterReturnsCopy.Faulty
{
    class C
    {
        public void Get(Cache cache, out Batch batch) // MT3001
        {
            batch = cache.Take();
        }
    }
}

namespace Lazy_PassedOnAnnotated.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> Batches(Cache cache) => cache.TakeLazily();
    }
}

namespace Lazy_PassedOnUnannotated.Faulty
{
    class C
    {
        public IEnumerable<Batch> Batches(Cache cache) => cache.TakeLazily(); // MT3001
    }
}

namespace DefaultMember_ReturnsCopyAnnotated.Correct
{
    interface ISource
    {
        Cache Cache { get; }

        [TracksMemory]
        Batch Read() => Cache.Take();
    }
}

namespace DefaultMember_ReturnsCopyUnannotated.Faulty
{
    interface ISource
    {
        Cache Cache { get; }
        Batch Read() => Cache.Take(); // MT3001
    }
}

namespace Unannotated_PublicMethodReturnsReportedCopy.Correct
{
    class C
    {
        public Batch Next(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            return batch;
        }
    }
}

namespace Unannotated_ReportedOnOneBranchThenReturned.Faulty
{
    class C
    {
        public Batch Next(Cache cache, Trace trace, bool now) // MT3001
        {
            var batch = cache.Take();
            if (now)
                trace.Report(batch);
            return batch;
        }
    }
}

namespace Property_Annotated.Correct
{
    class C
    {
        private readonly Cache _cache = new();

        [TracksMemory]
        public Batch Next => _cache.Take();
    }
}

namespace Property_Unannotated.Faulty
{
    class C
    {
        private readonly Cache _cache = new();

        public Batch Next => _cache.Take(); // MT3001
    }
}

namespace ReturnsTask_Annotated.Correct
{
    class C
    {
        [TracksMemory]
        public Task<Batch> FetchAsync(Cache cache) => cache.TakeAsync();
    }
}

namespace ReturnsTask_Unannotated.Faulty
{
    class C
    {
        public Task<Batch> FetchAsync(Cache cache) => cache.TakeAsync(); // MT3001
    }
}

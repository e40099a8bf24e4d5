namespace Await_AfterThePortions.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.ReportDangling(batch);
            trace.ReportNonDangling(batch);
            await Task.Yield();
        }
    }
}

namespace Await_BetweenThePortions.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1006
            trace.ReportDangling(batch);
            await Task.Yield();
            trace.ReportNonDangling(batch);
        }
    }
}

namespace Await_SecondTakeAfterFirstIsReported.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var low = await cache.TakeAsync();
            trace.Report(low);
            var high = await cache.TakeAsync();
            trace.Report(high);
        }
    }
}

namespace Await_SecondTakeWhileFirstIsHeld.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var low = await cache.TakeAsync(); // MT1006
            var high = await cache.TakeAsync();
            trace.Report(low);
            trace.Report(high);
        }
    }
}

namespace Iterator_TakesNextAfterYielding.Correct
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> Pairs(Cache cache)
        {
            var low = cache.Take(0, 5);
            yield return low;
            var high = cache.Take(5, 10);
            yield return high;
        }
    }
}

namespace Iterator_HoldsNextWhileYielding.Faulty
{
    class C
    {
        [TracksMemory]
        public IEnumerable<Batch> Pairs(Cache cache)
        {
            var low = cache.Take(0, 5);
            var high = cache.Take(5, 10); // MT1006
            yield return low;
            yield return high;
        }
    }
}

namespace Await_OfAnotherResultBefore.Correct
{
    class C
    {
        private static async Task<Trace> OpenAsync()
        {
            await Task.Yield();
            return new Trace();
        }

        public async Task M(Cache cache)
        {
            var trace = await OpenAsync();
            var batch = cache.Take();
            trace.Report(batch);
        }
    }
}

namespace Await_OfAnotherResultInArgument.Faulty
{
    class C
    {
        private static async Task<Trace> OpenAsync()
        {
            await Task.Yield();
            return new Trace();
        }

        public async Task M(Cache cache)
        {
            var batch = cache.Take(); // MT1006
            var trace = await OpenAsync();
            trace.Report(batch);
        }
    }
}

namespace AwaitForeach_OverSomethingElseAfterReport.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace, IAsyncEnumerable<int> ticks)
        {
            var batch = cache.Take();
            trace.Report(batch);
            await foreach (var tick in ticks)
                Console.WriteLine(tick);
        }
    }
}

namespace AwaitForeach_OverSomethingElse.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace, IAsyncEnumerable<int> ticks)
        {
            var batch = cache.Take(); // MT1006
            await foreach (var tick in ticks)
                Console.WriteLine(tick);
            trace.Report(batch);
        }
    }
}

namespace Yield_InLoopOverReportedEntries.Correct
{
    class C
    {
        public IEnumerable<long> M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            foreach (var record in batch)
                yield return record.Index;
        }
    }
}

namespace Yield_InLoopOverEntries.Faulty
{
    class C
    {
        public IEnumerable<long> M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1006
            foreach (var record in batch)
                yield return record.Index;
            trace.Report(batch);
        }
    }
}

namespace Await_ForTheGate_BeforeTake.Correct
{
    class C
    {
        private readonly SemaphoreSlim _gate = new(1);

        public async Task M(Cache cache, Trace trace)
        {
            await _gate.WaitAsync();
            try
            {
                var batch = cache.Take();
                trace.Report(batch);
            }
            finally
            {
                _gate.Release();
            }
        }
    }
}

namespace Await_ForTheGate_AfterTake.Faulty
{
    class C
    {
        private readonly SemaphoreSlim _gate = new(1);

        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1006
            await _gate.WaitAsync();
            try
            {
                trace.Report(batch);
            }
            finally
            {
                _gate.Release();
            }
        }
    }
}

namespace AwaitUsing_OfAnotherResourceAfterReport.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace, string path)
        {
            Batch batch;
            await using (var file = File.Create(path))
            {
                batch = cache.Take();
                trace.Report(batch);
                Console.WriteLine(file.Length);
            }

            Console.WriteLine(batch.Count);
        }
    }
}

namespace AwaitUsing_OfAnotherResourceEnds.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace, string path)
        {
            Batch batch;
            await using (var file = File.Create(path))
            {
                batch = cache.Take(); // MT1006
                Console.WriteLine(file.Length);
            }

            trace.Report(batch);
        }
    }
}

namespace Yield_InAsyncIteratorAfterReport.Correct
{
    class C
    {
        public async IAsyncEnumerable<int> M(Cache cache, Trace trace)
        {
            await Task.Yield();
            var batch = cache.Take();
            trace.Report(batch);
            yield return 1;
        }
    }
}

namespace Yield_InAsyncIterator.Faulty
{
    class C
    {
        public async IAsyncEnumerable<int> M(Cache cache, Trace trace)
        {
            await Task.Yield();
            var batch = cache.Take(); // MT1006
            yield return 1;
            trace.Report(batch);
        }
    }
}

namespace AwaitForeach_AwaitAfterReport.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            await foreach (var batch in cache.TakeStream())
            {
                trace.Report(batch);
                await Task.Yield();
            }
        }
    }
}

namespace AwaitForeach_AwaitBeforeReport.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            await foreach (var batch in cache.TakeStream()) // MT1006
            {
                await Task.Yield();
                trace.Report(batch);
            }
        }
    }
}

namespace Await_HoldingOnlyNull.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.TakeOrNull();
            if (batch == null)
            {
                await Task.Delay(10);
                return;
            }

            trace.Report(batch);
        }
    }
}

namespace Await_HoldingOnlyNonNull.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            var batch = cache.TakeOrNull(); // MT1006
            if (batch != null)
            {
                await Task.Delay(10);
                trace.Report(batch);
            }
        }
    }
}

namespace AsyncVoidHandler.Correct
{
    class C(Cache cache, Trace trace)
    {
        public async void OnTick(object? sender, EventArgs e)
        {
            var batch = await cache.TakeAsync();
            trace.Report(batch);
            await Task.Delay(batch.Count);
        }
    }
}

namespace AsyncVoidHandler_AfterDelay.Faulty
{
    class C(Cache cache, Trace trace)
    {
        public async void OnTick(object? sender, EventArgs e)
        {
            var batch = await cache.TakeAsync(); // MT1006
            await Task.Delay(batch.Count);
            trace.Report(batch);
        }
    }
}

namespace TwoAwaits_FirstReportedBeforeSecond.Correct
{
    class Sequential(Cache a, Cache b, Trace trace)
    {
        public async Task RunAsync()
        {
            var left = await a.TakeAsync();
            trace.Report(left);
            var right = await b.TakeAsync();
            trace.Report(right);
        }
    }
}

namespace TwoAwaits_FirstHeldDuringSecond.Faulty
{
    class Sequential(Cache a, Cache b, Trace trace)
    {
        public async Task RunAsync()
        {
            var left = await a.TakeAsync(); // MT1006
            var right = await b.TakeAsync();
            trace.Report(left);
            trace.Report(right);
        }
    }
}

namespace AwaitBeforeReport.Correct
{
    class Shipper
    {
        public async Task ShipAsync(Cache cache, Trace trace, Stream stream, CancellationToken token)
        {
            var batch = cache.Take();
            trace.Report(batch);
            await stream.FlushAsync(token);
        }
    }
}

namespace AwaitBeforeReport.Faulty
{
    class Shipper
    {
        public async Task ShipAsync(Cache cache, Trace trace, Stream stream, CancellationToken token)
        {
            var batch = cache.Take(); // MT1006
            await stream.FlushAsync(token);
            trace.Report(batch);
        }
    }
}

namespace Yield_AfterReport.Correct
{
    class C
    {
        public IEnumerable<int> M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            trace.Report(batch);
            yield return batch.Count;
        }
    }
}

namespace Yield_BetweenTakeAndReport.Faulty
{
    class C
    {
        public IEnumerable<int> M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1006
            yield return batch.Count;
            trace.Report(batch);
        }
    }
}

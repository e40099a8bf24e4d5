namespace LocalFunction_ReleasesAndIsCalled.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            Done();

            void Done() => lease.Dispose();
        }
    }
}

namespace LocalFunction_CalledOnOneBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            if (Sink.Flag())
                Done();

            void Done() => lease.Dispose();
        }
    }
}

namespace LocalFunctionWithRef_LocalKept.Correct
{
    public sealed class Rotating
    {
        public void Run(Cache cache, Trace trace)
        {
            Batch? active = null;
            Rotate();
            if (active != null)
                trace.Report(active);
            Rotate();
            if (active != null)
                trace.Report(active);
            void Rotate() => active = cache.Take();
        }
    }
}

namespace LocalFunctionWithRef_LocalLost.Faulty
{
    public sealed class Rotating
    {
        public void Run(Cache cache, Trace trace)
        {
            Batch? active = null;
            Rotate(); // MT1001
            Rotate();
            if (active != null)
                trace.Report(active);
            void Rotate() => active = cache.Take();
        }
    }
}

namespace LocalFunctionCalledOnOneBranch.Correct
{
    class Job
    {
        public void Run(Cache cache, Trace trace, bool verbose)
        {
            var batch = cache.Take();
            if (verbose)
            {
                Sink.Use(batch.Count);
                Finish();
            }
            else
                Finish();
            void Finish() => trace.Report(batch);
        }
    }
}

namespace LocalFunctionCalledOnOneBranch.Faulty
{
    class Job
    {
        public void Run(Cache cache, Trace trace, bool verbose)
        {
            var batch = cache.Take(); // MT1002
            if (verbose)
            {
                Sink.Use(batch.Count);
                Finish();
            }
            void Finish() => trace.Report(batch);
        }
    }
}

namespace RecursiveLocalFunctionAcquires.Correct
{
    class Deep
    {
        public int Run(Cache cache, Trace trace, int depth)
        {
            var batch = Descend(depth);
            trace.Report(batch);
            return batch.Count;

            Batch Descend(int left)
            {
                if (left <= 0)
                    return cache.Take();
                return Descend(left - 1);
            }
        }
    }
}

namespace RecursiveLocalFunctionResultDropped.Faulty
{
    class Deep
    {
        public int Run(Cache cache, Trace trace, int depth)
        {
            var batch = Descend(depth); // MT1001
            return batch.Count;

            Batch Descend(int left)
            {
                if (left <= 0)
                    return cache.Take();
                return Descend(left - 1);
            }
        }
    }
}

namespace LocalFunctionFlagCaptured.Correct
{
    public sealed class Lambda1(Cache cache, Trace trace)
    {
        public void Run(IEnumerable<int> work)
        {
            var stop = false;
            void Check(int item)
            {
                if (item < 0)
                    stop = true;
            }
            var batch = cache.Take();
            foreach (var item in work)
                Check(item);
            if (stop || !stop)
                trace.Report(batch);
        }
    }
}

namespace LocalFunctionFlagCaptured.Faulty
{
    public sealed class Lambda1(Cache cache, Trace trace)
    {
        public void Run(IEnumerable<int> work)
        {
            var stop = false;
            void Check(int item)
            {
                if (item < 0)
                    stop = true;
            }
            var batch = cache.Take(); // MT1002
            foreach (var item in work)
                Check(item);
            if (!stop)
                trace.Report(batch);
        }
    }
}

namespace LocalFunctionWithDefaultArgument.Correct
{
    class Defaulted(Cache cache, Trace trace)
    {
        public void Run()
        {
            Finish(cache.Take());
            void Finish(Batch batch, bool quiet = false)
            {
                if (quiet)
                    return;
                trace.Report(batch);
            }
        }
    }
}

namespace LocalFunctionWithDefaultArgument.Faulty
{
    class Defaulted(Cache cache, Trace trace)
    {
        public void Run()
        {
            Finish(cache.Take(), quiet: true); // MT1001
            void Finish(Batch batch, bool quiet = false)
            {
                if (quiet)
                    return;
                trace.Report(batch);
            }
        }
    }
}

namespace LocalFunction_StaticFetchReported.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var batch = Fetch(cache, 4);
            trace.Report(batch);
            return batch.Count;

            static Batch Fetch(Cache from, long first)
            {
                Sink.Use(first);
                return from.Take(first, first + 8);
            }
        }
    }
}

namespace LocalFunction_StaticFetchOnlyCounted.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var batch = Fetch(cache, 4); // MT1001
            Sink.Use(trace);
            return batch.Count;

            static Batch Fetch(Cache from, long first)
            {
                Sink.Use(first);
                return from.Take(first, first + 8);
            }
        }
    }
}

namespace PendingFlushedByLocalFunction_RefusedIndexBreaksToFlush.Correct
{
    sealed class RangeIndexer(Cache cache, Trace trace)
    {
        private readonly SortedSet<long> _indexed = [];

        public int Index(IReadOnlyList<(long First, long End)> ranges)
        {
            Batch? pending = null;
            var indexed = 0;
            foreach (var (first, end) in ranges)
            {
                if (first >= end)
                    continue;
                Flush();
                pending = cache.Take(first, end);
                if (!_indexed.Add(pending.FirstIndex))
                    break;
                indexed++;
            }
            Flush();
            return indexed;

            void Flush()
            {
                if (pending is null)
                    return;
                trace.Report(pending);
                pending = null;
            }
        }
    }
}

namespace PendingFlushedByLocalFunction_RefusedIndexReturnsWithoutFlush.Faulty
{
    sealed class RangeIndexer(Cache cache, Trace trace)
    {
        private readonly SortedSet<long> _indexed = [];

        public int Index(IReadOnlyList<(long First, long End)> ranges)
        {
            Batch? pending = null;
            var indexed = 0;
            foreach (var (first, end) in ranges)
            {
                if (first >= end)
                    continue;
                Flush();
                pending = cache.Take(first, end); // MT1002
                if (!_indexed.Add(pending.FirstIndex))
                    return indexed;
                indexed++;
            }
            Flush();
            return indexed;

            void Flush()
            {
                if (pending is null)
                    return;
                trace.Report(pending);
                pending = null;
            }
        }
    }
}

namespace LocalFunctionCapture.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            long total = 0;
            void Count(Batch b) => total += b.TotalBytes;
            for (var i = 0; i < n; i++)
                Count(cache.Take());
            trace.Add(total); // MT1009
        }
    }
}

namespace LocalFunctionCapture_Reset.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int n)
        {
            long total = 0;
            void Count(Batch b) => total = b.TotalBytes;
            for (var i = 0; i < n; i++)
                Count(cache.Take()); // MT1002
            trace.Add(total);
        }
    }
}

namespace LocalFunctionReports_CalledInBothBranches.Correct
{
    public sealed class Flow(Cache cache, Trace trace)
    {
        public int Run(bool fast)
        {
            var batch = cache.Take();
            if (fast)
            {
                Done();
                return 0;
            }
            Thread.Yield();
            Done();
            return 1;
            void Done() => trace.Report(batch);
        }
    }
}

namespace LocalFunctionReports_CalledInOneBranch.Faulty
{
    public sealed class Flow(Cache cache, Trace trace)
    {
        public int Run(bool fast)
        {
            var batch = cache.Take(); // MT1002
            if (fast)
                return 0;
            Done();
            return 1;
            void Done() => trace.Report(batch);
        }
    }
}

namespace Pipeline_StagesAsLocalFunctions.Correct
{
    class Pipeline(Cache cache, Trace trace, Sink sink)
    {
        public void Run(int rounds)
        {
            for (var round = 0; round < rounds; round++)
            {
                var batch = Fetch();
                if (Validate(batch))
                    Apply(batch);
                else
                    Reject(batch);
            }

            Batch Fetch() => cache.Take();
            bool Validate(Batch batch) => batch.Count > 0;
            void Apply(Batch batch)
            {
                trace.Report(batch);
                sink.Look(batch);
            }
            void Reject(Batch batch) => trace.Report(batch);
        }
    }
}

namespace Pipeline_RejectLosesIt.Faulty
{
    class Pipeline(Cache cache, Trace trace, Sink sink)
    {
        public void Run(int rounds)
        {
            for (var round = 0; round < rounds; round++)
            {
                var batch = Fetch(); // MT1002
                if (Validate(batch))
                    Apply(batch);
                else
                    Reject(batch);
            }

            Batch Fetch() => cache.Take();
            bool Validate(Batch batch) => batch.FirstIndex > 0;
            void Apply(Batch batch)
            {
                trace.Report(batch);
                sink.Look(batch);
            }
            void Reject(Batch batch) => sink.Look(batch);
        }
    }
}

namespace Closure_LocalFunctionCleanup.Correct
{
    class C
    {
        void M(Cache cache, bool f)
        {
            var l = cache.RentReported();
            if (f)
            {
                Clean();
                return;
            }
            Sink.Use(l.Count);
            Clean();
            void Clean() => l.Dispose();
        }
    }
}

namespace Closure_LocalFunctionCleanupOnlyOnce.Faulty
{
    class C
    {
        void M(Cache cache, bool f)
        {
            var l = cache.RentReported(); // MT2001
            if (f)
            {
                Clean();
                return;
            }
            Sink.Use(l.Count);
            void Clean() => l.Dispose();
        }
    }
}

namespace LocalFunction_CapturingSettleUnlessEmpty.Correct
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes { get; init; }
        public bool IsEmpty => false;
    }

    class Shelf
    {
        [TracksMemory]
        public Chunk Copy(long at) => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Chunk chunk) { }
    }

    class C
    {
        public void M(Shelf shelf, Meter meter, bool verbose)
        {
            var chunk = shelf.Copy(1);
            if (verbose)
                Sink.Use(chunk);
            if (!chunk.IsEmpty)
                Settle();

            void Settle() => meter.Charge(chunk);
        }
    }
}

namespace LocalFunction_CapturingSettleWhenVerbose.Faulty
{
    class Chunk
    {
        [MemoryBytes]
        public long Bytes { get; init; }
        public bool IsEmpty => false;
    }

    class Shelf
    {
        [TracksMemory]
        public Chunk Copy(long at) => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Chunk chunk) { }
    }

    class C
    {
        public void M(Shelf shelf, Meter meter, bool verbose)
        {
            var chunk = shelf.Copy(1); // MT1002
            if (!chunk.IsEmpty)
                Sink.Use(chunk);
            if (verbose)
                Settle();

            void Settle() => meter.Charge(chunk);
        }
    }
}

namespace Local_FunctionReportsAll.Correct
{
    class Reactor(Cache cache, Trace trace, Sink sink)
    {
        public void React(int minimum)
        {
            Handle(cache.Take());

            void Handle(Batch batch)
            {
                trace.Report(batch);
                if (batch.Count < minimum)
                    return;
                sink.Look(batch);
            }
        }
    }
}

namespace Local_FunctionReturnsEarly.Faulty
{
    class Reactor(Cache cache, Trace trace, Sink sink)
    {
        public void React(int minimum)
        {
            Handle(cache.Take()); // MT1002

            void Handle(Batch batch)
            {
                if (batch.Count < minimum)
                    return;
                trace.Report(batch);
                sink.Look(batch);
            }
        }
    }
}

namespace StaticLocalFunctionWithTrace.Correct
{
    class Statics
    {
        public void Run(Cache cache, Trace trace, long[] indexes)
        {
            foreach (var index in indexes)
                Charge(trace, cache.Take(index, index + 1), index);
            static void Charge(Trace trace, Batch batch, long index)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace StaticLocalFunctionWithTrace.Faulty
{
    class Statics
    {
        public void Run(Cache cache, Trace trace, long[] indexes)
        {
            foreach (var index in indexes)
                Charge(trace, cache.Take(index, index + 1), index); // MT1002
            static void Charge(Trace trace, Batch batch, long index)
            {
                if (index == 0)
                    return;
                trace.Report(batch);
            }
        }
    }
}

namespace All_CallAfterReport.Correct
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            trace.Report(batch);
            sink.Look(batch);
        }
    }
}

namespace All_CallBetweenTakeAndReport.Faulty
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take(); // MT1002
            sink.Look(batch);
            trace.Report(batch);
        }
    }
}

namespace All_EachReportedAtOnce.Correct
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var low = cache.Take(0, 5);
            trace.Report(low);
            var high = cache.Take(5, 10);
            trace.Report(high);
        }
    }
}

namespace All_SecondAcquisitionMayThrow.Faulty
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var low = cache.Take(0, 5); // MT1002
            var high = cache.Take(5, 10);
            trace.Report(low);
            trace.Report(high);
        }
    }
}

namespace All_ReleasedInFinally.Correct
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                sink.Look(lease);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace All_CallBeforeTheTry.Faulty
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent(); // MT2002
            trace.Report(lease);
            Console.WriteLine(lease.Count);
            try
            {
                sink.Look(lease);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace AllExceptionsAndUsing.Correct
{
    // option: memtrace.exceptions = all
    class Reader
    {
        public int Read(Cache cache, Trace trace, Func<int> more)
        {
            var extra = more();
            var batch = cache.Take();
            trace.Report(batch);
            return batch.Count + extra;
        }
    }
}

namespace AllExceptionsAndUsing.Faulty
{
    // option: memtrace.exceptions = all
    class Reader
    {
        public int Read(Cache cache, Trace trace, Func<int> more)
        {
            var batch = cache.Take(); // MT1002
            var extra = more();
            trace.Report(batch);
            return batch.Count + extra;
        }
    }
}

namespace All_PropertyReadsDoNotThrow.Correct
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var bytes = batch.FirstIndex > 0 ? batch.TotalBytes : batch.DanglingBytes + batch.NonDanglingBytes;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace All_CallInFrontOfAmountMayThrow.Faulty
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1002
            var bytes = batch.TotalBytes;
            Console.WriteLine(bytes);
            trace.Add(bytes);
        }
    }
}

namespace AllExceptionsWithinUsing.Correct
{
    // option: memtrace.exceptions = all
    class Safe
    {
        public int Run(Cache cache, Trace trace, Func<int, int> compute)
        {
            using var lease = cache.Rent();
            trace.Report(lease);
            var result = compute(lease.Count);
            return result;
        }
    }
}

namespace AllExceptionsWithinUsing.Faulty
{
    // option: memtrace.exceptions = all
    class Safe
    {
        public int Run(Cache cache, Trace trace, Func<int, int> compute)
        {
            var lease = cache.Rent(); // MT2002
            trace.Report(lease);
            var result = compute(lease.Count);
            lease.Dispose();
            return result;
        }
    }
}

namespace AllModeCatchAllCovers.Correct
{
    // option: memtrace.exceptions = all
    public sealed class StrictCatch(Cache cache, Trace trace)
    {
        public void Run(Action<int> callback)
        {
            var batch = cache.Take();
            try
            {
                callback(batch.Count);
            }
            catch (Exception) { }
            trace.Report(batch);
        }
    }
}

namespace AllModeCatchAllCovers.Faulty
{
    // option: memtrace.exceptions = all
    public sealed class StrictCatch(Cache cache, Trace trace)
    {
        public void Run(Action<int> callback)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                callback(batch.Count);
            }
            catch (TimeoutException) { }
            trace.Report(batch);
        }
    }
}

namespace AllExceptions_UsingReleases.Correct
{
    // option: memtrace.exceptions = all
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(long first, Action<LogEntry> apply)
        {
            using var entries = cache.CopyRange(first, first + 10);
            trace.Report(entries);
            apply(entries[0]);
        }
    }
}

namespace AllExceptions_ApplyMayThrow.Faulty
{
    // option: memtrace.exceptions = all
    class Apply(EntryCache cache, MemoryTrace trace)
    {
        public void Run(long first, Action<LogEntry> apply)
        {
            var entries = cache.CopyRange(first, first + 10); // MT2002
            trace.Report(entries);
            apply(entries[0]);
            entries.Dispose();
        }
    }
}

namespace AllExceptionsBatch.Correct
{
    // option: memtrace.exceptions = all
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run()
        {
            var b = cache.Take();
            trace.Report(b);
            Console.WriteLine(b.Count);
        }
    }
}

namespace AllExceptionsBatch.Faulty
{
    // option: memtrace.exceptions = all
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run()
        {
            var b = cache.Take(); // MT1002
            Console.WriteLine(b.Count);
            trace.Report(b);
        }
    }
}

namespace AllCalls_CaughtAndReported.Correct
{
    // option: memtrace.exceptions = all
    class C(Cache cache, Trace trace)
    {
        public void M(Action<Batch> use)
        {
            var batch = cache.Take();
            try
            {
                use(batch);
            }
            catch
            {
                trace.Report(batch);
                throw;
            }
            trace.Report(batch);
        }
    }
}

namespace AllCalls_CaughtOnlySome.Faulty
{
    // option: memtrace.exceptions = all
    class C(Cache cache, Trace trace)
    {
        public void M(Action<Batch> use)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                use(batch);
            }
            catch (IOException)
            {
                trace.Report(batch);
                throw;
            }
            trace.Report(batch);
        }
    }
}

namespace ApplyAnyThrow_DisposedByUsing.Correct
{
    // option: memtrace.exceptions = all
    sealed class Applier(Cache cache, Trace trace)
    {
        private readonly List<int> _applied = new();

        public int ApplyTo(long end, Func<Lease, long> apply)
        {
            var rounds = 0;
            var at = 0L;
            while (at < end)
            {
                var lease = cache.Rent();
                trace.Report(lease);
                using (lease)
                {
                    var next = apply(lease);
                    _applied.Add(lease.Count);
                    if (next <= at)
                        break;
                    at = next;
                }
                rounds++;
            }
            return rounds;
        }
    }
}

namespace ApplyAnyThrow_DisposedAfterApply.Faulty
{
    // option: memtrace.exceptions = all
    sealed class Applier(Cache cache, Trace trace)
    {
        private readonly List<int> _applied = new();

        public int ApplyTo(long end, Func<Lease, long> apply)
        {
            var rounds = 0;
            var at = 0L;
            while (at < end)
            {
                var lease = cache.Rent(); // MT2002
                trace.Report(lease);
                var next = apply(lease);
                _applied.Add(lease.Count);
                lease.Dispose();
                if (next <= at)
                    break;
                at = next;
                rounds++;
            }
            return rounds;
        }
    }
}

namespace All_ReleasedByUsing.Correct
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            using var lease = cache.Rent();
            trace.Report(lease);
            sink.Look(lease);
        }
    }
}

namespace All_ReleaseSkippedByException.Faulty
{
    // option: memtrace.exceptions = all
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent(); // MT2002
            trace.Report(lease);
            sink.Look(lease);
            lease.Dispose();
        }
    }
}

namespace AllExceptionsButReadsDoNotThrow.Correct
{
    // option: memtrace.exceptions = all
    class Reads(Cache cache, Trace trace, Sink sink)
    {
        public long Run()
        {
            var batch = cache.Take();
            var index = batch.FirstIndex;
            trace.Add(batch.TotalBytes); // MT1009
            return index;
        }
    }
}

namespace AllExceptionsButReadsDoNotThrow.Faulty
{
    // option: memtrace.exceptions = all
    class Reads(Cache cache, Trace trace, Sink sink)
    {
        public long Run()
        {
            var batch = cache.Take(); // MT1002
            var index = batch.FirstIndex;
            sink.Look(batch);
            trace.Add(batch.TotalBytes);
            return index;
        }
    }
}

namespace AnyCallMayThrowBeforeDispose.Correct
{
    // option: memtrace.exceptions = all
    class Forwarder(Cache cache, Trace trace, Stream to)
    {
        public void Forward(byte[] header)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                to.Write(header);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace AnyCallMayThrowBeforeDispose.Faulty
{
    // option: memtrace.exceptions = all
    class Forwarder(Cache cache, Trace trace, Stream to)
    {
        public void Forward(byte[] header)
        {
            var lease = cache.Rent(); // MT2002
            trace.Report(lease);
            to.Write(header);
            lease.Dispose();
        }
    }
}

namespace AllModeTransferMayThrow.Correct
{
    // option: memtrace.exceptions = all
    public sealed class StrictQueue(Cache cache, Trace trace, Sink sink)
    {
        public void Run(long a, long b)
        {
            var batch = cache.Take(a, b);
            try
            {
                sink.Own(batch);
            }
            catch
            {
                trace.Report(batch);
                throw;
            }
        }
    }
}

namespace AllModeTransferMayThrow.Faulty
{
    // option: memtrace.exceptions = all
    public sealed class StrictQueue(Cache cache, Trace trace, Sink sink)
    {
        public void Run(long a, long b)
        {
            var batch = cache.Take(a, b); // MT1002
            sink.Own(batch);
        }
    }
}

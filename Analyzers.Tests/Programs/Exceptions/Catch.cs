namespace Nested_OuterHandlerReports.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            try
            {
                try
                {
                    sink.Look(batch);
                }
                catch (IOException)
                {
                    throw;
                }

                trace.Report(batch);
            }
            catch (Exception)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Nested_InnerHandlerRethrowsToOuter.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                try
                {
                    sink.Look(batch);
                }
                catch (IOException)
                {
                    throw;
                }

                trace.Report(batch);
            }
            catch (Exception) { }
        }
    }
}

namespace AsyncCatch_OnlyAcquisitionMayFail.Correct
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            try
            {
                var batch = await cache.TakeAsync();
                trace.Report(batch);
            }
            catch (OperationCanceledException) { }
        }
    }
}

namespace AsyncCatch_SwallowsBeforeReport.Faulty
{
    class C
    {
        public async Task M(Cache cache, Trace trace)
        {
            try
            {
                var batch = await cache.TakeAsync(); // MT1002
                Console.WriteLine(batch.Count);
                trace.Report(batch);
            }
            catch (OperationCanceledException) { }
        }
    }
}

namespace Filter_Never_LeaseTakenInTry.Correct
{
    class C(Cache cache, Trace trace, Sink s)
    {
        public void M()
        {
            try
            {
                var l = cache.Rent();
                trace.Report(l);
                s.Look(l);
                l.Dispose();
            }
            catch (IOException) when (false) { }
        }
    }
}

namespace Filter_OfTwo_OnlySecondHandles.Faulty
{
    class C(Cache cache, Trace trace, Sink s)
    {
        public void M()
        {
            try
            {
                var l = cache.Rent(); // MT2001
                trace.Report(l);
                s.Look(l);
                l.Dispose();
            }
            catch (IOException) when (false) { }
            catch (Exception) { }
        }
    }
}

namespace RetryLoop.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            for (var attempt = 0; ; attempt++)
            {
                var batch = cache.Take();
                try
                {
                    Sink.Use(batch.Count);
                    trace.Report(batch);
                    return;
                }
                catch (IOException) when (attempt < 3)
                {
                    trace.Report(batch);
                }
                catch
                {
                    trace.Report(batch);
                    throw;
                }
            }
        }
    }
}

namespace RetryLoop_Lost.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            for (var attempt = 0; ; attempt++)
            {
                var batch = cache.Take(); // MT1002
                try
                {
                    Sink.Use(batch.Count);
                    trace.Report(batch);
                    return;
                }
                catch (IOException) when (attempt < 3)
                {
                    Thread.Sleep(10);
                }
            }
        }
    }
}

namespace NullBeforeTry_HandlerTestsTheCopy.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = null;
            try
            {
                batch = cache.Take();
                Console.WriteLine(batch.Count);
            }
            catch (Exception)
            {
                if (batch != null)
                    trace.Report(batch);
                throw;
            }

            trace.Report(batch);
        }
    }
}

namespace NullBeforeTry_HandlerIgnoresTheCopy.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = null;
            try
            {
                batch = cache.Take(); // MT1002
                Console.WriteLine(batch.Count);
            }
            catch (Exception)
            {
                throw;
            }

            trace.Report(batch);
        }
    }
}

namespace CatchRethrowsWithoutDispose.Correct
{
    class Tx(Cache cache, Trace trace)
    {
        public void Commit(Action<int> log)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                log(lease.Count);
            }
            catch (Exception e)
            {
                Console.Error.WriteLine(e);
                lease.Dispose();
                throw;
            }
            lease.Dispose();
        }
    }
}

namespace CatchRethrowsWithoutDispose.Faulty
{
    class Tx(Cache cache, Trace trace)
    {
        public void Commit(Action<int> log)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            try
            {
                log(lease.Count);
            }
            catch (Exception e)
            {
                Console.Error.WriteLine(e);
                throw;
            }
            lease.Dispose();
        }
    }
}

namespace Filter_OnlyLogs_CopyTakenInTry.Correct
{
    class C(Cache cache, Trace trace, Sink s)
    {
        static bool Log(Exception e)
        {
            Console.WriteLine(e);
            return false;
        }

        public void M()
        {
            try
            {
                var b = cache.Take();
                s.Look(b);
                trace.Report(b);
            }
            catch (Exception e) when (Log(e)) { }
        }
    }
}

namespace Filter_LogsAndHandles_CopyTakenInTry.Faulty
{
    class C(Cache cache, Trace trace, Sink s)
    {
        static bool Log(Exception e)
        {
            Console.WriteLine(e);
            return true;
        }

        public void M()
        {
            try
            {
                var b = cache.Take(); // MT1002
                s.Look(b);
                trace.Report(b);
            }
            catch (Exception e) when (Log(e)) { }
        }
    }
}

namespace CatchWhenNotReportedYet.Correct
{
    public sealed class Flagged(Cache cache, Trace trace)
    {
        public void Run(Action<int> work)
        {
            var batch = cache.Take();
            var reported = false;
            try
            {
                work(1);
                trace.Report(batch);
                reported = true;
                work(2);
            }
            catch (Exception) when (!reported)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace CatchWhenNotReportedYet.Faulty
{
    public sealed class Flagged(Cache cache, Trace trace)
    {
        public void Run(Action<int> work)
        {
            var batch = cache.Take();
            var reported = false;
            try
            {
                work(1);
                trace.Report(batch);
                work(2);
            }
            catch (Exception) when (!reported)
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace Throw_CaughtByMatchingType_ReachesReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            var batch = cache.Take();
            try
            {
                if (full)
                    throw new IOException("disk full");
            }
            catch (IOException) { }

            trace.Report(batch);
        }
    }
}

namespace Throw_CaughtByMatchingType_SkipsReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                if (full)
                    throw new IOException("disk full");
                trace.Report(batch);
            }
            catch (IOException)
            {
                return;
            }
        }
    }
}

namespace Flusher_ReportsInBoth.Correct
{
    class Flusher(Cache cache, Trace trace, Stream log)
    {
        public void Flush()
        {
            var batch = cache.Take();
            try
            {
                log.Write(new byte[batch.Count]);
                trace.Report(batch);
            }
            catch (IOException)
            {
                trace.Report(batch);
            }
        }
    }
}

namespace Flusher_ReportsThenWrites_AndInTheHandler.Faulty
{
    class Flusher(Cache cache, Trace trace, Stream log)
    {
        public void Flush()
        {
            var batch = cache.Take();
            try
            {
                trace.Report(batch);
                log.Write(new byte[batch.Count]);
            }
            catch (IOException)
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace CatchReturnsFinallyReleases.Correct
{
    class Sender(Cache cache, Trace trace, Sink sink)
    {
        public bool Send()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                sink.Look(lease);
            }
            catch (IOException error)
            {
                Console.WriteLine(error.Message);
                return false;
            }
            finally
            {
                lease.Dispose();
            }
            return true;
        }
    }
}

namespace CatchReturnsWithoutRelease.Faulty
{
    class Sender(Cache cache, Trace trace, Sink sink)
    {
        public bool Send()
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            try
            {
                sink.Look(lease);
            }
            catch (IOException error)
            {
                Console.WriteLine(error.Message);
                return false;
            }
            lease.Dispose();
            return true;
        }
    }
}

namespace CancelledCatchBreaks.Correct
{
    public sealed class Worker(Cache cache, Trace trace)
    {
        public async Task Run(CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                var batch = cache.Take();
                trace.Report(batch);
                try
                {
                    await Task.Delay(batch.Count, stop);
                }
                catch (OperationCanceledException)
                {
                    break;
                }
            }
        }
    }
}

namespace CancelledCatchBreaks.Faulty
{
    public sealed class Worker(Cache cache, Trace trace)
    {
        public async Task Run(CancellationToken stop)
        {
            while (!stop.IsCancellationRequested)
            {
                var batch = cache.Take(); // MT1002
                try
                {
                    await Task.Delay(batch.Count, stop);
                }
                catch (OperationCanceledException)
                {
                    break;
                }
                trace.Report(batch);
            }
        }
    }
}

namespace ExceptionCountedThenRethrown.Correct
{
    class Metered(Cache cache, Trace trace)
    {
        private int _failures;

        public void Run(Action<Lease> act)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                act(lease);
            }
            catch (Exception error) when (error is IOException or TimeoutException)
            {
                _failures++;
                lease.Dispose();
                throw;
            }
            catch
            {
                lease.Dispose();
                throw;
            }
            lease.Dispose();
        }
    }
}

namespace ExceptionCountedThenRethrown.Faulty
{
    class Metered(Cache cache, Trace trace)
    {
        private int _failures;

        public void Run(Action<Lease> act)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            try
            {
                act(lease);
            }
            catch (Exception error) when (error is IOException or TimeoutException)
            {
                _failures++;
                throw;
            }
            catch (Exception)
            {
                lease.Dispose();
                throw;
            }
            lease.Dispose();
        }
    }
}

namespace ErrorCallback_FallbackReports.Correct
{
    class Callbacks(Cache cache, Trace trace)
    {
        public void Run(Action<int> risky)
        {
            var batch = cache.Take();
            try
            {
                risky(batch.Count);
            }
            catch (IOException)
            {
                Fail("io");
                return;
            }
            trace.Report(batch);
            void Fail(string why)
            {
                Console.WriteLine(why);
                trace.Report(batch);
            }
        }
    }
}

namespace ErrorCallback_FallbackLogs.Faulty
{
    class Callbacks(Cache cache, Trace trace)
    {
        public void Run(Action<int> risky)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                risky(batch.Count);
            }
            catch (IOException)
            {
                Fail("io");
                return;
            }
            trace.Report(batch);
            void Fail(string why)
            {
                Console.WriteLine(why);
            }
        }
    }
}

namespace RetryHelper_ResultReported.Correct
{
    class Robust(Cache cache, Trace trace)
    {
        public async Task<int> ReadAsync()
        {
            var batch = await Retry(() => cache.TakeAsync(), 3);
            trace.Report(batch);
            return batch.Count;
        }

        private static async Task<T> Retry<T>(Func<Task<T>> action, int tries)
        {
            while (true)
            {
                try
                {
                    return await action();
                }
                catch (IOException) when (--tries > 0)
                {
                    await Task.Delay(10);
                }
            }
        }
    }
}

namespace RetryHelper_ResultDropped.Faulty
{
    class Robust(Cache cache)
    {
        public async Task<int> ReadAsync()
        {
            var batch = await Retry(() => cache.TakeAsync(), 3); // MT1001
            return batch.Count;
        }

        private static async Task<T> Retry<T>(Func<Task<T>> action, int tries)
        {
            while (true)
            {
                try
                {
                    return await action();
                }
                catch (IOException) when (--tries > 0)
                {
                    await Task.Delay(10);
                }
            }
        }
    }
}

namespace PlainConstructorIsCalledUnderTheTryOfACaller.Undecided
{
    public interface IStore
    {
        [TracksMemory]
        byte[] Load();
    }

    public sealed class Lease : IDisposable
    {
        private readonly MemoryTrace _trace;

        [OwnsMemory(MemoryPortion.None)]
        private byte[] _data;

        [TracksMemory(MemoryPortion.None)]
        public Lease([OwnsMemory] byte[] data, MemoryTrace trace)
        {
            trace.Add(data.Length);
            (_data, _trace) = (data, trace);
        }

        [ReleasesMemory]
        public void Dispose()
        {
            _trace.Subtract(_data.Length);
            _data = [];
        }
    }

    public sealed class Reader(IStore store, MemoryTrace trace)
    {
        public bool TryRead()
        {
            try
            {
                using var lease = Take();
                return true;
            }
            catch (IOException)
            {
                return false;
            }
        }

        private Lease Take() => new(store.Load(), trace); // MT5001
    }
}

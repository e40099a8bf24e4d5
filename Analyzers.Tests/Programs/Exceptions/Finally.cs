namespace CatchAndFinally_OnlyFinallyReports.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            try
            {
                sink.Look(batch);
            }
            catch (IOException)
            {
                return;
            }
            finally
            {
                trace.Report(batch);
            }
        }
    }
}

namespace CatchAndFinally_BothReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            try
            {
                sink.Look(batch);
            }
            catch (IOException)
            {
                trace.Report(batch);
            }
            finally
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace ContinueThroughFinally_WithReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            for (var i = 0; i < rounds; i++)
            {
                var batch = cache.Take(i, i + 1);
                try
                {
                    if (batch.FirstIndex == i)
                        continue;
                    Console.WriteLine(i);
                }
                finally
                {
                    trace.Report(batch);
                }
            }
        }
    }
}

namespace ContinueThroughFinally_WithoutReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int rounds)
        {
            for (var i = 0; i < rounds; i++)
            {
                var batch = cache.Take(i, i + 1); // MT1002
                try
                {
                    if (batch.FirstIndex == i)
                        continue;
                }
                finally
                {
                    Console.WriteLine(i);
                }

                trace.Report(batch);
            }
        }
    }
}

namespace Helper_ReportsAndReleases.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace) => Apply(cache.Rent(), trace);

        private static void Apply(Lease lease, Trace trace)
        {
            trace.Report(lease);
            try
            {
                Sink.Use(lease.Count);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace Helper_ReportsOnly.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace) => Apply(cache.Rent(), trace); // MT2001

        private static void Apply(Lease lease, Trace trace)
        {
            trace.Report(lease);
            try
            {
                Sink.Use(lease.Count);
            }
            finally
            {
                Sink.Use(null);
            }
        }
    }
}

namespace AcquiredInTry_FinallyTestsNull.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool wanted)
        {
            Batch? batch = null;
            try
            {
                if (!wanted)
                    return;
                batch = cache.Take();
                Console.WriteLine(batch.Count);
            }
            finally
            {
                if (batch is not null)
                    trace.Report(batch);
            }
        }
    }
}

namespace AcquiredInTry_FinallyTestsWrongThing.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool wanted, bool leader)
        {
            Batch? batch = null;
            try
            {
                if (!wanted)
                    return;
                batch = cache.Take(); // MT1002
                Console.WriteLine(batch.Count);
            }
            finally
            {
                if (leader)
                    trace.Report(batch!);
            }
        }
    }
}

namespace LambdaInsideATry_ReportsWhatItTakes.Correct
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            try
            {
                if (Sink.Flag())
                    Sink.Use(1);
                if (Sink.Flag())
                    Sink.Use(2);
                System.Action<int> take = _ => trace.Report(cache.Take());
                take(1);
            }
            finally
            {
                Sink.Use(null);
            }
        }
    }
}

namespace LambdaInsideATry_HasNoHandlerOfItsOwn.Faulty
{
    class Apply
    {
        void Send(Cache cache, Trace trace)
        {
            try
            {
                if (Sink.Flag())
                    Sink.Use(1);
                if (Sink.Flag())
                    Sink.Use(2);
                System.Action<int> take = _ => Sink.Use(cache.Take().Count); // MT1001
                take(1);
            }
            finally
            {
                Sink.Use(null);
            }
        }
    }
}

namespace OwnedNulledFinally.Correct
{
    public sealed class Reader(Cache cache, Trace trace, Sink sink)
    {
        public void Run()
        {
            Batch? b = cache.Take();
            try
            {
                sink.Own(b);
                b = null;
                Console.WriteLine("queued");
            }
            finally
            {
                if (b is not null)
                    trace.Report(b);
            }
        }
    }
}

namespace OwnedNulledFinally.Faulty
{
    public sealed class Reader(Cache cache, Trace trace, Sink sink)
    {
        public void Run()
        {
            Batch? b = cache.Take();
            try
            {
                sink.Own(b);
                Console.WriteLine("queued");
                b = null;
            }
            finally
            {
                if (b is not null)
                    trace.Report(b); // MT1004
            }
        }
    }
}

namespace UsingVarReassignedHolder.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Lease? cur = null;
            try
            {
                for (var i = 0; i < 3; i++)
                {
                    cur?.Dispose();
                    cur = null;
                    cur = cache.Rent();
                    trace.Report(cur);
                }
            }
            finally
            {
                cur?.Dispose();
            }
        }
    }
}

namespace UsingVarReassignedHolder.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Lease? cur = null;
            try
            {
                for (var i = 0; i < 3; i++)
                {
                    cur = cache.Rent(); // MT2001
                    trace.Report(cur);
                }
            }
            finally
            {
                cur?.Dispose();
            }
        }
    }
}

namespace TryInsideFinally.Correct
{
    class Layered(Cache cache, Trace trace)
    {
        public void Run(Action<Batch> first, Action second)
        {
            var batch = cache.Take();
            try
            {
                first(batch);
            }
            finally
            {
                try
                {
                    second();
                }
                catch (IOException)
                {
                    Sink.Use("second failed");
                }
                trace.Report(batch);
            }
        }
    }
}

namespace TryInsideFinally.Faulty
{
    class Layered(Cache cache, Trace trace)
    {
        public void Run(Action<Batch> first, Action second)
        {
            var batch = cache.Take(); // MT1002
            try
            {
                first(batch);
            }
            finally
            {
                try
                {
                    second();
                    trace.Report(batch);
                }
                catch (IOException)
                {
                    Sink.Use("second failed");
                }
            }
        }
    }
}

namespace ExceptionKeepsStateInFinally.Correct
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(Action<int> step)
        {
            var phase = 0;
            Batch? b = null;
            try
            {
                step(0);
                b = cache.Take();
                phase = 2;
                step(1);
                trace.Report(b);
                phase = 3;
                step(2);
            }
            finally
            {
                if (phase == 2)
                    trace.Report(b!);
            }
        }
    }
}

namespace ExceptionKeepsStateInFinally.Faulty
{
    public sealed class Reader(Cache cache, Trace trace)
    {
        public void Run(Action<int> step)
        {
            var phase = 0;
            Batch? b = null;
            try
            {
                step(0);
                b = cache.Take();
                phase = 2;
                step(1);
                trace.Report(b);
                step(2);
                phase = 3;
            }
            finally
            {
                if (phase == 2)
                    trace.Report(b!); // MT1004
            }
        }
    }
}

namespace SuccessFlagInFinally.Correct
{
    public sealed class Builder(Cache cache, Trace trace, Sink sink)
    {
        public void Build(Action<Lease> fill)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var done = false;
            try
            {
                fill(lease);
                done = true;
            }
            finally
            {
                if (!done)
                    lease.Dispose();
            }
            sink.OwnReported(lease);
        }
    }
}

namespace SuccessFlagInFinally.Faulty
{
    public sealed class Builder(Cache cache, Trace trace, Sink sink)
    {
        public void Build(Action<Lease> fill)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            var done = false;
            try
            {
                fill(lease);
                done = true;
            }
            finally
            {
                if (!done)
                    lease.Dispose();
            }
            sink.Look(lease);
        }
    }
}

namespace PrivateMeasure_RunsTheReport.Correct
{
    class Loader(Cache cache, Trace trace)
    {
        private long _ticks;

        private T Measure<T>(Func<T> work)
        {
            var start = Environment.TickCount64;
            try
            {
                return work();
            }
            finally
            {
                _ticks += Environment.TickCount64 - start;
            }
        }

        public int Load()
        {
            var batch = Measure(() => cache.Take());
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace PrivateMeasure_ResultOnlyCounted.Faulty
{
    class Loader(Cache cache, Trace trace)
    {
        private long _ticks;

        private T Measure<T>(Func<T> work)
        {
            var start = Environment.TickCount64;
            try
            {
                return work();
            }
            finally
            {
                _ticks += Environment.TickCount64 - start;
            }
        }

        public int Load()
        {
            var batch = Measure(() => cache.Take()); // MT1001
            return batch.Count;
        }
    }
}

namespace DoubleReleaseInCatchAndFinally.Correct
{
    class Restorer
    {
        public void Restore(Cache cache, Trace trace, Action<Lease> restore)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                restore(lease);
            }
            catch (FormatException)
            {
                Sink.Use(lease.Count);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace DoubleReleaseInCatchAndFinally.Faulty
{
    class Restorer
    {
        public void Restore(Cache cache, Trace trace, Action<Lease> restore)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                restore(lease);
            }
            catch (FormatException)
            {
                lease.Dispose();
            }
            finally
            {
                lease.Dispose(); // MT2003
            }
        }
    }
}

namespace ReturnThroughReportingFinally.Correct
{
    public sealed class Facade(Cache cache, Trace trace)
    {
        public Batch Load(long at)
        {
            var batch = cache.Take(at, at + 10);
            try
            {
                Console.WriteLine(batch.FirstIndex);
                return batch;
            }
            finally
            {
                trace.Report(batch);
            }
        }
    }
}

namespace ReturnThroughReportingFinally.Faulty
{
    public sealed class Facade(Cache cache, Trace trace)
    {
        [TracksMemory]
        public Batch Load(long at)
        {
            var batch = cache.Take(at, at + 10);
            try
            {
                Console.WriteLine(batch.FirstIndex);
                return batch;
            }
            finally
            {
                trace.Report(batch); // MT1004
            }
        }
    }
}

namespace Finally_ReportsWhatBodyDidNot.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take();
            var reported = false;
            try
            {
                sink.Look(batch);
                trace.Report(batch);
                reported = true;
                sink.Look(batch);
            }
            finally
            {
                if (!reported)
                    trace.Report(batch);
            }
        }
    }
}

namespace Finally_FlagSetTooEarly.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var batch = cache.Take(); // MT1002
            var reported = false;
            try
            {
                reported = true;
                sink.Look(batch);
                trace.Report(batch);
            }
            finally
            {
                if (!reported)
                    trace.Report(batch);
            }
        }
    }
}

namespace ReturnInsideTryStillPassesFinally.Correct
{
    class Scoped
    {
        public int Read(Cache cache, Trace trace, int key)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                if (key < 0)
                    return -1;
                return lease.Count / key;
            }
            catch (DivideByZeroException)
            {
                return 0;
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace ReturnInsideTryStillPassesFinally.Faulty
{
    class Scoped
    {
        public int Read(Cache cache, Trace trace, int key)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            try
            {
                if (key < 0)
                    return -1;
                return lease.Count / key;
            }
            catch (DivideByZeroException)
            {
                return 0;
            }
            finally
            {
                if (key > 0) // MT5001
                    lease.Dispose();
            }
        }
    }
}

namespace HelperThatOnlySetsAFlag.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var copy = cache.Take();
            var done = false;
            try
            {
                sink.Own(copy);
                Set(out done);
            }
            finally
            {
                if (!done)
                    trace.Report(copy);
            }
        }

        private static void Set(out bool flag) => flag = true;
    }
}

namespace HelperThatOnlySetsAFlag.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var copy = cache.Take();
            var done = false;
            try
            {
                sink.Own(copy);
                Set(out done);
            }
            finally
            {
                if (!done)
                    trace.Report(copy); // MT1004
            }
        }

        private static void Set(out bool flag) => flag = false;
    }
}

namespace Lambda_InvokedOnce.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            Action finish = () => trace.Report(batch);
            finish();
        }
    }
}

namespace Lambda_NeverInvoked.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            Action finish = () => trace.Report(batch);
        }
    }
}

namespace Lambda_ReassignedAfterInvocation.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Action<Batch> finish = batch => trace.Report(batch);
            finish(cache.Take());
            finish = batch => Sink.Use((trace, batch));
            finish(cache.Peek());
        }
    }
}

namespace Lambda_ReassignedBeforeInvocation.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Action<Batch> finish = batch => trace.Report(batch);
            finish = batch => Sink.Use((trace, batch));
            finish(cache.Take()); // MT1001
        }
    }
}

namespace Lambda_StatementBodyReturnsBeforeTaking.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Action<bool> work = skip =>
            {
                if (skip)
                {
                    return;
                }

                var batch = cache.Take();
                trace.Report(batch);
            };
            work(Sink.Flag());
        }
    }
}

namespace Lambda_StatementBodyWithEarlyReturn.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Action<bool> work = skip =>
            {
                var batch = cache.Take(); // MT1002
                if (skip)
                {
                    return;
                }

                trace.Report(batch);
            };
            work(Sink.Flag());
        }
    }
}

namespace Func_ReturnsItsArgument.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Func<Batch, Batch> tap = batch =>
            {
                Sink.Use(batch.Count);
                return batch;
            };
            trace.Report(tap(cache.Take()));
        }
    }
}

namespace Func_ReturnsAnotherThanItsArgument.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Func<Batch, Batch> tap = batch =>
            {
                Sink.Use(batch.Count);
                return cache.Peek();
            };
            trace.Report(tap(cache.Take())); // MT1001
        }
    }
}

namespace Func_ReturnsCopyReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Func<Batch> next = () => cache.Take();
            trace.Report(next());
            trace.Report(next.Invoke());
        }
    }
}

namespace Func_ReturnsCopyEachInvocationIsAnother.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Func<Batch> next = () => cache.Take();
            Sink.Use(next()); // MT1001
            trace.Report(next());
        }
    }
}

namespace Lambda_WritesCapturedVariable.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = null;
            Action load = () => batch = cache.Take();
            load();
            trace.Report(batch!);
        }
    }
}

namespace Lambda_WritesCapturedVariableOverAnUnreportedOne.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Batch? batch = cache.Take(); // MT1001
            Action load = () => batch = cache.Take(4, 8);
            load();
            trace.Report(batch!);
        }
    }
}

namespace Flag_CapturedButOnlyRead.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            Action show = () => Console.WriteLine(full);
            var batch = full ? cache.Take() : null;
            show();
            if (full)
                trace.Report(batch!);
        }
    }
}

namespace Flag_ChangedByInvokedLambda.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool full)
        {
            Action refresh = () => full = Sink.Flag();
            var batch = full ? cache.Take() : null; // MT1002
            refresh();
            if (full)
                trace.Report(batch!);
        }
    }
}

namespace LambdaInvokedOnBothBranches.Correct
{
    class Maybe
    {
        public void Run(Cache cache, Trace trace, Sink sink, bool early)
        {
            var batch = cache.Take();
            Action settle = () => trace.Report(batch);
            if (early)
            {
                settle();
                sink.Look(batch);
            }
            else
            {
                sink.Look(batch);
                settle();
            }
        }
    }
}

namespace LambdaMaybeInvoked.Faulty
{
    class Maybe
    {
        public void Run(Cache cache, Trace trace, Sink sink, bool early)
        {
            var batch = cache.Take(); // MT1002
            Action settle = () => trace.Report(batch);
            if (early)
            {
                settle();
                sink.Look(batch);
            }
            else
            {
                sink.Look(batch);
            }
        }
    }
}

namespace LoopedSend_ReportedOutside.Correct
{
    class Multi(Cache cache, Trace trace, string[] peers)
    {
        public void Run()
        {
            var batch = cache.Take();
            Action<string> send = peer =>
            {
                Console.WriteLine(peer + batch.Count);
            };
            trace.Report(batch);
            foreach (var peer in peers)
                send(peer);
        }
    }
}

namespace LoopedReport_InvokedPerTarget.Faulty
{
    class Multi(Cache cache, Trace trace, string[] peers)
    {
        public void Run()
        {
            var batch = cache.Take();
            Action<string> send = peer =>
            {
                Console.WriteLine(peer);
                trace.Report(batch); // MT1004
            };
            trace.Report(batch);
            foreach (var peer in peers)
                send(peer);
        }
    }
}

namespace UnsubscribedHandlerOfOwnEvent.Correct
{
    class Bus
    {
        private event Action<Batch>? Received;

        public void Run(Cache cache, Trace trace)
        {
            Action<Batch> report = batch => trace.Report(batch);
            Received += report;
            Received?.Invoke(cache.Take()); // MT5001
            Received -= report;
        }
    }
}

namespace UnsubscribedHandlerOfOwnEvent.Faulty
{
    class Bus
    {
        private event Action<Batch>? Received;

        public void Run(Cache cache, Trace trace)
        {
            Action<Batch> report = batch => trace.Report(batch);
            Received += report;
            Received -= report;
            Received?.Invoke(cache.Take()); // MT5001
        }
    }
}

namespace RecursiveLambda.Correct
{
    class Recursive
    {
        public void Run(Cache cache, Trace trace, int depth)
        {
            Action<int> descend = null!;
            descend = level =>
            {
                var batch = cache.Take(level, level + 1);
                trace.Report(batch);
                if (level == 0)
                    return;
                descend(level - 1);
            };
            descend(depth);
        }
    }
}

namespace RecursiveLambda.Faulty
{
    class Recursive
    {
        public void Run(Cache cache, Trace trace, int depth)
        {
            Action<int> descend = null!;
            descend = level =>
            {
                var batch = cache.Take(level, level + 1); // MT1002
                if (level == 0)
                    return;
                trace.Report(batch);
                descend(level - 1);
            };
            descend(depth);
        }
    }
}

namespace TwiceThroughLambda.Correct
{
    class Doubled
    {
        public void Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            Action<Batch> charge = trace.Report;
            charge(batch);
            charge(cache.Take(5, 6));
        }
    }
}

namespace TwiceThroughLambda.Faulty
{
    class Doubled
    {
        public void Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            Action<Batch> charge = trace.Report;
            charge(batch);
            charge(batch); // MT1004
        }
    }
}

namespace NumberLedger_AddedAndSubtracted.Correct
{
    public sealed class NumberLedger(Cache cache, Trace trace)
    {
        public void Run(Action<int> apply)
        {
            var lease = cache.Rent(); // MT2002
            trace.Add(lease.TotalBytes); // MT1009
            apply(lease.Count);
            trace.Subtract(lease.TotalBytes);
        }
    }
}

namespace NumberLedger_AddedNeverSubtracted.Faulty
{
    public sealed class NumberLedger(Cache cache, Trace trace)
    {
        public void Run(Action<int> apply)
        {
            var lease = cache.Rent(); // MT2001
            trace.Add(lease.TotalBytes);
            apply(lease.Count);
        }
    }
}

namespace Curried_PreparedAndRun.Correct
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            Func<Batch, Action> prepare = b => () => trace.Report(b);
            var later = prepare(cache.Take());
            later();
        }
    }
}

namespace Curried_ReporterNeverApplied.Faulty
{
    class C(Cache cache, Trace trace, Sink sink)
    {
        public void M()
        {
            Func<Batch, Action> prepare = b => () => trace.Report(b);
            var later = prepare(cache.Take()); // MT1001
        }
    }
}

namespace Lambda_ChosenByConditionBothReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool apply)
        {
            Action<Batch> finish = apply ? trace.Report : static batch => batch.ReportSelf();
            finish(cache.Take());
        }
    }
}

namespace Lambda_ChosenByCondition.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool apply)
        {
            Action<Batch> finish = apply ? trace.Report : static batch => Sink.Use(batch);
            finish(cache.Take()); // MT1002
        }
    }
}

namespace CapturedParameterIsTestedAfterACallback.Faulty
{
    public interface ISamples
    {
        [TracksMemory]
        long[] CopyOpen();

        void Scan(Action<long> visit);
    }

    public sealed record Query(long To);

    public sealed class Averages(ISamples samples, MemoryTrace trace)
    {
        public long Sum(Query query)
        {
            long sum = 0;
            samples.Scan(sample => sum += Math.Min(sample, query.To));
            var recent = samples.CopyOpen(); // MT2001
            trace.Add(8L * recent.Length);
            if (query.To < 0)
                return sum;
            trace.Subtract(8L * recent.Length);
            return sum + recent.Length;
        }
    }
}

namespace CapturedParameterIsTestedAfterACallback.Correct
{
    public interface ISamples
    {
        [TracksMemory]
        long[] CopyOpen();

        void Scan(Action<long> visit);
    }

    public sealed record Query(long To);

    public sealed class Averages(ISamples samples, MemoryTrace trace)
    {
        public long Sum(Query query)
        {
            long sum = 0;
            samples.Scan(sample => sum += Math.Min(sample, query.To));
            var recent = samples.CopyOpen();
            if (query.To < 0)
            {
                trace.Add(8L * recent.Length);
                trace.Subtract(8L * recent.Length);
                return sum;
            }

            trace.Add(8L * recent.Length);
            trace.Subtract(8L * recent.Length);
            return sum + recent.Length;
        }
    }
}

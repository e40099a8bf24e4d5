namespace ThrowIfCancelled_AfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            var batch = cache.Take();
            trace.Report(batch);
            stop.ThrowIfCancellationRequested();
        }
    }
}

namespace ThrowIfCancelled_HoldingTheCopy.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, CancellationToken stop)
        {
            var batch = cache.Take(); // MT1002
            stop.ThrowIfCancellationRequested();
            trace.Report(batch);
        }
    }
}

namespace ThrowIfDisposed_CaughtAndReported.Correct
{
    class C
    {
        private bool _disposed;

        public void M(Cache cache, Trace trace)
        {
            Batch batch = cache.Take();
            try
            {
                ObjectDisposedException.ThrowIf(_disposed, this);
            }
            finally
            {
                trace.Report(batch);
            }
        }

        public void Close() => _disposed = true;
    }
}

namespace ThrowIfDisposed_BetweenTakeAndReport.Faulty
{
    class C
    {
        private bool _disposed;

        public void M(Cache cache, Trace trace)
        {
            Batch batch = cache.Take(); // MT1002
            ObjectDisposedException.ThrowIf(_disposed, this);
            trace.Report(batch);
        }

        public void Close() => _disposed = true;
    }
}

namespace Throw_InLock_AfterReport.Correct
{
    class C
    {
        private readonly Lock _gate = new();

        public void M(Cache cache, Trace trace, int state)
        {
            lock (_gate)
            {
                var batch = cache.Take();
                trace.Report(batch);
                if (state == 0)
                    throw new InvalidOperationException();
            }
        }
    }
}

namespace Throw_InLock_BeforeReport.Faulty
{
    class C
    {
        private readonly object _gate = new();

        public void M(Cache cache, Trace trace, int state)
        {
            lock (_gate)
            {
                var batch = cache.Take(); // MT1002
                if (state == 0)
                    throw new InvalidOperationException();
                trace.Report(batch);
            }
        }
    }
}

namespace Throw_InSwitchArm_BeforeAcquisition.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var scale = mode switch
            {
                0 => 1,
                1 => 8,
                _ => throw new ArgumentOutOfRangeException(nameof(mode)),
            };
            var batch = cache.Take(0, scale);
            trace.Report(batch);
        }
    }
}

namespace Throw_InSwitchArm.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, int mode)
        {
            var batch = cache.Take(); // MT1002
            var scale = mode switch
            {
                0 => 1,
                1 => 8,
                _ => throw new ArgumentOutOfRangeException(nameof(mode)),
            };
            trace.Report(batch);
            Console.WriteLine(scale);
        }
    }
}

namespace DoesNotReturn_AfterReport.Correct
{
    class C
    {
        [DoesNotReturn]
        public static void Fail(string why) => throw new InvalidOperationException(why);

        public void M(Cache cache, Trace trace, bool corrupt)
        {
            var batch = cache.Take();
            if (corrupt)
            {
                trace.Report(batch);
                Fail("corrupt");
            }

            trace.Report(batch);
        }
    }
}

namespace DoesNotReturn_BeforeReport.Faulty
{
    class C
    {
        [DoesNotReturn]
        public static void Fail(string why) => throw new InvalidOperationException(why);

        public void M(Cache cache, Trace trace, bool corrupt)
        {
            var batch = cache.Take(); // MT1002
            if (corrupt)
                Fail("corrupt");
            trace.Report(batch);
        }
    }
}

namespace Using_StatementWithThrowInside.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using (var lease = cache.Rent())
            {
                trace.Report(lease);
                if (lease.Count > 100)
                    throw new InvalidOperationException();
            }
        }
    }
}

namespace Using_DisposeCallAfterThrow.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            if (lease.Count > 100)
                throw new InvalidOperationException();
            lease.Dispose();
        }
    }
}

namespace Throw_AfterReport.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, long applied)
        {
            var batch = cache.Take();
            trace.Report(batch);
            if (batch.FirstIndex < applied)
                throw new InvalidOperationException("already applied");
        }
    }
}

namespace Throw_BeforeReport.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, long applied)
        {
            var batch = cache.Take(); // MT1002
            if (batch.FirstIndex < applied)
                throw new InvalidOperationException("already applied");
            trace.Report(batch);
        }
    }
}

namespace ThrowHelperIsPrivate.Correct
{
    class Ring
    {
        public void Push(Cache cache, Trace trace, long index)
        {
            var batch = cache.Take();
            trace.Report(batch);
            if (index < batch.FirstIndex)
                Refuse(index);
        }

        private static void Refuse(long index) =>
            throw new ArgumentOutOfRangeException(nameof(index), index, "compacted");
    }
}

namespace ThrowHelperIsPrivate.Faulty
{
    class Ring
    {
        public void Push(Cache cache, Trace trace, long index)
        {
            var batch = cache.Take(); // MT1002
            if (index < batch.FirstIndex)
                Refuse(index);
            trace.Report(batch);
        }

        private static void Refuse(long index) =>
            throw new ArgumentOutOfRangeException(nameof(index), index, "compacted");
    }
}

namespace ThrowExpressionBeforeTheCopy.Correct
{
    class Binder
    {
        public void Bind(Cache cache, Trace? trace, string? name)
        {
            var target = trace ?? throw new ArgumentNullException(nameof(trace));
            var label = name ?? throw new ArgumentNullException(nameof(name));
            var batch = cache.Take();
            target.Report(batch);
            Console.WriteLine(label);
        }
    }
}

namespace ThrowExpressionAfterTheCopy.Faulty
{
    class Binder
    {
        public void Bind(Cache cache, Trace? trace, string? name)
        {
            var target = trace ?? throw new ArgumentNullException(nameof(trace));
            var batch = cache.Take(); // MT1002
            var label = name ?? throw new ArgumentNullException(nameof(name));
            target.Report(batch);
            Console.WriteLine(label);
        }
    }
}

namespace CancellationCheckedAfterReport.Correct
{
    class Step
    {
        public int Run(Cache cache, Trace trace, CancellationToken token)
        {
            token.ThrowIfCancellationRequested();
            var batch = cache.Take();
            trace.Report(batch);
            token.ThrowIfCancellationRequested();
            return batch.Count;
        }
    }
}

namespace CancellationCheckedBeforeReport.Faulty
{
    class Step
    {
        public int Run(Cache cache, Trace trace, CancellationToken token)
        {
            token.ThrowIfCancellationRequested();
            var batch = cache.Take(); // MT1002
            token.ThrowIfCancellationRequested();
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace PickedSource_LocalOrRemote.Correct
{
    class Picker(Cache local, Cache remote, Trace trace)
    {
        public int Run(string tier)
        {
            Func<Batch> source = tier switch
            {
                "hot" => () => local.Take(),
                "cold" => () => remote.Take(),
                _ => throw new ArgumentException(tier),
            };
            var batch = source();
            trace.Report(batch);
            return batch.Count;
        }
    }
}

namespace PickedSource_LocalOrRemoteDropped.Faulty
{
    class Picker(Cache local, Cache remote)
    {
        public int Run(string tier)
        {
            Func<Batch> source = tier switch
            {
                "hot" => () => local.Take(),
                "cold" => () => remote.Take(),
                _ => throw new ArgumentException(tier),
            };
            var batch = source(); // MT1001
            return batch.Count;
        }
    }
}

namespace ReleaseSkippedByExplicitThrow.Correct
{
    class Checker
    {
        public void Check(Cache cache, Trace trace, bool strict)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (lease.Count == 1 && strict)
            {
                lease.Dispose();
                throw new InvalidDataException("one");
            }
            lease.Dispose();
        }
    }
}

namespace ReleaseSkippedByExplicitThrow.Faulty
{
    class Checker
    {
        public void Check(Cache cache, Trace trace, bool strict)
        {
            var lease = cache.Rent(); // MT2001
            trace.Report(lease);
            if (lease.Count == 1 && strict)
            {
                throw new InvalidDataException("one");
            }
            lease.Dispose();
        }
    }
}

namespace ReturnedDisposableActs.Correct
{
    class Acting
    {
        private sealed class Finally(Action act) : IDisposable
        {
            public void Dispose() => act();
        }

        private static IDisposable Defer(Action act) => new Finally(act);

        public int Run(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            using var _ = Defer(() => trace.Report(batch));
            return batch.Count > 3 ? throw new InvalidOperationException() : batch.Count;
        }
    }
}

namespace ReturnedDisposableActs.Faulty
{
    class Acting
    {
        private sealed class Finally(Action act) : IDisposable
        {
            public void Dispose() => act();
        }

        private static IDisposable Defer(Action act) => new Finally(act);

        public int Run(Cache cache, Trace trace)
        {
            var batch = cache.Take(); // MT1001
            using var _ = Defer(() => Sink.Use(batch.Count));
            return batch.Count > 3 ? throw new InvalidOperationException() : batch.Count;
        }
    }
}

namespace Throw_InTernaryThatAcquires.Correct
{
    class C
    {
        public long M(Cache cache, Trace trace, bool open)
        {
            var batch = open ? cache.Take() : throw new ObjectDisposedException(nameof(C));
            trace.Report(batch);
            return batch.FirstIndex;
        }
    }
}

namespace Throw_InTernary.Faulty
{
    class C
    {
        public long M(Cache cache, Trace trace, bool open)
        {
            var batch = cache.Take(); // MT1002
            var first = open ? batch.FirstIndex : throw new ObjectDisposedException(nameof(C));
            trace.Report(batch);
            return first;
        }
    }
}

namespace IdentityGeneric.Correct
{
    static class Guard
    {
        public static T NotNull<T>([SharesMemory] T? value)
            where T : class => value ?? throw new ArgumentNullException(nameof(value));
    }

    class C
    {
        public void M(Cache cache, Trace trace) => trace.Report(Guard.NotNull(cache.TakeOrNull()));
    }
}

namespace IdentityGenericDropped.Faulty
{
    static class Guard
    {
        public static T NotNull<T>([SharesMemory] T? value)
            where T : class => value ?? throw new ArgumentNullException(nameof(value));
    }

    class C
    {
        public int M(Cache cache, Trace trace) => Guard.NotNull(cache.TakeOrNull()).Count; // MT1001
    }
}

namespace ThrowHelperWithoutAttribute.Faulty
{
    public static class Fail
    {
        public static void Empty(string? message)
        {
            if (message is null)
                throw new InvalidOperationException();
            else
                throw new InvalidOperationException(message);
        }
    }

    public sealed class Reader(Cache cache)
    {
        public void Released()
        {
            var lease = cache.RentReported();
            if (lease.IsEmpty)
            {
                lease.Dispose();
                Fail.Empty(null);
            }

            Sink.Use(lease.Count);
            lease.Dispose();
        }

        public void Leaked(bool isClosed)
        {
            var lease = cache.RentReported(); // MT2001
            if (isClosed)
                Fail.Empty("closed");
            lease.Dispose();
        }
    }
}

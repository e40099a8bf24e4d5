namespace TryApply_ReturnsFalseWithoutTaking.Correct
{
    sealed class Worker(Trace trace)
    {
        private long _applied;

        public bool TryApply([OwnsMemory(When = true)] Batch batch)
        {
            if (batch.FirstIndex <= _applied)
                return false;
            if (batch.FirstIndex > _applied + 1)
                return false;
            _applied = batch.FirstIndex;
            trace.Report(batch);
            return true;
        }
    }
}

namespace TryApply_ReturnsTrueWithoutTaking.Faulty
{
    sealed class Worker(Trace trace)
    {
        private long _applied;

        public bool TryApply([OwnsMemory(When = true)] Batch batch) // MT1002
        {
            if (batch.FirstIndex <= _applied)
                return true;
            if (batch.FirstIndex > _applied + 1)
                return false;
            _applied = batch.FirstIndex;
            trace.Report(batch);
            return true;
        }
    }
}

namespace WhenContractForward.Correct
{
    public class Q(Sink s)
    {
        public bool Refused([OwnsMemory(When = false)] Batch b) => !s.TryOwn(b);
    }
}

namespace WhenContractForwardInverted.Faulty
{
    public class Q(Sink s)
    {
        public bool Refused([OwnsMemory(When = true)] Batch b) => !s.TryOwn(b); // MT1001, MT3004
    }
}

namespace ReportedOnReturn_Reported.Correct
{
    sealed class Loans(Cache cache, Trace trace)
    {
        public int Open { get; private set; }

        [TracksMemory(MemoryPortion.None)]
        public Lease Borrow()
        {
            Open++;
            var lease = cache.Rent();
            trace.Report(lease);
            return lease;
        }
    }
}

namespace ReportedOnReturn_NotReported.Faulty
{
    sealed class Loans(Cache cache, Trace trace)
    {
        public int Open { get; private set; }

        [TracksMemory(MemoryPortion.None)]
        public Lease Borrow()
        {
            Open++;
            var lease = cache.Rent(); // MT1001
            trace.Add(0);
            return lease;
        }
    }
}

namespace TryAccept_ReturnsFalseWithoutTaking.Correct
{
    public sealed class Inbox(Sink sink)
    {
        private bool _closed;

        public void Close() => _closed = true;

        public bool TryAccept([OwnsMemory(When = true)] Batch batch)
        {
            if (_closed)
                return false;
            sink.Own(batch);
            return true;
        }
    }
}

namespace TryAccept_ReturnsTrueWithoutTaking.Faulty
{
    public sealed class Inbox(Sink sink)
    {
        private bool _closed;

        public void Close() => _closed = true;

        public bool TryAccept([OwnsMemory(When = true)] Batch batch) // MT1002
        {
            if (_closed)
                return true;
            sink.Own(batch);
            return true;
        }
    }
}

namespace Responsibility_EndOfChainRefuses.Correct
{
    sealed class Request
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Kind => 0;
    }

    interface IMemory
    {
        void Count([ReportsMemory] Request r);
    }

    class Handler(IMemory memory, int kind)
    {
        public Handler? Next { get; set; }

        public bool Handle([OwnsMemory(When = true)] Request request)
        {
            if (request.Kind == kind)
            {
                memory.Count(request);
                return true;
            }
            return Next?.Handle(request) ?? false;
        }
    }
}

namespace Responsibility_EndOfChainClaimsIt.Faulty
{
    sealed class Request
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Kind => 0;
    }

    interface IMemory
    {
        void Count([ReportsMemory] Request r);
    }

    class Handler(IMemory memory, int kind)
    {
        public Handler? Next { get; set; }

        public bool Handle([OwnsMemory(When = true)] Request request) // MT1002
        {
            if (request.Kind == kind)
            {
                memory.Count(request);
                return true;
            }
            return Next?.Handle(request) ?? true;
        }
    }
}

namespace Captured_ByHelper.Correct
{
    public sealed class Holder([OwnsMemory] Lease lease, Trace trace) : IAsyncDisposable
    {
        private void End()
        {
            trace.Report(lease);
            lease.Dispose();
        }

        public async ValueTask DisposeAsync()
        {
            await Task.Yield();
            End();
        }
    }
}

namespace Captured_ByHelper.Faulty
{
    public sealed class Holder([OwnsMemory] Lease lease, Trace trace) : IAsyncDisposable
    {
        private void End()
        {
            trace.Report(lease);
        }

        public async ValueTask DisposeAsync() // MT3004
        {
            await Task.Yield();
            End();
        }
    }
}

namespace OwnedCtorParameterToBorrowingBaseReported.Correct
{
    public abstract class Job(Batch b)
    {
        public int Count => b.Count;
    }

    public sealed class ApplyJob : Job
    {
        public ApplyJob([OwnsMemory] Batch b, Trace t)
            : base(b)
        {
            t.Report(b);
        }
    }
}

namespace OwnedCtorParameterToBorrowingBase.Faulty
{
    public abstract class Job(Batch b)
    {
        public int Count => b.Count;
    }

    public sealed class ApplyJob : Job
    {
        public ApplyJob([OwnsMemory] Batch b) // MT1001
            : base(b) { }
    }
}

namespace Captured_Listed.Late
{
    public sealed class Holder([OwnsMemory] List<Batch> all, Trace trace) : IDisposable
    {
        public void Add(Cache cache) => all.Add(cache.Take()); // MT1006

        public void Dispose()
        {
            foreach (var one in all)
                trace.Report(one);
        }
    }
}

namespace Captured_Listed.Faulty
{
    public sealed class Holder([OwnsMemory] List<Batch> all, Trace trace) : IDisposable
    {
        public void Add(Cache cache) => all.Add(cache.Take()); // MT1006

        public void Dispose() // MT3004
        {
            foreach (var one in all.Skip(1))
                trace.Report(one);
        }
    }
}

namespace BaseCall_OwnedParameterPassed.Correct
{
    public abstract class Stage
    {
        public virtual void Accept([OwnsMemory] Batch batch, Sink sink) => sink.Own(batch);
    }

    public sealed class LoggingStage : Stage
    {
        public override void Accept([OwnsMemory] Batch batch, Sink sink)
        {
            if (batch.FirstIndex < 0)
                Console.WriteLine("odd");
            base.Accept(batch, sink);
        }
    }
}

namespace BaseCall_OwnedParameterDropped.Faulty
{
    public abstract class Stage
    {
        public virtual void Accept([OwnsMemory] Batch batch, Sink sink) => sink.Own(batch);
    }

    public sealed class LoggingStage : Stage
    {
        public override void Accept([OwnsMemory] Batch batch, Sink sink) // MT1002
        {
            if (batch.FirstIndex < 0)
            {
                Console.WriteLine("ignored");
                return;
            }
            base.Accept(batch, sink);
        }
    }
}

namespace LambdaForOwningDelegate.Correct
{
    public delegate void ApplyHandler([OwnsMemory] Batch batch);

    public sealed class ApplyPool
    {
        public void Start(ApplyHandler handler) { }
    }

    public static class Program2
    {
        public static void Run(ApplyPool pool, Trace trace) =>
            pool.Start(batch =>
            {
                Console.WriteLine(batch.Count);
                trace.Report(batch);
            });
    }
}

namespace LambdaForOwningDelegate_Forgets.Faulty
{
    public delegate void ApplyHandler([OwnsMemory] Batch batch);

    public sealed class ApplyPool
    {
        public void Start(ApplyHandler handler) { }
    }

    public static class Program2
    {
        public static void Run(ApplyPool pool) => pool.Start(batch => Console.WriteLine(batch.Count)); // MT1001
    }
}

namespace CapturedParameter_DisposeReportsIt.Correct
{
    sealed class Upload(Stream target, Trace trace, [OwnsMemory] Batch part) : IDisposable
    {
        public long First => part.FirstIndex;

        public void Dispose()
        {
            target.Flush();
            trace.Report(part);
        }
    }
}

namespace CapturedParameter_DisposeIgnoresIt.Faulty
{
    sealed class Upload(Stream target, [OwnsMemory] Batch part) : IDisposable
    {
        public long First => part.FirstIndex;

        public void Dispose() => target.Flush(); // MT3004
    }
}

namespace Captured_Guarded.Correct
{
    public sealed class Holder([OwnsMemory(MemoryPortion.None)] Lease lease) : IDisposable
    {
        private bool _done;

        public void Dispose()
        {
            if (_done)
                return;
            _done = true;
            lease.Dispose();
        }
    }
}

namespace Captured_Guarded.Faulty
{
    public sealed class Holder([OwnsMemory(MemoryPortion.None)] Lease lease) : IDisposable
    {
        private bool _done;

        public void Dispose() // MT3004
        {
            if (_done || Sink.Flag())
                return;
            _done = true;
            lease.Dispose();
        }
    }
}

namespace OwningDelegate_LambdaReports.Correct
{
    delegate void Applied([OwnsMemory] Batch batch);

    sealed class Node
    {
        public event Applied? OnApplied;

        public void Raise(Cache c, Trace t)
        {
            var b = c.Take();
            if (OnApplied is { } h)
                h(b);
            else
                t.Report(b);
        }
    }

    class Startup(Trace trace)
    {
        private long _last;

        public void Wire(Node node)
        {
            node.OnApplied += batch =>
            {
                _last = batch.FirstIndex;
                trace.Report(batch);
            };
        }
    }
}

namespace OwningDelegate_LambdaForgets.Faulty
{
    delegate void Applied([OwnsMemory] Batch batch);

    sealed class Node
    {
        public event Applied? OnApplied;

        public void Raise(Cache c, Trace t)
        {
            var b = c.Take();
            if (OnApplied is { } h)
                h(b);
            else
                t.Report(b);
        }
    }

    class Startup
    {
        private long _last;

        public void Wire(Node node)
        {
            node.OnApplied += batch => _last = batch.FirstIndex; // MT1001
        }
    }
}

namespace Outputs_DeconstructOfParts.Correct
{
    class C(Trace trace) : IDisposable
    {
        [OwnsMemory]
        Batch? x;

        [OwnsMemory]
        Batch? y;

        private void Deconstruct(out Batch? a, out Batch? b)
        {
            a = x;
            b = y;
        }

        public void Dispose()
        {
            var (a, b) = this;
            if (a != null)
                trace.Report(a);
            if (b != null)
                trace.Report(b);
        }
    }
}

namespace Outputs_DeconstructOfParts.Faulty
{
    class C(Trace trace)
    {
        [OwnsMemory]
        Batch? x;

        [OwnsMemory]
        Batch? y;

        private void Deconstruct(out Batch? a, out Batch? b)
        {
            a = x;
            b = y;
        }

        public void Dispose() // MT3004
        {
            var (a, b) = this;
            if (a != null)
                trace.Report(a);
        }
    }
}

namespace OwnedParameter_ForwardedToOwner.Correct
{
    interface IArchive
    {
        void Take([OwnsMemory] TreeCopy tree);
    }

    sealed class Forwarder(IArchive archive)
    {
        public void Forward([OwnsMemory] TreeCopy tree, bool loud)
        {
            if (loud)
                Console.WriteLine(tree.Height);
            archive.Take(tree);
        }
    }

    public interface ICopy
    {
        [MemoryBytes]
        long Bytes { get; }
    }

    public sealed class TreeCopy : ICopy
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Height => 0;
    }

    public interface IForest
    {
        [TracksMemory]
        TreeCopy Clone(string name);

        [TracksMemory]
        Task<TreeCopy> CloneAsync(string name);
    }

    public interface IScale
    {
        void Weigh([ReportsMemory] ICopy copy);
    }
}

namespace OwnedParameter_ForwardedOnlyWhenLoud.Faulty
{
    interface IArchive
    {
        void Take([OwnsMemory] TreeCopy tree);
    }

    sealed class Forwarder(IArchive archive)
    {
        public void Forward([OwnsMemory] TreeCopy tree, bool loud) // MT1002
        {
            if (loud)
            {
                Console.WriteLine(tree.Height);
                archive.Take(tree);
            }
        }
    }

    public interface ICopy
    {
        [MemoryBytes]
        long Bytes { get; }
    }

    public sealed class TreeCopy : ICopy
    {
        [MemoryBytes]
        public long Bytes => 0;
        public int Height => 0;
    }

    public interface IForest
    {
        [TracksMemory]
        TreeCopy Clone(string name);

        [TracksMemory]
        Task<TreeCopy> CloneAsync(string name);
    }

    public interface IScale
    {
        void Weigh([ReportsMemory] ICopy copy);
    }
}

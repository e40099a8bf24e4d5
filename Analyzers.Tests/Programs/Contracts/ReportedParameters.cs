namespace Unmentioned_AnnotatedParameter.Correct
{
    class C
    {
        public void M([ReportsMemory] Batch batch, Trace trace) => trace.Report(batch);
    }
}

namespace Unmentioned_PublicMethodReportsParameter.Faulty
{
    class C
    {
        public void M(Batch batch, Trace trace) => trace.Report(batch); // MT3005
    }
}

namespace ChargeExtension_ParameterAnnotated.Correct
{
    sealed class Packet
    {
        [MemoryBytes]
        public long Size => 0;
    }

    interface ICounter
    {
        void Add([ReportsMemory] long bytes);
    }

    static class CounterExtensions
    {
        public static void AddPacket(this ICounter counter, [ReportsMemory] Packet packet)
        {
            ArgumentNullException.ThrowIfNull(packet);
            counter.Add(packet.Size);
        }
    }
}

namespace ChargeExtension_ParameterUnannotated.Faulty
{
    sealed class Packet
    {
        [MemoryBytes]
        public long Size => 0;
    }

    interface ICounter
    {
        void Add([ReportsMemory] long bytes);
    }

    static class CounterExtensions
    {
        public static void AddPacket(this ICounter counter, Packet packet) // MT3005
        {
            ArgumentNullException.ThrowIfNull(packet);
            counter.Add(packet.Size);
        }
    }
}

namespace ParamReassigned.Correct
{
    public class C
    {
        public void M(Cache cache, Trace t, Batch? b)
        {
            b = cache.Take();
            t.Report(b);
        }
    }
}

namespace ParamFallback.Faulty
{
    public class C
    {
        public void M(Cache cache, Trace t, Batch? b) // MT3005
        {
            b ??= cache.Take();
            t.Report(b);
        }
    }
}

namespace BytesParameter_PublicAnnotated.Correct
{
    public class Throttle(Trace trace)
    {
        private long _seen;

        public bool Allow([ReportsMemory] long bytes)
        {
            _seen += bytes;
            trace.Add(bytes);
            return _seen < 1 << 20;
        }
    }
}

namespace BytesParameter_PublicUnannotated.Faulty
{
    public class Throttle(Trace trace)
    {
        private long _seen;

        public bool Allow(long bytes) // MT3005
        {
            _seen += bytes;
            trace.Add(bytes);
            return _seen < 1 << 20;
        }
    }
}

namespace ReportsUnannotatedParameter.Correct
{
    public class Endpoint(Trace trace)
    {
        public void Close([ReportsMemory] Batch last) => trace.Report(last);
    }
}

namespace ReportsUnannotatedParameter.Faulty
{
    public class Endpoint(Trace trace)
    {
        public void Close(Batch last) => trace.Report(last); // MT3005
    }
}

namespace GenericCharge_ConstrainedAnnotated.Correct
{
    abstract class Node
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    sealed class Leaf : Node { }

    static class Heap
    {
        public static void Up([ReportsMemory] Node node) { }
    }

    public static class Ast
    {
        internal static T Keep<T>([ReportsMemory, SharesMemory] T node)
            where T : Node
        {
            Heap.Up(node);
            return node;
        }
    }
}

namespace GenericCharge_ConstrainedUnannotated.Faulty
{
    abstract class Node
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    sealed class Leaf : Node { }

    static class Heap
    {
        public static void Up([ReportsMemory] Node node) { }
    }

    public static class Ast
    {
        internal static T Keep<T>(T node) // MT3005
            where T : Node
        {
            Heap.Up(node);
            return node;
        }
    }
}

namespace Extension_Annotated.Correct
{
    public static class BatchAccounting
    {
        public static void AccountTo([ReportsMemory] this Batch batch, Trace trace) => trace.Report(batch);
    }

    class Fluent(Cache cache, Trace trace)
    {
        public void Run() => cache.TakeOrNull()?.Named("tail").AccountTo(trace);
    }
}

namespace Extension_Unannotated.Faulty
{
    public static class BatchAccounting
    {
        public static void AccountTo(this Batch batch, Trace trace) => trace.Report(batch); // MT3005
    }

    class Fluent(Cache cache, Trace trace)
    {
        public void Run() => cache.TakeOrNull()?.Named("tail").AccountTo(trace);
    }
}

namespace QuotaBorrowed.Correct
{
    public class Payload
    {
        public byte[] Bytes = [];

        [MemoryBytes]
        public int Size => Bytes.Length;
    }

    public interface IQuota
    {
        void Record([ReportsMemory] int bytes);
    }

    public interface IPayloads
    {
        [TracksMemory]
        Payload Copy(string id);
    }

    public class QuotaGate(IQuota quota)
    {
        readonly Queue<Payload> _delayed = new();

        public void Throttle([ReportsMemory] Payload payload)
        {
            quota.Record(payload.Size);
            _delayed.Enqueue(payload);
        }
    }
}

namespace QuotaBorrowed.Faulty
{
    public class Payload
    {
        public byte[] Bytes = [];

        [MemoryBytes]
        public int Size => Bytes.Length;
    }

    public interface IQuota
    {
        void Record([ReportsMemory] int bytes);
    }

    public interface IPayloads
    {
        [TracksMemory]
        Payload Copy(string id);
    }

    public class QuotaGate(IQuota quota)
    {
        readonly Queue<Payload> _delayed = new();

        public void Throttle(Payload payload) // MT3005
        {
            quota.Record(payload.Size);
            _delayed.Enqueue(payload);
        }
    }
}

namespace PublicHelper_ReportsNumberAnnotated.Correct
{
    public sealed class Ledger(MemoryTrace trace)
    {
        public void Charge([ReportsMemory] Batch batch) => trace.Add(batch.DanglingBytes + batch.NonDanglingBytes);
    }
}

namespace PublicHelper_ReportsNumberUnannotated.Faulty
{
    public sealed class Ledger(MemoryTrace trace)
    {
        public void Charge(Batch batch) => trace.Add(batch.DanglingBytes + batch.NonDanglingBytes); // MT3005
    }
}

namespace WhenTrue_RefusedThenReported.Correct
{
    sealed class Inbox(Trace trace)
    {
        private int _size;

        public bool TryAccept([OwnsMemory(When = true)] Batch batch)
        {
            if (_size >= 100)
                return false;
            trace.Report(batch);
            _size++;
            return true;
        }
    }
}

namespace WhenTrue_ReportedThenRefused.Faulty
{
    sealed class Inbox(Trace trace)
    {
        private int _size;

        public bool TryAccept([OwnsMemory(When = true)] Batch batch) // MT3004
        {
            trace.Report(batch);
            if (_size >= 100)
                return false;
            _size++;
            return true;
        }
    }
}

namespace CompoundAssignment_OldReportedFirst.Correct
{
    sealed class Wave
    {
        [MemoryBytes]
        public long Bytes => 0;

        [TracksMemory]
        public static Wave operator +(Wave left, Wave right) => new();
    }

    interface IBudget
    {
        void Add([ReportsMemory] Wave wave);
    }

    class C
    {
        public long M(Wave first, Wave[] others, IBudget budget)
        {
            var sum = first;
            foreach (var other in others)
            {
                sum += other;
                budget.Add(sum);
            }
            return sum.Bytes;
        }
    }
}

namespace CompoundAssignment_LosesTheOld.Faulty
{
    sealed class Wave
    {
        [MemoryBytes]
        public long Bytes => 0;

        [TracksMemory]
        public static Wave operator +(Wave left, Wave right) => new();
    }

    interface IBudget
    {
        void Add([ReportsMemory] Wave wave);
    }

    class C
    {
        public long M(Wave first, Wave[] others, IBudget budget) // MT3005
        {
            var sum = first;
            foreach (var other in others)
                sum += other; // MT1002
            budget.Add(sum);
            return sum.Bytes;
        }
    }
}

namespace Extension_ReportsReceiverAnnotated.Correct
{
    public static class TraceExtensions
    {
        public static void ChargeTo([ReportsMemory] this CachedEntries copy, MemoryTrace root, string region) =>
            root.Child(region).Report(copy);
    }
}

namespace Extension_ReportsReceiverUnannotated.Faulty
{
    public static class TraceExtensions
    {
        public static void ChargeTo(this CachedEntries copy, MemoryTrace root, string region) => // MT3005
            root.Child(region).Report(copy);
    }
}

namespace Visibility_PrivateNestedTypeReports.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace) => new Finisher(trace).Finish(cache.Take());

        private sealed class Finisher(Trace trace)
        {
            public void Finish(Batch batch) => trace.Report(batch);
        }
    }
}

namespace Visibility_ProtectedNestedTypeReports.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace) => new Finisher(trace).Finish(cache.Take());

        protected sealed class Finisher(Trace trace)
        {
            public void Finish(Batch batch) => trace.Report(batch);
        }
    }
}

namespace Unannotated_PublicSumOfAAnnotatedParameter.Correct
{
    sealed class Page
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    static class Ledger
    {
        public static void Enter([ReportsMemory] long bytes) { }
    }

    public static class Batches
    {
        internal static void EnterAll([ReportsMemory] IEnumerable<Page> pages)
        {
            Ledger.Enter(pages.Sum(page => page.Bytes));
        }
    }
}

namespace Unannotated_PublicSumOfAnUnannotatedParameter.Faulty
{
    sealed class Page
    {
        [MemoryBytes]
        public long Bytes => 0;
    }

    static class Ledger
    {
        public static void Enter([ReportsMemory] long bytes) { }
    }

    public static class Batches
    {
        internal static void EnterAll(IEnumerable<Page> pages) // MT3005
        {
            Ledger.Enter(pages.Sum(page => page.Bytes));
        }
    }
}

namespace Visibility_InternalHelperAnnotated.Correct
{
    static class Finisher
    {
        internal static void Finish(Trace trace, [ReportsMemory] Batch batch) => trace.Report(batch);
    }

    class C
    {
        public void M(Cache cache, Trace trace) => Finisher.Finish(trace, cache.Take());
    }
}

namespace Visibility_InternalHelperReports.Correct
{
    static class Finisher
    {
        internal static void Finish(Trace trace, Batch batch) => trace.Report(batch);
    }

    class C
    {
        public void M(Cache cache, Trace trace) => Finisher.Finish(trace, cache.Take());
    }
}

namespace Interface_ImplementationRepeatsWhen.Correct
{
    interface IApply
    {
        bool TrySend([OwnsMemory(When = true)] Batch batch);
    }

    abstract class Worker : IApply
    {
        public abstract bool TrySend([OwnsMemory(When = true)] Batch batch);
    }
}

namespace Interface_ImplementationChangesWhen.Faulty
{
    interface IApply
    {
        bool TrySend([OwnsMemory(When = true)] Batch batch);
    }

    abstract class Worker : IApply
    {
        public abstract bool TrySend([OwnsMemory(When = false)] Batch batch); // MT3002
    }
}

namespace Override_AbstractRepeatsReportsMemory.Correct
{
    abstract class Account
    {
        public abstract void Charge([ReportsMemory] Batch batch);
    }

    abstract class Ledger : Account
    {
        public abstract override void Charge([ReportsMemory] Batch entries);
    }
}

namespace Override_AbstractDropsReportsMemory.Faulty
{
    abstract class Account
    {
        public abstract void Charge([ReportsMemory] Batch batch);
    }

    abstract class Ledger : Account
    {
        public abstract override void Charge(Batch batch); // MT3002
    }
}

namespace Override_RepeatsTracksMemory.Correct
{
    abstract class Source
    {
        [TracksMemory]
        public abstract Batch Read();
    }

    class Disk : Source
    {
        [TracksMemory]
        public override Batch Read() => throw new NotSupportedException();
    }
}

namespace Override_DropsTracksMemory.Faulty
{
    abstract class Source
    {
        [TracksMemory]
        public abstract Batch Read();
    }

    class Disk : Source
    {
        public override Batch Read() => throw new NotSupportedException(); // MT3002
    }
}

namespace Override_RepeatsThePortion.Correct
{
    abstract class Source
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public abstract Batch Read(long index);
    }

    class Cached(Cache cache) : Source
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public override Batch Read(long index) => cache.TakeDangling();
    }
}

namespace Override_NarrowsThePortion.Faulty
{
    abstract class Source
    {
        [TracksMemory]
        public abstract Batch Read(long index);
    }

    class Cached(Cache cache) : Source
    {
        [TracksMemory(MemoryPortion.Dangling)]
        public override Batch Read(long index) => cache.TakeDangling(); // MT3002
    }
}

namespace Override_OfUnannotatedMemberReturnsBorrow.Correct
{
    class Source
    {
        public virtual Batch? Read() => null;
    }

    class Cached(Cache cache) : Source
    {
        public override Batch? Read() => cache.Peek();
    }
}

namespace Override_AddsTracksMemory.Faulty
{
    class Source
    {
        public virtual Batch? Read() => null;
    }

    class Cached(Cache cache) : Source
    {
        [TracksMemory]
        public override Batch? Read() => cache.Take(); // MT3002
    }
}

namespace OverrideKeepsReportingParameter.Correct
{
    public abstract class Ledger
    {
        public abstract void Enter([ReportsMemory] Batch batch);
    }

    public sealed class TraceLedger(Trace trace) : Ledger
    {
        public override void Enter([ReportsMemory] Batch batch) => trace.Report(batch);
    }
}

namespace OverrideDropsReportingParameter.Faulty
{
    public abstract class Ledger
    {
        public abstract void Enter([ReportsMemory] Batch batch);
    }

    public sealed class TraceLedger(Trace trace) : Ledger
    {
        public override void Enter(Batch batch) => trace.Report(batch); // MT3002
    }
}

namespace InterfaceAddsMark_BaseClassHas.Correct
{
    abstract class Codec
    {
        [TracksMemory]
        public abstract Batch Decode(byte[] data);
    }

    sealed class Lz(Cache cache) : Codec
    {
        [TracksMemory]
        public override Batch Decode(byte[] data) => cache.Take(0, data.Length);
    }
}

namespace InterfaceAddsMark_BaseClassLacks.Faulty
{
    abstract class Codec
    {
        public abstract Batch Decode(byte[] data);
    }

    sealed class Lz(Cache cache) : Codec
    {
        [TracksMemory]
        public override Batch Decode(byte[] data) => cache.Take(0, data.Length); // MT3002
    }
}

namespace OverrideDropsTracks.Correct
{
    abstract class LogSource
    {
        [TracksMemory]
        public abstract Batch Read(long index);
    }

    class CachedSource(Cache cache) : LogSource
    {
        [TracksMemory]
        public override Batch Read(long index) => cache.Take(index, index + 1);
    }
}

namespace OverrideDropsTracks.Faulty
{
    abstract class LogSource
    {
        [TracksMemory]
        public abstract Batch Read(long index);
    }

    class CachedSource(Cache cache) : LogSource
    {
        public override Batch Read(long index) => cache.Take(index, index + 1); // MT3002
    }
}

namespace InheritedMember_InterfaceListedBySubclassAnnotated.Correct
{
    interface IReader
    {
        [TracksMemory]
        Batch Read();
    }

    public class PlainReader
    {
        [TracksMemory]
        public Batch Read() => new();
    }

    sealed class AdapterReader : PlainReader, IReader { }
}

namespace InheritedMember_InterfaceListedBySubclass.Faulty
{
    interface IReader
    {
        [TracksMemory]
        Batch Read();
    }

    public class PlainReader
    {
        public Batch Read() => new();
    }

    sealed class AdapterReader : PlainReader, IReader { } // MT3002
}

namespace Base_OverrideOfFetchAnnotated.Correct
{
    abstract class Poller1
    {
        [TracksMemory]
        protected abstract Batch Fetch();
    }

    class CachePoller(Cache cache) : Poller1
    {
        [TracksMemory]
        protected override Batch Fetch() => cache.Take();
    }
}

namespace Base_OverrideOfFetchUnannotated.Faulty
{
    abstract class Poller1
    {
        [TracksMemory]
        protected abstract Batch Fetch();
    }

    class CachePoller(Cache cache) : Poller1
    {
        protected override Batch Fetch() => cache.Take(); // MT3002
    }
}

namespace Accountant_ImplementationRepeatsReports.Correct
{
    public interface IAccountant
    {
        void Charge([ReportsMemory] Batch batch, string what);
    }

    public sealed class NullAccountant : IAccountant
    {
        public void Charge([ReportsMemory] Batch batch, string what) { }
    }
}

namespace Accountant_ImplementationDropsReports.Faulty
{
    public interface IAccountant
    {
        void Charge([ReportsMemory] Batch batch, string what);
    }

    public sealed class NullAccountant : IAccountant
    {
        public void Charge(Batch batch, string what) { } // MT3002
    }
}

namespace Implement_RepeatsOwnership.Correct
{
    public interface IBuffer
    {
        void Put([OwnsMemory] Batch batch);
    }

    public sealed class DirectBuffer : IBuffer
    {
        private readonly Trace _trace = new();

        public void Put([OwnsMemory] Batch batch) => _trace.Report(batch);
    }
}

namespace Implement_AddsOwnership.Faulty
{
    public interface IBuffer
    {
        void Put([OwnsMemory] Batch batch);
    }

    public sealed class DirectBuffer : IBuffer
    {
        private readonly Trace _trace = new();

        public void Put(Batch batch) => _trace.Report(batch); // MT3002
    }
}

namespace GenericSource_ImplementationAnnotated.Correct
{
    interface ISource<out T>
    {
        [TracksMemory]
        T Next();
    }

    sealed class BatchSource(Cache cache) : ISource<Batch>
    {
        private long _at;

        [TracksMemory]
        public Batch Next() => cache.Take(_at, _at += 64);
    }
}

namespace GenericSource_ImplementationUnannotated.Faulty
{
    interface ISource<out T>
    {
        [TracksMemory]
        T Next();
    }

    sealed class BatchSource(Cache cache) : ISource<Batch>
    {
        private long _at;

        public Batch Next() => cache.Take(_at, _at += 64); // MT3002
    }
}

namespace Applier_BothOwn.Correct
{
    public abstract class Applier
    {
        public abstract void Apply([OwnsMemory] Batch batch);
    }

    public sealed class QueueingApplier(Sink sink) : Applier
    {
        public override void Apply([OwnsMemory] Batch batch) => sink.Own(batch);
    }
}

namespace Applier_OverrideAddsOwnership.Faulty
{
    public abstract class Applier
    {
        public abstract void Apply(Batch batch);
    }

    public sealed class QueueingApplier(Sink sink) : Applier
    {
        public override void Apply([OwnsMemory] Batch batch) => sink.Own(batch); // MT3002
    }
}

namespace ExplicitImplementation_GoesByTheInterface.Correct
{
    public interface ISource
    {
        [TracksMemory]
        Batch Next();
    }

    public sealed class CacheSource(Cache cache) : ISource
    {
        Batch ISource.Next() => cache.Take();
    }
}

namespace ImplicitImplementation_Unannotated.Faulty
{
    public interface ISource
    {
        [TracksMemory]
        Batch Next();
    }

    public sealed class CacheSource(Cache cache) : ISource
    {
        public Batch Next() => cache.Take(); // MT3002
    }
}

namespace Owner_PrivateDisposeWithConstantTrue.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => Dispose(true);

        private void Dispose(bool disposing)
        {
            if (disposing)
                trace.Report(_batch);
        }
    }
}

namespace Owner_PrivateDisposeWithConstantFalse.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => Dispose(false); // MT3004

        private void Dispose(bool disposing)
        {
            if (disposing)
                trace.Report(_batch);
        }
    }
}

namespace Owner_FieldSharedByTwoOwnedFieldsBothReported.Correct
{
    sealed class Pair(Trace trace, [OwnsMemory] Batch left, [OwnsMemory] Batch right) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _left = left;

        [OwnsMemory]
        private readonly Batch _right = right;

        public void Dispose()
        {
            trace.Report(_right);
            trace.Report(_left);
        }
    }
}

namespace Owner_SecondFieldForgotten.Faulty
{
    sealed class Pair(Trace trace, [OwnsMemory] Batch left, [OwnsMemory] Batch right) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _left = left;

        [OwnsMemory]
        private readonly Batch _right = right;

        public void Dispose() // MT3004
        {
            trace.Report(_left);
        }
    }
}

namespace Owner_PrivateNestedOwnerReports.Correct
{
    class C
    {
        private sealed class Pending([OwnsMemory] Batch batch) : IDisposable
        {
            [OwnsMemory]
            private readonly Batch _batch = batch;

            public void Dispose() => new Trace().Report(_batch);
        }

        public void M(Cache cache)
        {
            using var pending = new Pending(cache.Take());
        }
    }
}

namespace Owner_PrivateNestedOwnerForgets.Faulty
{
    class C
    {
        private sealed class Pending([OwnsMemory] Batch batch) : IDisposable
        {
            [OwnsMemory]
            private readonly Batch _batch = batch;

            public void Dispose() => Sink.Use(_batch); // MT3004
        }

        public void M(Cache cache)
        {
            using var pending = new Pending(cache.Take());
        }
    }
}

namespace Owner_PassesItOnInDispose.Correct
{
    sealed class Pending(Sink sink, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => sink.Own(_batch);
    }
}

namespace Owner_OnlyLendsInDispose.Faulty
{
    sealed class Pending(Sink sink, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => sink.Look(_batch); // MT3004
    }
}

namespace Owner_PrivateHelperDischarges.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose()
        {
            Finish();
            GC.SuppressFinalize(this);
        }

        private void Finish() => trace.Report(_batch);
    }
}

namespace Owner_PrivateHelperDischargesOnePortion.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() // MT3004
        {
            Finish();
            GC.SuppressFinalize(this);
        }

        private void Finish() => trace.ReportDangling(_batch);
    }
}

namespace Owner_DisposeReportsOnEveryPath.Correct
{
    sealed class Pending([OwnsMemory] Batch batch, Trace trace, Sink sink) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose()
        {
            if (_batch.Count > 10)
                trace.Report(_batch);
            else
                sink.Own(_batch);
        }
    }
}

namespace Owner_DisposeReportsOnOnePath.Faulty
{
    sealed class Pending([OwnsMemory] Batch batch, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() // MT3004
        {
            if (_batch.Count > 10)
                trace.Report(_batch);
        }
    }
}

namespace Owner_WholeOwnedReportedAsANumber.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => trace.Add(_batch.TotalBytes); // MT1009
    }
}

namespace Owner_WholeOwnedPartReported.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() => trace.Add(_batch.DanglingBytes); // MT3004
    }
}

namespace Owner_DisposeReportsInFinally.Correct
{
    sealed class Pending(Trace trace, Stream stream, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose()
        {
            try
            {
                stream.Flush();
            }
            finally
            {
                trace.Report(_batch);
            }
        }
    }
}

namespace Owner_DisposeSwallowsBeforeTheReport.Faulty
{
    sealed class Pending(Trace trace, Stream stream, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public void Dispose() // MT3004
        {
            try
            {
                stream.Flush();
                trace.Report(_batch);
            }
            catch (IOException) { }
        }
    }
}

namespace Owner_GuardFlagSetWhereTheFieldIsDischarged.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;
        private bool _disposed;

        public void Dispose()
        {
            if (_disposed)
                return;
            _disposed = true;
            trace.Report(_batch);
        }
    }
}

namespace Owner_GuardFlagAlsoSetElsewhere.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;
        private bool _disposed;

        public void Close() => _disposed = true;

        public void Dispose() // MT3004
        {
            if (_disposed)
                return;
            _disposed = true;
            trace.Report(_batch);
        }
    }
}

namespace OwnedLeaseTwoFields.Correct
{
    class C(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _a = cache.RentReported();

        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _b = cache.RentReported();

        public void Dispose()
        {
            _a.Dispose();
            _b.Dispose();
        }
    }
}

namespace OwnedLeaseTwoFields.Faulty
{
    class C(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _a = cache.RentReported();

        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _b = cache.RentReported();

        public void Dispose() // MT3004
        {
            _a.Dispose();
            _a.Dispose(); // MT2003
        }
    }
}

namespace Owner_ReportingMemberDischarges.Correct
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch)
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        [ReportsMemory]
        public void Apply() => trace.Report(_batch);
    }
}

namespace Owner_ReportingMemberDischargesSometimes.Faulty
{
    sealed class Pending(Trace trace, [OwnsMemory] Batch batch)
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        [ReportsMemory]
        public void Apply() // MT3004
        {
            if (Sink.Flag())
                trace.Report(_batch);
        }
    }
}

namespace Owner_DerivedDischargesItsOwnAndCallsBase.Correct
{
    class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public virtual void Dispose() => trace.Report(_batch);
    }

    class Wide(Trace trace, [OwnsMemory] Batch batch, [OwnsMemory] Batch extra) : Pending(trace, batch)
    {
        private readonly Trace _own = new();

        [OwnsMemory]
        private readonly Batch _extra = extra;

        public override void Dispose()
        {
            _own.Report(_extra);
            base.Dispose();
        }
    }
}

namespace Owner_DerivedCallsBaseButForgetsItsOwn.Faulty
{
    class Pending(Trace trace, [OwnsMemory] Batch batch) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _batch = batch;

        public virtual void Dispose() => trace.Report(_batch);
    }

    class Wide(Trace trace, [OwnsMemory] Batch batch, [OwnsMemory] Batch extra) : Pending(trace, batch)
    {
        [OwnsMemory]
        private readonly Batch _extra = extra;

        public override void Dispose() // MT3004
        {
            Sink.Use(_extra.Count);
            base.Dispose();
        }
    }
}

namespace Owner_FieldReportedUnlessNull.Correct
{
    sealed class Pending(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch? _batch;

        public void Load(Cache cache) => _batch ??= cache.Take();

        public void Dispose()
        {
            if (_batch is { } batch)
                trace.Report(batch);
        }
    }
}

namespace Owner_EarlyReturnThatIsNotAboutTheField.Faulty
{
    sealed class Pending(Trace trace, string? name) : IDisposable
    {
        [OwnsMemory]
        private Batch? _batch;

        public void Load(Cache cache) => _batch ??= cache.Take();

        public void Dispose() // MT3004
        {
            if (name is null)
                return;
            if (_batch is not null)
                trace.Report(_batch);
        }
    }
}

namespace NoEntries_SkippedBelowOne.Correct
{
    sealed class Draft(Trace trace, [OwnsMemory] Batch rows) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _rows = rows;

        public void Dispose()
        {
            if (_rows.Count < 1)
                return;
            trace.Report(_rows);
        }
    }
}

namespace FewEntries_SkippedBelowTwo.Faulty
{
    sealed class Draft(Trace trace, [OwnsMemory] Batch rows) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _rows = rows;

        public void Dispose() // MT3004
        {
            if (_rows.Count < 2)
                return;
            trace.Report(_rows);
        }
    }
}

namespace RuntimeApply_OwnedCopyReportedAndDisposed.Correct
{
    sealed class ApplyTask(MemoryTrace trace, [OwnsMemory] CachedEntries entries) : IDisposable
    {
        [OwnsMemory]
        private readonly CachedEntries _entries = entries;
        public long Last => _entries.EndIndex - 1;

        public void Dispose()
        {
            trace.Report(_entries);
            Console.WriteLine("applied up to " + Last);
            _entries.Dispose();
        }
    }
}

namespace RuntimeApply_OwnedCopyReportedNotDisposed.Faulty
{
    sealed class ApplyTask(MemoryTrace trace, [OwnsMemory] CachedEntries entries) : IDisposable
    {
        [OwnsMemory]
        private readonly CachedEntries _entries = entries;
        public long Last => _entries.EndIndex - 1;

        public void Dispose() // MT3004
        {
            trace.Report(_entries);
            Console.WriteLine("applied up to " + Last);
        }
    }
}

namespace LinkedOwnersAreDisposedInALoop.Correct
{
    public sealed class BatchStack(MemoryTrace trace) : IDisposable
    {
        private sealed class Node(
            [OwnsMemory(MemoryPortion.None)] CachedEntries batch,
            [OwnsMemory(MemoryPortion.None)] Node? next
        )
        {
            [OwnsMemory(MemoryPortion.None)]
            public CachedEntries Batch { get; } = batch;

            [OwnsMemory(MemoryPortion.None)]
            public Node? Next { get; } = next;
        }

        [OwnsMemory(MemoryPortion.None)]
        private Node? _head;

        public void Push([OwnsMemory] CachedEntries batch)
        {
            trace.Report(batch);
            _head = new Node(batch, _head);
        }

        public long NewestIndex => _head?.Batch.FirstIndex ?? 0;

        public void Dispose()
        {
            for (var node = _head; node is not null; node = node.Next)
                node.Batch.Dispose();
            _head = null;
        }
    }
}

namespace FlagThatOnlyDisposeSets.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Window : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(64);
        private bool _disposed;

        public int Position { get; set; }

        public void Dispose()
        {
            if (_disposed)
                return;
            _disposed = true;
            ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace FlagThatAnotherMemberSets.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Window : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(64);
        private bool _disposed;

        public void Abort() => _disposed = true;

        public void Dispose() // MT3004
        {
            if (_disposed)
                return;
            _disposed = true;
            ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace ClearedFieldIsTheDisposedFlag.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Decoder(TextReader input) : IDisposable
    {
        private readonly byte[] _buffer = ArrayPool<byte>.Shared.Rent(16);
        private TextReader? _input = input;

        public void Dispose()
        {
            if (_input == null)
                return;
            _input = null;
            ArrayPool<byte>.Shared.Return(_buffer);
        }
    }
}

namespace DisposalOfAnOwnerNeverThrows.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Reader
    {
        public static void Read(Stream input)
        {
            try
            {
                using var scratch = new Scratch(input);
                input.ReadExactly(scratch.Bytes);
            }
            catch (IOException) { }
        }

        private sealed class Scratch(Stream input) : IDisposable
        {
            private byte[]? _bytes = ArrayPool<byte>.Shared.Rent(16);
            private bool _isDisposed = false;

            public Span<byte> Bytes => _isDisposed ? throw new ObjectDisposedException("") : _bytes;

            public void Dispose()
            {
                input.Flush();
                if (_bytes is not null)
                    ArrayPool<byte>.Shared.Return(_bytes);
                (_bytes, _isDisposed) = (null, true);
            }
        }
    }
}

namespace BaseClassCallsAHook.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public abstract class Resource : IDisposable
    {
        private bool _isDisposed;

        public void Dispose()
        {
            if (!_isDisposed)
                Free();
            _isDisposed = true;
        }

        internal abstract void Free();
    }

    public sealed class Reader : Resource
    {
        private readonly char[] _text = ArrayPool<char>.Shared.Rent(16);

        internal override void Free() => ArrayPool<char>.Shared.Return(_text);
    }
}

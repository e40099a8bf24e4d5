namespace Constructor_AnnotatedOwnerApplied.Correct
{
    sealed class Pending
    {
        private readonly Trace _trace = new();

        [OwnsMemory]
        private readonly Batch _batch;

        [TracksMemory]
        public Pending(Cache cache) => _batch = cache.Take();

        [ReportsMemory]
        public void Apply() => _trace.Report(_batch);

        public int Count => _batch.Count;
    }

    class C
    {
        public int M(Cache cache)
        {
            var pending = new Pending(cache);
            pending.Apply();
            return pending.Count;
        }
    }
}

namespace Constructor_AnnotatedOwnerDropped.Faulty
{
    sealed class Pending
    {
        private readonly Trace _trace = new();

        [OwnsMemory]
        private readonly Batch _batch;

        [TracksMemory]
        public Pending(Cache cache) => _batch = cache.Take();

        [ReportsMemory]
        public void Apply() => _trace.Report(_batch);

        public int Count => _batch.Count;
    }

    class C
    {
        public int M(Cache cache)
        {
            var pending = new Pending(cache); // MT1001
            return pending.Count;
        }
    }
}

namespace LockSwap.Correct
{
    class Holder : IDisposable
    {
        private readonly Lock _gate = new();

        [OwnsMemory]
        private Batch? _head;
        private readonly Trace _trace = new();

        public void Put(Cache cache)
        {
            var fresh = cache.Take();
            Batch? old;
            lock (_gate)
            {
                old = _head;
                _head = fresh;
            }
            if (old is not null)
                _trace.Report(old);
        }

        public void Dispose()
        {
            Batch? old;
            lock (_gate)
            {
                old = _head;
                _head = null;
            }
            if (old is not null)
                _trace.Report(old);
        }
    }
}

namespace LockSwap_Lost.Faulty
{
    class Holder : IDisposable
    {
        private readonly Lock _gate = new();

        [OwnsMemory]
        private Batch? _head;
        private readonly Trace _trace = new();

        public void Put(Cache cache)
        {
            var fresh = cache.Take();
            lock (_gate)
            {
                _head = fresh; // MT1001
            }
        }

        public void Dispose()
        {
            Batch? old;
            lock (_gate)
            {
                old = _head;
                _head = null;
            }
            if (old is not null)
                _trace.Report(old);
        }
    }
}

namespace Constructor_ChainedOneStores.Correct
{
    sealed class Pending : IDisposable
    {
        private readonly Trace _trace;

        [OwnsMemory]
        private readonly Batch _batch;

        public Pending(Cache cache)
            : this(cache.Take(), new Trace()) { }

        public Pending([OwnsMemory] Batch batch, Trace trace)
        {
            _batch = batch;
            _trace = trace;
        }

        public void Dispose() => _trace.Report(_batch);
    }
}

namespace Constructor_ChainedOneStoresAndThenAgain.Faulty
{
    sealed class Pending : IDisposable
    {
        private readonly Trace _trace;

        [OwnsMemory]
        private readonly Batch _batch;

        public Pending(Cache cache)
            : this(cache.Take(0, 1), new Trace())
        {
            _batch = cache.Take(1, 2); // MT1001
        }

        private Pending([OwnsMemory] Batch batch, Trace trace)
        {
            _batch = batch;
            _trace = trace;
        }

        public void Dispose() => _trace.Report(_batch);
    }
}

namespace Constructor_ThrowsBeforeTheStore.Correct
{
    sealed class Pending : IDisposable
    {
        private readonly Trace _trace = new();

        [OwnsMemory]
        private readonly Batch _batch;

        public Pending(Cache cache, int limit)
        {
            if (limit < 0)
                throw new ArgumentException("negative", nameof(limit));
            _batch = cache.Take();
        }

        public void Dispose() => _trace.Report(_batch);
    }
}

namespace Constructor_ThrowsAfterTheStore.Faulty
{
    sealed class Pending : IDisposable
    {
        private readonly Trace _trace = new();

        [OwnsMemory]
        private readonly Batch _batch;

        public Pending(Cache cache, int limit)
        {
            _batch = cache.Take(); // MT1002
            if (_batch.Count > limit)
                throw new ArgumentException("too many", nameof(limit));
        }

        public void Dispose() => _trace.Report(_batch);
    }
}

namespace FieldOwnsAll_ReportedAndReleased.Correct
{
    sealed class Held(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Lease? lease = cache.Rent();

        public void Dispose()
        {
            if (lease is null)
                return;
            trace.Report(lease);
            lease.Dispose();
            lease = null;
        }
    }
}

namespace FieldOwnsAll_ReportedNotReleased.Faulty
{
    sealed class Held(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Lease? lease = cache.Rent();

        public void Dispose()
        {
            if (lease is null)
                return;
            trace.Report(lease);
            lease = null; // MT2001
        }
    }
}

namespace OwnedFieldReplacedWithoutDispose.Correct
{
    class View(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Lease? _current;

        public void Refresh()
        {
            var next = cache.Rent();
            trace.Report(next);
            _current?.Dispose();
            _current = next;
        }

        public int Count => _current?.Count ?? 0;

        public void Dispose()
        {
            _current?.Dispose();
            _current = null;
        }
    }
}

namespace OwnedFieldReplacedWithoutDispose.Faulty
{
    class View(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Lease? _current;

        public void Refresh()
        {
            var next = cache.Rent();
            trace.Report(next);
            _current = next; // MT2001
        }

        public int Count => _current?.Count ?? 0;

        public void Dispose()
        {
            _current?.Dispose();
            _current = null;
        }
    }
}

namespace CloseOnDispose_PrivateFinish.Correct
{
    sealed class Journal(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _open = cache.Take();

        private void Finish()
        {
            Console.WriteLine("finishing " + _open.FirstIndex);
            trace.Report(_open);
        }

        public void Dispose() => Finish();
    }
}

namespace CloseOnDispose_PublicCloseRepeatable.Faulty
{
    sealed class Journal(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _open = cache.Take();

        public void Finish()
        {
            Console.WriteLine("finishing " + _open.FirstIndex);
            trace.Report(_open); // MT1004
        }

        public void Dispose() => Finish();
    }
}

namespace ConstructorStoresThenThrows.Correct
{
    public sealed class Holder : IDisposable
    {
        private readonly Trace _trace;

        [OwnsMemory]
        private Batch? _batch;

        public Holder(Cache cache, Trace trace, int max)
        {
            _trace = trace;
            if (max < 0)
                throw new ArgumentOutOfRangeException(nameof(max));
            _batch = cache.Take();
        }

        public void Dispose()
        {
            if (_batch is { } batch)
            {
                _batch = null;
                _trace.Report(batch);
            }
        }
    }
}

namespace ConstructorStoresThenThrows.Faulty
{
    public sealed class Holder : IDisposable
    {
        private readonly Trace _trace;

        [OwnsMemory]
        private Batch? _batch;

        public Holder(Cache cache, Trace trace, int max)
        {
            _trace = trace;
            _batch = cache.Take(); // MT1002
            if (max < 0)
                throw new ArgumentOutOfRangeException(nameof(max));
        }

        public void Dispose()
        {
            if (_batch is { } batch)
            {
                _batch = null;
                _trace.Report(batch);
            }
        }
    }
}

namespace Owner_PassedItsCopy_ReleasesOnce.Correct
{
    class Session([OwnsMemory(MemoryPortion.None)] Lease lease) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _lease = lease;
        private bool _closed;

        public void Dispose()
        {
            if (_closed)
                return;
            _closed = true;
            _lease.Dispose();
        }
    }

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            using var session = new Session(lease);
        }
    }
}

namespace Owner_PassedItsCopy_ReleasedHereToo.Faulty
{
    class Session([OwnsMemory(MemoryPortion.None)] Lease lease) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Lease _lease = lease;
        private bool _closed;

        public void Dispose()
        {
            if (_closed)
                return;
            _closed = true;
            _lease.Dispose();
        }
    }

    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.Rent(); // MT2003
            trace.Report(lease);
            using var session = new Session(lease);
        }
    }
}

namespace Rotate_PreviousReleasedFirst.Correct
{
    public sealed class Rotation(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Lease? _current;

        [OwnsMemory(MemoryPortion.None)]
        private Lease? _previous;

        public void Next()
        {
            _previous?.Dispose();
            _previous = _current;
            _current = cache.RentReported();
        }

        public void Dispose()
        {
            _previous?.Dispose();
            _current?.Dispose();
        }
    }
}

namespace Rotate_PreviousOverwritten.Faulty
{
    public sealed class Rotation(Cache cache) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private Lease? _current;

        [OwnsMemory(MemoryPortion.None)]
        private Lease? _previous;

        public void Next()
        {
            _previous = _current; // MT2001
            _current = cache.RentReported();
        }

        public void Dispose()
        {
            _previous?.Dispose();
            _current?.Dispose();
        }
    }
}

namespace FlushReportsAndClears.Correct
{
    sealed class Staging(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch? staged;

        public void Stage()
        {
            staged ??= cache.Take();
        }

        public void Flush()
        {
            if (staged is { } batch)
            {
                trace.Report(batch);
                staged = null;
            }
        }

        public void Dispose()
        {
            if (staged is { } batch)
                trace.Report(batch);
        }
    }
}

namespace FlushReportsAndKeeps.Faulty
{
    sealed class Staging(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch? staged;

        public void Stage()
        {
            staged ??= cache.Take();
        }

        public void Flush()
        {
            if (staged is { } batch)
            {
                trace.Report(batch); // MT1004
            }
        }

        public void Dispose()
        {
            if (staged is { } batch)
                trace.Report(batch);
        }
    }
}

namespace BytesKept_FieldReadAfterTrim.Correct
{
    sealed class Compactor(Trace trace, [OwnsMemory] Batch run) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _run = run;

        public void Dispose()
        {
            _run.Trim();
            var bytes = _run.TotalBytes;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace BytesKept_FieldAfterTrim.Faulty
{
    sealed class Compactor(Trace trace, [OwnsMemory] Batch run) : IDisposable
    {
        [OwnsMemory]
        private readonly Batch _run = run;

        public void Dispose()
        {
            var bytes = _run.TotalBytes;
            _run.Trim();
            trace.Add(bytes); // MT1005
        }
    }
}

namespace CountProperty_LoadsOnFirstUse.Correct
{
    class Tail(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Batch? _items;
        public int Count => (_items ??= cache.Take()).Count;

        public void Dispose()
        {
            if (_items != null)
                trace.Report(_items);
        }
    }
}

namespace CountProperty_LoadsOnEachUse.Faulty
{
    class Tail(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        Batch? _items;
        public int Count => (_items = cache.Take()).Count; // MT1001

        public void Dispose()
        {
            if (_items != null)
                trace.Report(_items);
        }
    }
}

namespace Owner_DropClears.Correct
{
    class B : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        Lease? _l;

        public void Set(Cache c)
        {
            _l?.Dispose();
            _l = c.RentReported();
        }

        public void Drop()
        {
            _l?.Dispose();
            _l = null;
        }

        public void Dispose()
        {
            _l?.Dispose();
            _l = null;
        }
    }
}

namespace Owner_DisposeLeavesFieldThenUse_Twice.Faulty
{
    class B : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        Lease? _l;

        public void Set(Cache c)
        {
            _l?.Dispose();
            _l = c.RentReported();
        }

        public void Drop()
        {
            _l?.Dispose(); // MT2003
        }

        public void Dispose()
        {
            _l?.Dispose();
            _l = null;
        }
    }
}

namespace ChainedToAPrimaryConstructor.Correct
{
    class Holder(Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch? _batch;

        public Holder(Trace trace, [OwnsMemory] Batch batch)
            : this(trace) => _batch = batch;

        public void Dispose()
        {
            if (_batch is { } held)
                trace.Report(held);
            _batch = null;
        }
    }
}

namespace ChainedToAPrimaryConstructorThatFillsTheField.Faulty
{
    class Holder(Trace trace, [OwnsMemory] Batch? batch) : IDisposable
    {
        [OwnsMemory]
        private Batch? _batch = batch;

        public Holder(Trace trace, Cache cache)
            : this(trace, cache.TakeOrNull()) => _batch = cache.Take(); // MT1001

        public void Dispose()
        {
            if (_batch is { } held)
                trace.Report(held);
            _batch = null;
        }
    }
}

namespace FieldIsClearedUnlessAnArgumentEqualsAnotherField.Faulty
{
    public sealed class Cursor(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _ahead;
        private long _position;

        public void ReadAhead()
        {
            _ahead?.Dispose();
            _ahead = null;
            var next = cache.CopyRange(_position, _position + 8);
            trace.Report(next);
            _ahead = next;
        }

        public void Seek(long index)
        {
            if (index == _position)
                return;
            _ahead = null; // MT2001
            _position = index;
        }

        public void Dispose() => _ahead?.Dispose();
    }
}

namespace FieldIsClearedUnlessAnArgumentEqualsAnotherField.Correct
{
    public sealed class Cursor(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private CachedEntries? _ahead;
        private long _position;

        public void ReadAhead()
        {
            _ahead?.Dispose();
            _ahead = null;
            var next = cache.CopyRange(_position, _position + 8);
            trace.Report(next);
            _ahead = next;
        }

        public void Seek(long index)
        {
            if (index == _position)
                return;
            _ahead?.Dispose();
            _ahead = null;
            _position = index;
        }

        public void Dispose() => _ahead?.Dispose();
    }
}

namespace HelperOverwritesWhatItStoredEarlier.Faulty
{
    interface IPages
    {
        [TracksMemory]
        byte[] Take();

        void Report([ReportsMemory] byte[] page);
    }

    sealed class Writer(IPages pages) : IDisposable
    {
        [OwnsMemory]
        byte[]? _page;
        int _used;

        public void Write(int count)
        {
            if (_page == null || _used + count > _page.Length)
                Roll();
            _used += count;
        }

        void Roll()
        {
            _page = pages.Take(); // MT1001
            _used = 0;
        }

        public void Dispose()
        {
            if (_page != null)
                pages.Report(_page);
            _page = null;
        }
    }
}

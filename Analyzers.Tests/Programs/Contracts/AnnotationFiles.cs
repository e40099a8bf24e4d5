namespace PooledArray_ReturnedAlsoWhenEmpty.Correct
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    class C
    {
        public void M(int size)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(size);
            if (buffer.Length == 0)
                Sink.Use("empty");
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}

namespace PooledArray_ReturnedWhenLong.Faulty
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    class C
    {
        public void M(int size)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(size); // MT2001
            if (buffer.Length > 100)
                ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}

namespace AnnotatedChanges_ListClearStillLoses.Correct
{
    // annotation: ChangesMemory ; M:System.Collections.Generic.List`1.Clear
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var list = new List<Batch> { cache.Take() };
            foreach (var batch in list)
                trace.Report(batch);
        }
    }
}

namespace AnnotatedChanges_ListClearStillLoses.Faulty
{
    // annotation: ChangesMemory ; M:System.Collections.Generic.List`1.Clear
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var list = new List<Batch> { cache.Take() }; // MT1001
            list.Clear();
            foreach (var batch in list)
                trace.Report(batch);
        }
    }
}

namespace AnnotatedShares_ParameterOfIndexer.Correct
{
    // annotation: SharesMemory ; P:AnnotatedShares_ParameterOfIndexer.Correct.Views.Item(Vocabulary.Batch) ; #0
    public class Views
    {
        public Batch this[Batch batch] => batch;
    }

    class C
    {
        public void M(Cache cache, Trace trace, Views views)
        {
            var batch = cache.Take();
            trace.Report(views[batch]);
        }
    }
}

namespace AnnotatedShares_ParameterOfIndexer.Faulty
{
    // annotation: SharesMemory ; P:AnnotatedShares_ParameterOfIndexer.Faulty.Views.Item(Vocabulary.Batch) ; #0
    public class Views
    {
        public Batch this[Batch batch] => batch;
    }

    class C
    {
        public void M(Cache cache, Trace trace, Views views)
        {
            var batch = cache.Take(); // MT1001
        }
    }
}

namespace AnnotatedReturn_OfProperty.Correct
{
    // annotation: TracksMemory ; P:AnnotatedReturn_OfProperty.Correct.Feed.Next ; #return
    public class Feed
    {
        public Batch Next => null;
    }

    class C
    {
        public void M(Feed feed, Trace trace)
        {
            var batch = feed.Next;
            trace.Report(batch);
        }
    }
}

namespace AnnotatedReturn_OfProperty.Faulty
{
    // annotation: TracksMemory ; P:AnnotatedReturn_OfProperty.Faulty.Feed.Next ; #return
    public class Feed
    {
        public Batch Next => null;
    }

    class C
    {
        public void M(Feed feed, Trace trace)
        {
            var batch = feed.Next; // MT1001
        }
    }
}

namespace AnnotatedPool_ArrayOfLeases.Correct
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    class C
    {
        public void M(Cache cache, ArrayPool<Lease> pool)
        {
            var slots = pool.Rent(9);
            slots[0] = cache.RentReported(); // MT5001
            slots[0].Dispose();
            pool.Return(slots);
        }
    }
}

namespace AnnotatedPool_ArrayOfLeases.Faulty
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    class C
    {
        public void M(Cache cache, ArrayPool<Lease> pool)
        {
            var slots = pool.Rent(9);
            slots[0] = cache.RentReported(); // MT5001
            pool.Return(slots);
        }
    }
}

namespace AnnotatedConstructor_OfString.Correct
{
    // annotation: TracksMemory ; M:System.String.#ctor(System.Char[])
    // annotation: MemoryBytes ; P:System.String.Length
    class C
    {
        public void M(Trace trace, char[] chars)
        {
            var key = new string(chars);
            trace.Add(key.Length);
            trace.Subtract(key.Length);
        }
    }
}

namespace AnnotatedConstructor_OfString.Faulty
{
    // annotation: TracksMemory ; M:System.String.#ctor(System.Char[])
    // annotation: MemoryBytes ; P:System.String.Length
    class C
    {
        public void M(Trace trace, char[] chars)
        {
            var key = new string(chars); // MT1001
        }
    }
}

namespace AnnotatedGetter_ParameterOfIndexer.Correct
{
    // annotation: ReportsMemory ; M:AnnotatedGetter_ParameterOfIndexer.Correct.Meter.get_Item(Vocabulary.Batch) ; #0
    public class Meter
    {
        public long this[Batch batch] => 0;
    }

    class C
    {
        public void M(Cache cache, Meter meter)
        {
            var batch = cache.Take();
            Sink.Use(meter[batch]);
        }
    }
}

namespace AnnotatedGetter_ParameterOfIndexer.Faulty
{
    // annotation: ReportsMemory ; M:AnnotatedGetter_ParameterOfIndexer.Faulty.Meter.get_Item(Vocabulary.Batch) ; #0
    public class Meter
    {
        public long this[Batch batch] => 0;
    }

    class C
    {
        public void M(Cache cache, Meter meter)
        {
            var batch = cache.Take(); // MT1001
        }
    }
}

namespace LineAppliesToImplementations.Faulty
{
    // annotation: OwnsMemory(None) ; LineAppliesToImplementations.Faulty.ISink.Take ; #lease
    public interface ISink
    {
        void Take(Lease lease);
    }

    public sealed class Disposing : ISink
    {
        public void Take(Lease lease) => lease.Dispose();
    }

    public sealed class Dropping : ISink
    {
        public void Take(Lease lease) { } // MT2001
    }
}

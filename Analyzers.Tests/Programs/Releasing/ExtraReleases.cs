namespace Alias_ReleasedThroughSecondName.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            var alias = lease;
            trace.Report(alias);
            lease.Dispose();
        }
    }
}

namespace Alias_ReleasedThroughBothNames.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            var alias = lease;
            trace.Report(lease);
            alias.Dispose();
            lease.Dispose(); // MT2003
        }
    }
}

namespace Twice_OneOfTwoLeasesEach.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Lease one = cache.Rent(),
                two = cache.Rent();
            trace.Report(one);
            trace.Report(two);
            two.Dispose();
            one.Dispose();
        }
    }
}

namespace Twice_WrongOneOfTwoLeases.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            Lease one = cache.Rent(), // MT2001
                two = cache.Rent();
            trace.Report(one);
            trace.Report(two);
            two.Dispose();
            two.Dispose(); // MT2003
        }
    }
}

namespace Swap_BothReleased.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var left = cache.Rent();
            var right = cache.Rent();
            trace.Report(left);
            trace.Report(right);
            left.Dispose();
            (left, right) = (right, left);
            left.Dispose();
        }
    }
}

namespace Swap_OneReleasedTwice.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var left = cache.Rent();
            var right = cache.Rent(); // MT2001
            trace.Report(left);
            trace.Report(right);
            left.Dispose();
            (left, right) = (right, left);
            right.Dispose(); // MT2003
        }
    }
}

namespace Struct_ReleasedThroughCopy.Correct
{
    struct Rented
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ReportsMemory]
        public void Report() { }

        [ReleasesMemory]
        public void Return() { }
    }

    class Pool
    {
        [TracksMemory]
        public Rented Rent() => default;
    }

    class C
    {
        public void M(Pool pool)
        {
            var rented = pool.Rent();
            rented.Report();
            var copy = rented;
            copy.Return();
        }
    }
}

namespace Struct_ReleasedThroughBothCopies.Faulty
{
    struct Rented
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ReportsMemory]
        public void Report() { }

        [ReleasesMemory]
        public void Return() { }
    }

    class Pool
    {
        [TracksMemory]
        public Rented Rent() => default;
    }

    class C
    {
        public void M(Pool pool)
        {
            var rented = pool.Rent();
            rented.Report();
            var copy = rented;
            copy.Return();
            rented.Return(); // MT2003
        }
    }
}

namespace Loop_ReleasesOuterLeaseOnce.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            do
            {
                Console.WriteLine(lease.Count);
            } while (Sink.Flag());
            lease.Dispose();
        }
    }
}

namespace Loop_ReleasesOuterLeaseEachIteration.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            do
            {
                lease.Dispose(); // MT2003
            } while (Sink.Flag());
        }
    }
}

namespace Pool_ReturnedByOneOfTwoBranches.Correct
{
    class Buffer
    {
        [ReportsMemory]
        public void Charge() { }
    }

    class Pool
    {
        [TracksMemory]
        public Buffer Rent() => new();

        public void Return([ReleasesMemory] Buffer buffer) { }
    }

    class C
    {
        public void M(Pool small, Pool large, bool big)
        {
            var buffer = large.Rent();
            buffer.Charge();
            if (big)
                large.Return(buffer);
            else
                small.Return(buffer);
        }
    }
}

namespace Pool_ReturnedTwice.Faulty
{
    class Buffer
    {
        [ReportsMemory]
        public void Charge() { }
    }

    class Pool
    {
        [TracksMemory]
        public Buffer Rent() => new();

        public void Return([ReleasesMemory] Buffer buffer) { }
    }

    class C
    {
        public void M(Pool pool)
        {
            var buffer = pool.Rent();
            buffer.Charge();
            pool.Return(buffer);
            if (Sink.Flag())
                pool.Return(buffer); // MT2003
        }
    }
}

namespace FlagRemembersIt.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool done)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var released = false;
            if (done)
            {
                lease.Dispose();
                released = true;
            }

            Console.WriteLine(released);
            if (!released)
                lease.Dispose();
        }
    }
}

namespace AgainAfterBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool done)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (done)
                lease.Dispose();
            lease.Dispose(); // MT2003
        }
    }
}

namespace Slice_DisposedForTheWhole.Correct
{
    public class Block : IDisposable
    {
        [MemoryBytes]
        public int Length => 0;

        [SharesMemory]
        public Block Slice(int start) => this;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public class Heap
    {
        [TracksMemory(MemoryPortion.None)]
        public Block Alloc(int n) => new();
    }

    public class C(Heap heap)
    {
        public int M(int header)
        {
            using var body = heap.Alloc(512).Slice(header);
            return body.Length;
        }
    }
}

namespace Slice_DisposedAndWholeDisposed.Faulty
{
    public class Block : IDisposable
    {
        [MemoryBytes]
        public int Length => 0;

        [SharesMemory]
        public Block Slice(int start) => this;

        [ReleasesMemory]
        public void Dispose() { }
    }

    public class Heap
    {
        [TracksMemory(MemoryPortion.None)]
        public Block Alloc(int n) => new();
    }

    public class C(Heap heap)
    {
        public int M(int header)
        {
            using var block = heap.Alloc(512); // MT2003
            using var body = block.Slice(header);
            return body.Length;
        }
    }
}

namespace NeverReportedButDisposed.Correct
{
    class Probe(Cache cache, Trace trace)
    {
        public bool Any()
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var any = !lease.IsEmpty;
            lease.Dispose();
            return any;
        }
    }
}

namespace NeverReportedButDisposed.Faulty
{
    class Probe(Cache cache, Trace trace)
    {
        public bool Any()
        {
            var lease = cache.Rent(); // MT1001
            var any = !lease.IsEmpty;
            lease.Dispose(); // MT2004
            return any;
        }
    }
}

namespace Using_AliasReported.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.Rent();
            IDisposable disposable = lease;
            trace.Report((Lease)disposable);
        }
    }
}

namespace Using_AliasDisposedInside.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            using var lease = cache.Rent(); // MT2003
            trace.Report(lease);
            IDisposable disposable = lease;
            disposable.Dispose();
        }
    }
}

namespace NestedType_PrivateHelperReleasesOnce.Correct
{
    class Pin : IDisposable
    {
        [MemoryBytes]
        public long Bytes { get; init; }

        [ReleasesMemory]
        public void Dispose() { }
    }

    class Shelf
    {
        [TracksMemory]
        public Pin Hold(long at) => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Pin pin) { }
    }

    class C
    {
        private static class Ending
        {
            public static void Finish(Pin pin)
            {
                Sink.Use(pin.Bytes);
                pin.Dispose();
            }
        }

        public void M(Shelf shelf, Meter meter)
        {
            var pin = shelf.Hold(2);
            meter.Charge(pin);
            Ending.Finish(pin);
            Sink.Use("done");
        }
    }
}

namespace NestedType_PrivateHelperReleasesBeforeDispose.Faulty
{
    class Pin : IDisposable
    {
        [MemoryBytes]
        public long Bytes { get; init; }

        [ReleasesMemory]
        public void Dispose() { }
    }

    class Shelf
    {
        [TracksMemory]
        public Pin Hold(long at) => new();
    }

    class Meter
    {
        public void Charge([ReportsMemory] Pin pin) { }
    }

    class C
    {
        private static class Ending
        {
            public static void Finish(Pin pin)
            {
                Sink.Use(pin.Bytes);
                pin.Dispose();
            }
        }

        public void M(Shelf shelf, Meter meter)
        {
            var pin = shelf.Hold(2);
            meter.Charge(pin);
            Ending.Finish(pin);
            pin.Dispose(); // MT2003
        }
    }
}

namespace ForEachDispose.Correct
{
    class C
    {
        public void M(Cache[] caches, Trace trace)
        {
            var leases = caches.Select(c => c.Rent()).ToList();
            leases.ForEach(l => trace.Report(l));
            leases.ForEach(l => l.Dispose());
        }
    }
}

namespace ForEachDisposeOnly.Faulty
{
    class C
    {
        public void M(Cache[] caches, Trace trace)
        {
            var leases = caches.Select(c => c.Rent()).ToList(); // MT1001
            Console.WriteLine(leases.Count);
            leases.ForEach(l => l.Dispose()); // MT2004
        }
    }
}

namespace AfterLastUse.Correct
{
    class Sender(Cache cache, Trace trace, Sink sink)
    {
        public void Send(int parts)
        {
            var lease = cache.Rent();
            try
            {
                trace.Report(lease);
                for (var part = 0; part < parts; part++)
                    sink.Look(lease);
            }
            finally
            {
                lease.Dispose();
            }
        }
    }
}

namespace InsideTheLoop.Faulty
{
    class Sender(Cache cache, Trace trace, Sink sink)
    {
        public void Send(int parts)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            for (var part = 0; part < parts; part++)
            {
                sink.Look(lease);
                lease.Dispose(); // MT2003
            }
        }
    }
}

namespace PoolContract_ReturnedCharged.Correct
{
    sealed class Buf
    {
        [MemoryBytes]
        public long Capacity => 0;
        public byte First => 0;
    }

    interface IBufPool
    {
        [TracksMemory]
        Buf Rent();
        void Charge([ReportsMemory] Buf b);
        void Return([ReleasesMemory] Buf b);
    }

    class Sniffer(IBufPool pool)
    {
        public bool IsTls()
        {
            var buf = pool.Rent();
            pool.Charge(buf);
            var tls = buf.First == 0x16;
            pool.Return(buf);
            return tls;
        }
    }
}

namespace PoolContract_ReturnedUncharged.Faulty
{
    sealed class Buf
    {
        [MemoryBytes]
        public long Capacity => 0;
        public byte First => 0;
    }

    interface IBufPool
    {
        [TracksMemory]
        Buf Rent();
        void Charge([ReportsMemory] Buf b);
        void Return([ReleasesMemory] Buf b);
    }

    class Sniffer(IBufPool pool)
    {
        public bool IsTls()
        {
            var buf = pool.Rent(); // MT1001
            var tls = buf.First == 0x16;
            pool.Return(buf); // MT2004
            return tls;
        }
    }
}

namespace ChunkAliasReturned_ReturnedOnce.Correct
{
    public sealed class Copier
    {
        public void Copy(ChunkPool pool, Meter meter, Stream target)
        {
            var chunk = pool.Rent(4096);
            meter.Record(chunk);
            var current = chunk;
            pool.Return(current);
            chunk = null;
        }
    }

    public sealed class Chunk
    {
        [MemoryBytes]
        public int Size { get; init; }
        public byte[] Data { get; init; } = new byte[0];
    }

    public sealed class ChunkPool
    {
        [TracksMemory]
        public Chunk Rent(int size) => new Chunk { Size = size };

        public void Return([ReleasesMemory] Chunk chunk) { }
    }

    public sealed class Meter
    {
        public void Record([ReportsMemory] Chunk chunk) { }
    }
}

namespace ChunkAliasReturned_ReturnedTwice.Faulty
{
    public sealed class Copier
    {
        public void Copy(ChunkPool pool, Meter meter, Stream target)
        {
            var chunk = pool.Rent(4096);
            meter.Record(chunk);
            var current = chunk;
            pool.Return(current);
            pool.Return(chunk); // MT2003
        }
    }

    public sealed class Chunk
    {
        [MemoryBytes]
        public int Size { get; init; }
        public byte[] Data { get; init; } = new byte[0];
    }

    public sealed class ChunkPool
    {
        [TracksMemory]
        public Chunk Rent(int size) => new Chunk { Size = size };

        public void Return([ReleasesMemory] Chunk chunk) { }
    }

    public sealed class Meter
    {
        public void Record([ReportsMemory] Chunk chunk) { }
    }
}

namespace OwnedFieldReturnedTwiceOutsideDispose.Faulty
{
    // annotation: TracksMemory(None) ; M:OwnedFieldReturnedTwiceOutsideDispose.Faulty.Block.Take
    // annotation: ReleasesMemory ; M:OwnedFieldReturnedTwiceOutsideDispose.Faulty.Block.GiveBack
    // annotation: OwnsMemory(None) ; F:OwnedFieldReturnedTwiceOutsideDispose.Faulty.Request.Spare
    public sealed class Block
    {
        public static Block Take() => new();

        public void GiveBack() { }
    }

    public sealed class Request : IDisposable
    {
        internal Block? Spare;
        int users = 1;

        public void Dispose()
        {
            Spare?.GiveBack();
            Spare = null;
        }

        internal int Leave()
        {
            int left = Interlocked.Decrement(ref users);
            if (left == 0)
            {
                Spare?.GiveBack();
                Spare?.GiveBack(); // MT2003
                Spare = null;
            }
            return left;
        }
    }
}

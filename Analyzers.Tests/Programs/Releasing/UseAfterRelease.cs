namespace LeaseAsync_UsedBeforeRelease.Correct
{
    class C
    {
        public async Task<int> M(Cache cache, Trace trace, Sink sink)
        {
            var lease = await cache.RentAsync().ConfigureAwait(false);
            trace.Report(lease);
            await Task.Yield();
            sink.Look(lease);
            lease.Dispose();
            return 0;
        }
    }
}

namespace LeaseAsync_UsedAfterRelease.Faulty
{
    class C
    {
        public async Task<int> M(Cache cache, Trace trace, Sink sink)
        {
            var lease = await cache.RentAsync().ConfigureAwait(false);
            trace.Report(lease);
            lease.Dispose();
            await Task.Yield();
            sink.Look(lease); // MT2005
            return 0;
        }
    }
}

namespace AfterRelease_OnlyOnTheBranchThatDidNot.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool early)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (early)
                lease.Dispose();
            if (!early)
            {
                Sink.Use(lease.Count);
                lease.Dispose();
            }
        }
    }
}

namespace AfterRelease_OnlyOnTheBranchThatReleased.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool early)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            if (early)
                lease.Dispose();
            Sink.Use(lease.Count); // MT2005
            if (!early)
                lease.Dispose();
        }
    }
}

namespace Alias_UsedBeforeReleaseThroughOtherName.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            var alias = lease;
            trace.Report(lease);
            var count = alias.Count;
            lease.Dispose();
            return count;
        }
    }
}

namespace Alias_UsedAfterReleaseThroughOtherName.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            var alias = lease;
            trace.Report(lease);
            lease.Dispose();
            return alias.Count; // MT2005
        }
    }
}

namespace AfterRelease_NameUsedForTheNextLease.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
            lease = cache.Rent();
            trace.Report(lease);
            sink.Look(lease);
            lease.Dispose();
        }
    }
}

namespace AfterRelease_PassedOn.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, Sink sink)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
            sink.Look(lease); // MT2005
        }
    }
}

namespace UnawaitedUse_InsideUsing.Correct
{
    class Escaping(Cache cache, Trace trace)
    {
        public int Run()
        {
            Func<int> count;
            using (var lease = cache.Rent())
            {
                trace.Report(lease);
                count = () => lease.Count;
                return count();
            }
        }
    }
}

namespace UnawaitedUse_AfterUsing.Faulty
{
    class Escaping(Cache cache, Trace trace)
    {
        public int Run()
        {
            Func<int> count;
            using (var lease = cache.Rent())
            {
                trace.Report(lease);
                count = () => lease.Count; // MT2005
            }
            return count();
        }
    }
}

namespace UsedInCatchAfterRelease.Correct
{
    public sealed class Late(Cache cache, Trace trace)
    {
        public void Run(Action work)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var count = lease.Count;
            lease.Dispose();
            try
            {
                work();
            }
            catch (Exception)
            {
                Console.Error.WriteLine(count);
            }
        }
    }
}

namespace UsedInCatchAfterRelease.Faulty
{
    public sealed class Late(Cache cache, Trace trace)
    {
        public void Run(Action work)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var count = lease.Count;
            lease.Dispose();
            try
            {
                work();
            }
            catch (Exception)
            {
                Console.Error.WriteLine(lease.Count); // MT2005
            }
        }
    }
}

namespace Using_OfAnExistingLocal.Correct
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            using (lease)
            {
                return lease.Count;
            }
        }
    }
}

namespace Using_UsedAfterTheBlock.Faulty
{
    class C
    {
        public int M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            using (lease)
            {
                Sink.Use(lease.Count);
            }
            return lease.Count; // MT2005
        }
    }
}

namespace Using_AwaitsSend.Correct
{
    public class C(Cache cache)
    {
        public async Task M(Stream s)
        {
            using var lease = cache.RentReported();
            await SendAsync(s, lease);
        }

        private static async Task SendAsync(Stream s, Lease lease)
        {
            await s.FlushAsync();
            Sink.Use(lease.Count);
        }
    }
}

namespace Using_ReturnsUnawaitedSend.Faulty
{
    public class C(Cache cache)
    {
        public Task M(Stream s)
        {
            using var lease = cache.RentReported();
            return SendAsync(s, lease); // MT2005
        }

        private static async Task SendAsync(Stream s, Lease lease)
        {
            await s.FlushAsync();
            Sink.Use(lease.Count);
        }
    }
}

namespace BlockReleased_AfterUse.Correct
{
    class Reader(IBlockPool pool, IBlockTrace trace)
    {
        public int Checksum(long offset)
        {
            byte[] block = pool.RentCopy(offset, 4096);
            trace.Report(block);
            int sum = 0;
            foreach (byte b in block)
                sum = sum * 31 + b;
            pool.GiveBack(block);
            return sum;
        }
    }

    public interface IBlockPool
    {
        [TracksMemory]
        byte[] RentCopy(long offset, int length);
        void GiveBack([ReleasesMemory] byte[] block);
    }

    public interface IBlockTrace
    {
        void Report([ReportsMemory] byte[] block);
    }
}

namespace BlockReleased_BeforeUse.Faulty
{
    class Reader(IBlockPool pool, IBlockTrace trace)
    {
        public int Checksum(long offset)
        {
            byte[] block = pool.RentCopy(offset, 4096);
            trace.Report(block);
            int sum = 0;
            pool.GiveBack(block);
            foreach (byte b in block) // MT2005
                sum = sum * 31 + b;
            return sum;
        }
    }

    public interface IBlockPool
    {
        [TracksMemory]
        byte[] RentCopy(long offset, int length);
        void GiveBack([ReleasesMemory] byte[] block);
    }

    public interface IBlockTrace
    {
        void Report([ReportsMemory] byte[] block);
    }
}

namespace Finally_LogsBeforeRelease.Correct
{
    public class Slab
    {
        [MemoryBytes]
        public int Length => 0;
        public Memory<byte> Memory => default;

        [ReportsMemory]
        public void Charge() { }

        [ReleasesMemory]
        public void Free() { }
    }

    public class Arena
    {
        [TracksMemory]
        public Slab Cut(int size) => new();
    }

    public class C(Arena arena, Action<Slab> fill)
    {
        public void M()
        {
            var slab = arena.Cut(64);
            slab.Charge();
            try
            {
                fill(slab);
            }
            finally
            {
                Console.WriteLine(slab.Length);
                slab.Free();
            }
        }
    }
}

namespace Finally_LogsAfterRelease.Faulty
{
    public class Slab
    {
        [MemoryBytes]
        public int Length => 0;
        public Memory<byte> Memory => default;

        [ReportsMemory]
        public void Charge() { }

        [ReleasesMemory]
        public void Free() { }
    }

    public class Arena
    {
        [TracksMemory]
        public Slab Cut(int size) => new();
    }

    public class C(Arena arena, Action<Slab> fill)
    {
        public void M()
        {
            var slab = arena.Cut(64);
            slab.Charge();
            try
            {
                fill(slab);
            }
            finally
            {
                slab.Free();
                Console.WriteLine(slab.Length); // MT2005
            }
        }
    }
}

namespace WorkItem_OwnsAndReleases.Correct
{
    public class C(Cache cache)
    {
        public void M()
        {
            var lease = cache.RentReported();
            ThreadPool.QueueUserWorkItem(_ =>
            {
                using (lease)
                    Console.WriteLine(lease.Count);
            });
        }
    }
}

namespace WorkItem_RunsAfterUsing.Faulty
{
    public class C(Cache cache)
    {
        public void M()
        {
            using var lease = cache.RentReported();
            ThreadPool.QueueUserWorkItem(_ => // MT5001
            {
                Console.WriteLine(lease.Count);
            });
        }
    }
}

namespace CountReadAfterDispose.Correct
{
    class Frag : IDisposable
    {
        public int Rows => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    class FragCache
    {
        [TracksMemory]
        public Frag Copy() => new();
    }

    class Journal
    {
        public static void Note([ReportsMemory] Frag f) { }
    }

    class Stat(FragCache cache)
    {
        public string Describe()
        {
            var frag = cache.Copy();
            Journal.Note(frag);
            var text = $"{frag.Rows} rows";
            frag.Dispose();
            return text;
        }
    }
}

namespace CountReadAfterDispose.Faulty
{
    class Frag : IDisposable
    {
        public int Rows => 0;

        [ReleasesMemory]
        public void Dispose() { }
    }

    class FragCache
    {
        [TracksMemory]
        public Frag Copy() => new();
    }

    class Journal
    {
        public static void Note([ReportsMemory] Frag f) { }
    }

    class Stat(FragCache cache)
    {
        public string Describe()
        {
            var frag = cache.Copy();
            Journal.Note(frag);
            frag.Dispose();
            return $"{frag.Rows} rows"; // MT2005
        }
    }
}

namespace Returned_NotUsing.Correct
{
    public class Factory
    {
        private readonly Cache _cache = new();
        private readonly Trace _trace = new();

        [TracksMemory(MemoryPortion.None)]
        public Lease Create()
        {
            var lease = _cache.Rent();
            _trace.Report(lease);
            return lease;
        }
    }
}

namespace Returned_FromUsing.Faulty
{
    public class Factory
    {
        private readonly Cache _cache = new();
        private readonly Trace _trace = new();

        [TracksMemory(MemoryPortion.None)]
        public Lease Create()
        {
            using var lease = _cache.Rent(); // MT2003
            _trace.Report(lease);
            return lease;
        }
    }
}

namespace AfterRelease_BytesReadBefore.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            var bytes = lease.TotalBytes;
            lease.Dispose();
            Sink.Use(bytes);
        }
    }
}

namespace AfterRelease_BytesRead.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var lease = cache.Rent();
            trace.Report(lease);
            lease.Dispose();
            Sink.Use(lease.TotalBytes); // MT2005
        }
    }
}

namespace Swap_TupleThenDisposeOld.Correct
{
    class C
    {
        void M(Cache cache)
        {
            var cur = cache.RentReported();
            var next = cache.RentReported();
            (cur, next) = (next, cur);
            next.Dispose();
            Sink.Use(cur.Count);
            cur.Dispose();
        }
    }
}

namespace Swap_TupleThenReadOld.Faulty
{
    class C
    {
        void M(Cache cache)
        {
            var cur = cache.RentReported();
            var next = cache.RentReported();
            (cur, next) = (next, cur);
            next.Dispose();
            Sink.Use(next.Count); // MT2005
            cur.Dispose();
        }
    }
}

namespace ArrayOfReleasedCopies_ReturnedToItsPool.Correct
{
    class C
    {
        public void M(Cache cache, System.Buffers.ArrayPool<Lease> pool)
        {
            var slots = pool.Rent(9);
            slots[0] = cache.RentReported();
            slots[0].Dispose();
            pool.Return(slots);
        }
    }
}

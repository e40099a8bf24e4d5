namespace Stale_SizeReadAgainAfterTrim.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            if (bytes > 4096)
            {
                batch.Trim();
                bytes = batch.TotalBytes;
            }
            trace.Add(bytes); // MT1009
        }
    }
}

namespace Stale_TrimOnOneBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            if (bytes > 4096)
            {
                batch.Trim();
            }
            trace.Add(bytes); // MT1005
        }
    }
}

namespace Stale_TrimmedThenAccumulated.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            batch.Trim();
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            trace.Add(bytes);
        }
    }
}

namespace Stale_AccumulatedThenTrimmed.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            long bytes = 0;
            foreach (var record in batch)
                bytes += record.Size;
            batch.Trim();
            trace.Add(bytes); // MT1005
        }
    }
}

namespace OwnChangingMember_SizeReadLast.Correct
{
    class Buffer2
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ChangesMemory]
        public void Append(string text) { }
    }

    interface IBuffers
    {
        [TracksMemory]
        Buffer2 Clone(int id);
    }

    class Composer(IBuffers buffers, Trace trace)
    {
        public void Compose(int id, string[] lines)
        {
            var buffer = buffers.Clone(id);
            foreach (var line in lines)
                buffer.Append(line);
            long size = buffer.Bytes;
            trace.Add(size);
            trace.Subtract(size);
        }
    }
}

namespace OwnChangingMember_SizeStale.Faulty
{
    class Buffer2
    {
        [MemoryBytes]
        public long Bytes => 0;

        [ChangesMemory]
        public void Append(string text) { }
    }

    interface IBuffers
    {
        [TracksMemory]
        Buffer2 Clone(int id);
    }

    class Composer(IBuffers buffers, Trace trace)
    {
        public void Compose(int id, string[] lines)
        {
            var buffer = buffers.Clone(id);
            long size = buffer.Bytes;
            foreach (var line in lines)
                buffer.Append(line);
            trace.Add(size); // MT1005
            trace.Subtract(size);
        }
    }
}

namespace ExtendedByRead_SizeReadAfter.Correct
{
    sealed class Roll
    {
        [MemoryBytes]
        public long Bytes { get; private set; }

        [ChangesMemory]
        public void Extend(byte[] more) => Bytes += more.Length;
    }

    class C(Func<byte[]> read, Trace trace)
    {
        [TracksMemory]
        public static Roll Copy() => new();

        public void M()
        {
            var roll = Copy();
            roll.Extend(read());
            long size = roll.Bytes;
            trace.Add(size);
            trace.Subtract(size);
        }
    }
}

namespace ExtendedByRead_SizeReadBefore.Faulty
{
    sealed class Roll
    {
        [MemoryBytes]
        public long Bytes { get; private set; }

        [ChangesMemory]
        public void Extend(byte[] more) => Bytes += more.Length;
    }

    class C(Func<byte[]> read, Trace trace)
    {
        [TracksMemory]
        public static Roll Copy() => new();

        public void M()
        {
            var roll = Copy();
            long size = roll.Bytes;
            roll.Extend(read());
            trace.Add(size); // MT1005
        }
    }
}

namespace SizeReadBeforeCompression.Correct
{
    class Blob
    {
        [MemoryBytes]
        public long Size => 0;

        [ChangesMemory]
        public void Compress() { }

        public void WriteTo(Stream s) { }
    }

    interface IBlobCache
    {
        [TracksMemory]
        Blob Copy(string key);
    }

    interface IMeter
    {
        void Record([ReportsMemory] long bytes);
    }

    class Uploader(IBlobCache cache, IMeter meter)
    {
        public void Upload(string key, Stream to)
        {
            var blob = cache.Copy(key);
            blob.Compress();
            var size = blob.Size;
            meter.Record(size);
            blob.WriteTo(to);
        }
    }
}

namespace SizeReadBeforeCompression.Faulty
{
    class Blob
    {
        [MemoryBytes]
        public long Size => 0;

        [ChangesMemory]
        public void Compress() { }

        public void WriteTo(Stream s) { }
    }

    interface IBlobCache
    {
        [TracksMemory]
        Blob Copy(string key);
    }

    interface IMeter
    {
        void Record([ReportsMemory] long bytes);
    }

    class Uploader(IBlobCache cache, IMeter meter)
    {
        public void Upload(string key, Stream to)
        {
            var blob = cache.Copy(key);
            var size = blob.Size;
            blob.Compress();
            meter.Record(size); // MT1005
            blob.WriteTo(to);
        }
    }
}

namespace ArenaTrimStaleSize.Correct
{
    public sealed class Arena
    {
        [MemoryBytes]
        public long Allocated { get; private set; }

        [ChangesMemory]
        public void ShrinkToFit() => Allocated /= 2;

        public void Seal() { }
    }

    public sealed class ArenaPool
    {
        [TracksMemory]
        public Arena CopyOut() => new();

        public void Commit([ReportsMemory] long bytes) { }
    }

    public sealed class ImmutableMemtable
    {
        public Arena Arena { get; }

        public ImmutableMemtable(ArenaPool pool)
        {
            var arena = pool.CopyOut();
            var size = arena.Allocated;
            arena.Seal();
            pool.Commit(size);
            Arena = arena;
        }
    }
}

namespace ArenaTrimStaleSize.Faulty
{
    public sealed class Arena
    {
        [MemoryBytes]
        public long Allocated { get; private set; }

        [ChangesMemory]
        public void ShrinkToFit() => Allocated /= 2;

        public void Seal() { }
    }

    public sealed class ArenaPool
    {
        [TracksMemory]
        public Arena CopyOut() => new();

        public void Commit([ReportsMemory] long bytes) { }
    }

    public sealed class ImmutableMemtable
    {
        public Arena Arena { get; }

        public ImmutableMemtable(ArenaPool pool)
        {
            var arena = pool.CopyOut();
            var size = arena.Allocated;
            arena.ShrinkToFit();
            pool.Commit(size); // MT1005
            Arena = arena;
        }
    }
}

namespace Stale_SizeReadAfterTrim.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            batch.Trim();
            var bytes = batch.TotalBytes;
            trace.Add(bytes); // MT1009
        }
    }
}

namespace Stale_SizeReadBeforeTrim.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            batch.Trim();
            trace.Add(bytes); // MT1005
        }
    }
}

namespace FreshSize_DomainBufferGrows.Correct
{
    public sealed class ReplayBuffer
    {
        [MemoryBytes]
        public long Capacity => 0;

        [ChangesMemory]
        public void EnsureCapacity(long bytes) { }
    }

    public sealed class ReplayPool
    {
        [TracksMemory]
        public ReplayBuffer Get() => null!;
    }

    public static class Replay
    {
        public static void Run(ReplayPool pool, MemoryTrace trace, Stream log)
        {
            var buffer = pool.Get();
            var before = buffer.Capacity;
            if (log.Length > before)
                buffer.EnsureCapacity(log.Length);
            trace.Add(buffer.Capacity);
            trace.Subtract(buffer.Capacity);
        }
    }
}

namespace StaleSize_DomainBufferGrows.Faulty
{
    public sealed class ReplayBuffer
    {
        [MemoryBytes]
        public long Capacity => 0;

        [ChangesMemory]
        public void EnsureCapacity(long bytes) { }
    }

    public sealed class ReplayPool
    {
        [TracksMemory]
        public ReplayBuffer Get() => null!;
    }

    public static class Replay
    {
        public static void Run(ReplayPool pool, MemoryTrace trace, Stream log)
        {
            var buffer = pool.Get();
            var before = buffer.Capacity;
            if (log.Length > before)
                buffer.EnsureCapacity(log.Length);
            trace.Add(before); // MT1005
            trace.Subtract(before);
        }
    }
}

namespace Stale_ReadAfterTrim.Correct
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Copy()
        {
            var batch = cache.Take();
            var before = batch.TotalBytes;
            batch.Trim();
            trace.Add(batch.TotalBytes); // MT1009
            Console.WriteLine($"trimmed {before - batch.TotalBytes} bytes");
        }
    }
}

namespace Stale_ReadBeforeTrim.Faulty
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Copy()
        {
            var batch = cache.Take();
            var before = batch.TotalBytes;
            batch.Trim();
            trace.Add(before); // MT1005
            Console.WriteLine($"trimmed {before - batch.TotalBytes} bytes");
        }
    }
}

namespace LazySelectAfterTrim.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var all = cache.TakeMany();
            var sizes = all.Select(b => b.TotalBytes);
            foreach (var b in all)
                b.Trim();
            trace.Add(sizes.Sum()); // MT1009
        }
    }
}

namespace StaleInListOfSizes.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var all = cache.TakeMany();
            var sizes = all.Select(b => b.TotalBytes).ToList();
            foreach (var b in all)
                b.Trim();
            trace.Add(sizes.Sum()); // MT1005
        }
    }
}

namespace TrimOnlyWhenLarge.Correct
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Run(int limit)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            if (batch.Count > limit)
            {
                batch.Trim();
                bytes = batch.TotalBytes;
            }
            trace.Add(bytes); // MT1009
            Sink.Use(batch);
        }
    }
}

namespace TrimOnlyWhenLarge.Faulty
{
    class Trimmer(Cache cache, Trace trace)
    {
        public void Run(int limit)
        {
            var batch = cache.Take();
            var bytes = batch.TotalBytes;
            if (batch.Count > limit)
            {
                batch.Trim();
            }
            trace.Add(bytes); // MT1005
            Sink.Use(batch);
        }
    }
}

namespace FreshAfterTrimInHelper.Correct
{
    class C
    {
        private static void Compact(Batch b)
        {
            if (b.Count > 3)
                b.Trim();
        }

        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            Compact(b);
            var n = b.TotalBytes;
            trace.Add(n); // MT1009
        }
    }
}

namespace StaleAfterTrimInHelper.Faulty
{
    class C
    {
        private static void Compact(Batch b)
        {
            if (b.Count > 3)
                b.Trim();
        }

        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            var n = b.TotalBytes;
            Compact(b);
            trace.Add(n); // MT1005
        }
    }
}

namespace TrimOnOneBranchReread.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace, bool compact)
        {
            var batch = cache.Take();
            var size = batch.TotalBytes;
            if (compact)
            {
                batch.Trim();
                size = batch.TotalBytes;
            }
            trace.Add(size); // MT1009
        }
    }
}

namespace TrimOnOneBranch.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace, bool compact)
        {
            var batch = cache.Take();
            var size = batch.TotalBytes;
            if (compact)
                batch.Trim();
            trace.Add(size); // MT1005
        }
    }
}

namespace StaleAfterAppend.Correct
{
    class Buffer2
    {
        [MemoryBytes]
        public long Capacity => 0;

        [ChangesMemory]
        public void Append(ReadOnlySpan<byte> more) { }

        public void Flush() { }
    }

    class Pool2
    {
        [TracksMemory]
        public Buffer2 CopyOf(int id) => new();
    }

    class Wallet
    {
        public void Pay([ReportsMemory] long bytes) { }
    }

    class Joiner(Pool2 pool, Wallet wallet)
    {
        public void Join(int id, IEnumerable<byte[]> more)
        {
            var buffer = pool.CopyOf(id);
            var capacity = buffer.Capacity;
            foreach (var m in more)
                Console.WriteLine(m.Length);
            wallet.Pay(capacity);
            buffer.Flush();
        }
    }
}

namespace StaleAfterAppend.Faulty
{
    class Buffer2
    {
        [MemoryBytes]
        public long Capacity => 0;

        [ChangesMemory]
        public void Append(ReadOnlySpan<byte> more) { }

        public void Flush() { }
    }

    class Pool2
    {
        [TracksMemory]
        public Buffer2 CopyOf(int id) => new();
    }

    class Wallet
    {
        public void Pay([ReportsMemory] long bytes) { }
    }

    class Joiner(Pool2 pool, Wallet wallet)
    {
        public void Join(int id, IEnumerable<byte[]> more)
        {
            var buffer = pool.CopyOf(id);
            var capacity = buffer.Capacity;
            foreach (var m in more)
                buffer.Append(m);
            wallet.Pay(capacity); // MT1005
            buffer.Flush();
        }
    }
}

namespace StaleOnlyLogged.Correct
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            var before = b.TotalBytes;
            b.Trim();
            Console.WriteLine(before - b.TotalBytes);
            trace.Add(b.TotalBytes); // MT1009
        }
    }
}

namespace SavedAddedForKept.Faulty
{
    class C
    {
        public void M(Cache cache, Trace trace)
        {
            var b = cache.Take();
            var before = b.TotalBytes;
            b.Trim();
            trace.Add(before - b.TotalBytes); // MT1005
        }
    }
}

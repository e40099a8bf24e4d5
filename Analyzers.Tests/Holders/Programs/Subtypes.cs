namespace BufferIsKeptAfterDowncast.Faulty
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Shelf(ICache cache)
    {
        private readonly List<byte[]> _kept = []; // uncounted

        public void Add(int id)
        {
            _kept.Add((cache.Get(id) as Blob)?.Data ?? []);
        }
    }
}

namespace ConstrainedEntryIsReserved.Correct
{
    public abstract class Asset
    {
        public abstract long Weight();
    }

    public sealed class Sound(short[] samples) : Asset
    {
        public short[] Samples => samples;

        public override long Weight() => 2L * samples.Length;
    }

    public interface ICache<T>
        where T : Asset
    {
        [LendsMemory]
        T Get(int id);
    }

    public sealed class Shelf<T>(ICache<T> cache, MemoryTrace trace)
        where T : Asset
    {
        private readonly Queue<(T Item, MemoryReservation Held)> _kept = new();

        public void Add(int id)
        {
            T item = cache.Get(id);
            if (trace.TryReserve(item.Weight(), out var held))
                _kept.Enqueue((item, held));
        }

        public void Drop() => _kept.Dequeue().Held.Dispose();
    }
}

namespace GenericArrayIsCountedAsBytes.Correct
{
    using System.Runtime.InteropServices;

    public interface ICache<T>
        where T : unmanaged
    {
        [LendsMemory]
        T[] Get(int id);
    }

    public sealed class Window<T>(ICache<T> cache, MemoryTrace trace)
        where T : unmanaged
    {
        private readonly Queue<T[]> _kept = new();

        private static int Size(T[] row) => MemoryMarshal.AsBytes(row.AsSpan()).Length;

        public void Add(int id)
        {
            T[] row = cache.Get(id);
            trace.Add(Size(row));
            _kept.Enqueue(row);
        }

        public void Drop() => trace.Subtract(Size(_kept.Dequeue()));
    }
}

namespace GenericArrayLeavesOnlyItsMaximum.Correct
{
    public interface ICache<T>
        where T : unmanaged
    {
        [LendsMemory]
        T[] Get(int id);
    }

    public sealed class Peaks<T>(ICache<T> cache)
        where T : unmanaged, System.Numerics.INumber<T>
    {
        private readonly Dictionary<int, T> _peaks = [];

        public void Add(int id)
        {
            T peak = T.Zero;
            foreach (T value in cache.Get(id))
                peak = T.Max(peak, value);
            _peaks[id] = peak;
        }
    }
}

namespace GenericArraySliceIsKept.Faulty
{
    public interface ICache<T>
        where T : unmanaged
    {
        [LendsMemory]
        T[] Get(int id);
    }

    public sealed class Window<T>(ICache<T> cache)
        where T : unmanaged
    {
        private readonly List<ReadOnlyMemory<T>> _kept = []; // uncounted

        public void Add(int id, int start)
        {
            T[] row = cache.Get(id);
            _kept.Add(row.AsMemory(start));
        }
    }
}

namespace KeptWrapperHoldsAFileInstead.Correct
{
    public interface ICache
    {
        [LendsMemory]
        Stream Open(int id);
    }

    public sealed class View(Stream inner) : Stream
    {
        public override bool CanRead => true;
        public override bool CanSeek => inner.CanSeek;
        public override bool CanWrite => false;
        public override long Length => inner.Length;
        public override long Position
        {
            get => inner.Position;
            set => inner.Position = value;
        }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] b, int at, int n) => inner.Read(b, at, n);

        public override long Seek(long at, SeekOrigin from) => inner.Seek(at, from);

        public override void SetLength(long n) => throw new NotSupportedException();

        public override void Write(byte[] b, int at, int n) => throw new NotSupportedException();
    }

    public sealed class Readers(ICache cache)
    {
        private readonly List<Stream> _open = [];

        public void Spill(int id, FileStream file)
        {
            using (var view = new View(cache.Open(id)))
                view.CopyTo(file);
            _open.Add(new View(file));
        }
    }
}

namespace OfTypeFiltersOutPayload.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Misses(ICache cache)
    {
        private readonly List<IEntry> _misses = [];

        public void Check(int[] ids)
        {
            _misses.AddRange(ids.Select(cache.Get).OfType<Missing>());
        }
    }
}

namespace OnlyKeySurvivesTheCast.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Names(ICache cache)
    {
        private readonly List<string> _names = [];

        public void Add(int id)
        {
            if (cache.Get(id) is Blob(var key, _))
                _names.Add(key);
        }
    }
}

namespace SubtypeWithoutPayloadIsKept.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Misses(ICache cache)
    {
        private readonly List<Missing> _misses = [];

        public void Check(int id)
        {
            if (cache.Get(id) is Missing missing)
                _misses.Add(missing);
        }
    }
}

namespace SwitchMeasuresEachSubtype.Correct
{
    public interface IEntry;

    public sealed record Blob(string Key, byte[] Data) : IEntry;

    public sealed record Missing(long Since) : IEntry;

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(int id);
    }

    public sealed class Shelf(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<IEntry> _kept = new();

        private static long Size(IEntry e) =>
            e switch
            {
                Blob b => b.Data.Length,
                _ => 0,
            };

        public void Add(int id)
        {
            IEntry entry = cache.Get(id);
            trace.Add(Size(entry));
            _kept.Enqueue(entry);
        }

        public void Drop() => trace.Subtract(Size(_kept.Dequeue()));
    }
}

namespace TwiceWrappedStreamIsKept.Faulty
{
    public interface ICache
    {
        [LendsMemory]
        Stream Open(int id);
    }

    public sealed class View(Stream inner) : Stream
    {
        public override bool CanRead => true;
        public override bool CanSeek => inner.CanSeek;
        public override bool CanWrite => false;
        public override long Length => inner.Length;
        public override long Position
        {
            get => inner.Position;
            set => inner.Position = value;
        }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] b, int at, int n) => inner.Read(b, at, n);

        public override long Seek(long at, SeekOrigin from) => inner.Seek(at, from);

        public override void SetLength(long n) => throw new NotSupportedException();

        public override void Write(byte[] b, int at, int n) => throw new NotSupportedException();
    }

    public sealed class Readers(ICache cache)
    {
        private readonly Dictionary<int, Stream> _open = []; // uncounted

        public void Open(int id) => _open[id] = new View(new View(cache.Open(id)));
    }
}

namespace VirtualWeightCountsBaseClass.Correct
{
    public abstract class Asset
    {
        public abstract long Weight();
    }

    public sealed class Sound(short[] samples) : Asset
    {
        public short[] Samples => samples;

        public override long Weight() => 2L * samples.Length;
    }

    public interface ICache<T>
        where T : Asset
    {
        [LendsMemory]
        T Get(int id);
    }

    public sealed class Shelf(ICache<Asset> cache, MemoryTrace trace)
    {
        private readonly Queue<Asset> _kept = new();

        public void Add(int id)
        {
            Asset asset = cache.Get(id);
            trace.Add(asset.Weight());
            _kept.Enqueue(asset);
        }

        public void Drop() => trace.Subtract(_kept.Dequeue().Weight());
    }
}

namespace WrappedStreamIsCountedByItsLength.Correct
{
    public interface ICache
    {
        [LendsMemory]
        Stream Open(int id);
    }

    public sealed class View(Stream inner) : Stream
    {
        public override bool CanRead => true;
        public override bool CanSeek => inner.CanSeek;
        public override bool CanWrite => false;
        public override long Length => inner.Length;
        public override long Position
        {
            get => inner.Position;
            set => inner.Position = value;
        }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] b, int at, int n) => inner.Read(b, at, n);

        public override long Seek(long at, SeekOrigin from) => inner.Seek(at, from);

        public override void SetLength(long n) => throw new NotSupportedException();

        public override void Write(byte[] b, int at, int n) => throw new NotSupportedException();
    }

    public sealed class Readers(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Stream> _open = new();

        public void Open(int id)
        {
            Stream view = new View(cache.Open(id));
            trace.Add(view.Length);
            _open.Enqueue(view);
        }

        public void Close() => trace.Subtract(_open.Dequeue().Length);
    }
}

namespace HelperReleases.Correct
{
    static class Leases
    {
        internal static void Finish(Lease lease) => lease.Dispose();
    }

    public class Reader(Cache cache)
    {
        public void Run() => Leases.Finish(cache.RentReported());
    }
}

namespace HelperReleasesOnOnePath.Faulty
{
    static class Leases
    {
        internal static void Finish(Lease lease, bool isLast)
        {
            if (isLast)
                lease.Dispose();
        }
    }

    public class Reader(Cache cache)
    {
        public void Run() => Leases.Finish(cache.RentReported(), isLast: false); // MT2001
    }
}

namespace CallerReleasesAfterTheHelper.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    static class Buffers
    {
        internal static void Recycle(byte[] array) => ArrayPool<byte>.Shared.Return(array);
    }

    public class Reader
    {
        public void Run()
        {
            var array = ArrayPool<byte>.Shared.Rent(16);
            Buffers.Recycle(array);
            ArrayPool<byte>.Shared.Return(array); // MT2003
        }
    }
}

namespace HelperThatOnlyReleasesCannotThrow.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    static class Buffers
    {
        internal static void Recycle(byte[]? array)
        {
            if (array is not null)
                ArrayPool<byte>.Shared.Return(array);
        }
    }

    public class Reader
    {
        public void Run(Stream input, byte[]? spare)
        {
            var array = ArrayPool<byte>.Shared.Rent(16);
            try
            {
                input.ReadExactly(array);
                Buffers.Recycle(array);
                Buffers.Recycle(spare);
            }
            catch (IOException)
            {
                Buffers.Recycle(array);
            }
        }
    }
}

namespace InternalFactoryNeedsNoAttribute.Faulty
{
    static class Leases
    {
        internal static Lease Next(Cache cache) => cache.RentReported();
    }

    public class Reader(Cache cache)
    {
        public int Leak() => Leases.Next(cache).Count; // MT2001

        public int Read()
        {
            using var lease = Leases.Next(cache);
            return lease.Count;
        }
    }
}

namespace PublicFactoryIsCheckedBeforeItHasItsAttribute.Faulty
{
    public static class Leases
    {
        public static Lease Next(Cache cache) => cache.RentReported(); // MT3001
    }

    public class Reader(Cache cache)
    {
        public int Leak() => Leases.Next(cache).Count; // MT2001
    }
}

namespace DeconstructionMakesACopy.Faulty
{
    sealed class Cursor(Cache cache)
    {
        internal void Deconstruct(out int position, out Lease lease) => (position, lease) = (0, cache.RentReported());
    }

    static class Reader
    {
        public static int Run(Cursor cursor)
        {
            var (position, _) = cursor; // MT2001
            return position;
        }
    }
}

namespace HelperClassKeepsAnEntry.Faulty
{
    sealed class Recent
    {
        private LogEntry _last; // MT1010

        internal long Index => _last.Index;

        internal void Remember(LogEntry entry) => _last = entry;
    }

    public class Reader(EntryCache cache)
    {
        private readonly Recent _recent = new();

        public void Run(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _recent.Remember(entry);
        }
    }
}

namespace ReturnedStructNeverReleases.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    readonly struct Frame(byte[] bytes)
    {
        private readonly byte[] _bytes = bytes;

        public int Size => _bytes.Length;
    }

    static class Framing
    {
        public static Frame Heartbeat() => new(ArrayPool<byte>.Shared.Rent(8));
    }

    public class Connection
    {
        public int Beat() => Framing.Heartbeat().Size; // MT2001
    }
}

// Adjacent slot boundaries are eight bytes apart.
namespace AdjacentSlotBounds.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly List<byte[]> _keys = [];

        public void Capture(int id, ushort slot)
        {
            byte[] data = cache.Get(id).Data;
            int start = slot * 8;
            int end = (slot + 1) * 8;
            _keys.Add(data[start..end]);
        }
    }
}

// The scan stops after at most ten bytes.
namespace BoundedScanLoop.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private byte[] _kept = [];

        public int KeptLength => _kept.Length;

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            int count = 0;
            while (count < 10 && count < data.Length && data[count] != 0)
                count++;
            _kept = data.AsMemory(0, count).ToArray();
        }
    }
}

// A delimiter beyond position sixteen is rejected.
namespace GuardedDelimiterPosition.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private byte[] _kept = [];

        public int KeptLength => _kept.Length;

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            int end = Array.IndexOf(data, (byte)':');
            if (end is < 0 or > 16)
                return;
            _kept = data[..end];
        }
    }
}

// A four-bit length plus one is at most sixteen.
namespace NibbleLengthToken.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private byte[] _kept = [];

        public int KeptLength => _kept.Length;

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            int count = (data[0] & 0x0F) + 1;
            _kept = data.AsSpan(1, count).ToArray();
        }
    }
}

// The tail after the last whole block has fewer than sixteen bytes.
namespace PartialBlockTail.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private byte[] _kept = [];

        public int KeptLength => _kept.Length;

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            int whole = data.Length - data.Length % 16;
            _kept = data[whole..];
        }
    }
}

// The copy starts at most twelve bytes before the end.
namespace TrailerFromMaximum.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private byte[] _kept = [];

        public int KeptLength => _kept.Length;

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            int start = Math.Max(0, data.Length - 12);
            _kept = data.AsSpan(start).ToArray();
        }
    }
}

// The tuple keeps only the version when it is stored.
namespace TupleElementOverwritten.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private (long Version, byte[]? Body) _last;

        public void Send(int id, Stream target)
        {
            var page = cache.Get(id);
            (long Version, byte[]? Body) state = (page.Version, page.Data);
            target.Write(state.Body);
            state.Body = null;
            _last = state;
        }
    }
}

// The iterator yields one checksum for each page and is consumed at once.
namespace ChecksumPerPage.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        private readonly List<byte> _checksums = [];

        public void Scan(int[] ids) => _checksums.AddRange(Checksums(ids.Select(cache.Get)));

        private static IEnumerable<byte> Checksums(IEnumerable<Page> pages)
        {
            foreach (Page page in pages)
            {
                byte sum = 0;
                foreach (byte value in page.Data)
                {
                    sum ^= value;
                }
                yield return sum;
            }
        }
    }
}

// Only four header bytes are materialized and the iterator is dropped.
namespace IteratorYieldsMagic.Correct
{
    public sealed record Page(long Version, byte[] Data);

    public interface IPageCache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Service(IPageCache cache)
    {
        public byte[] Magic { get; private set; } = [];

        public void Inspect(int id) => Magic = Header(cache.Get(id).Data).ToArray();

        private static IEnumerable<byte> Header(byte[] data)
        {
            for (int i = 0; i < 4; i++)
            {
                yield return data[i];
            }
        }
    }
}

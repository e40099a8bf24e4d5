namespace MaximumIsNoSmallPiece.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            var length = data.Length > 16 ? data.Length : 16;
            _kept.Add(data[..length]);
        }
    }
}

namespace ReassignedLengthIsNoSmallPiece.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            var length = 8;
            if (id > 0)
                length = data.Length;
            _kept.Add(data[..length]);
        }
    }
}

namespace AllButTheTrailer.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            _kept.Add(data[..(data.Length - 4)]);
        }
    }
}

namespace RangeFromAnOffset.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            _kept.Add(data[(id - 4)..]);
        }
    }
}

namespace LoopLeftBeforeTheDigest.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            do
            {
                if (id == 0)
                    break;
                data = new byte[4];
            } while (--id > 0);
            _kept.Add(data);
        }
    }
}

namespace BufferClearedBeforeItIsFilled.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            var frame = new List<byte>();
            frame.Clear();
            frame.AddRange(data);
            _kept.Add(frame.ToArray());
        }
    }
}

namespace SnapshotInTheNextIteration.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            var frame = new MemoryStream();
            while (id-- > 0)
            {
                _kept.Add(frame.ToArray());
                frame.Write(data);
            }
        }
    }
}

namespace FlagTurnsTheStoreOn.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            Send(data, isLast: false);
        }

        void Send(byte[] data, bool isLast)
        {
            if (!isLast)
                _kept.Add(data);
        }
    }
}

namespace OneOfTwoCallsTurnsTheStoreOn.Faulty
{
    interface IBlobs
    {
        [LendsMemory]
        byte[] Read(int id);
    }

    class Service(IBlobs blobs)
    {
        readonly List<byte[]> _kept = []; // uncounted

        public void Keep(int id)
        {
            var data = blobs.Read(id);
            Send(data, keeps: false);
            Send(data, keeps: true);
        }

        void Send(byte[] data, bool keeps)
        {
            if (keeps)
                _kept.Add(data);
        }
    }
}

namespace ViewLeavesItsBuffer.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Message(ReadOnlyMemory<byte> body)
    {
        public ReadOnlyMemory<byte> Body { get; } = body;
    }

    public static unsafe class Reader
    {
        public static ReadOnlyMemory<byte> Slice()
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            return owner.Memory[..8]; // MT1007
        }

        public static Message InObject()
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            return new Message(owner.Memory); // MT1007
        }

        public static Stream InLibraryObject()
        {
            byte[] bytes = ArrayPool<byte>.Shared.Rent(64);
            var stream = new MemoryStream(bytes);
            ArrayPool<byte>.Shared.Return(bytes);
            return stream; // MT2005
        }

        public static byte* Pointer()
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            fixed (byte* start = owner.Memory.Span)
                return start + 1; // MT1007
        }

        public static bool TryRead(out ReadOnlyMemory<byte> body)
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            body = owner.Memory;
            return true; // MT1007
        }

        public static void InList(List<Message> messages)
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            messages.Add(new Message(owner.Memory)); // MT1007
        }
    }
}

namespace ViewOfADisposedWriter.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private byte[]? _bytes = ArrayPool<byte>.Shared.Rent(64);

        public ReadOnlyMemory<byte> Written => _bytes.AsMemory(0, 8);

        public void Dispose()
        {
            if (_bytes is not null)
                ArrayPool<byte>.Shared.Return(_bytes);
            _bytes = null;
        }
    }

    public static class Encoder
    {
        public static int Checksum() => Encode().Span[0];

        private static ReadOnlyMemory<byte> Encode()
        {
            using var writer = new Writer();
            return writer.Written; // MT1007
        }
    }
}

namespace ViewIsReadTooLate.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static unsafe class Reader
    {
        public static int Pointer()
        {
            byte[] bytes = ArrayPool<byte>.Shared.Rent(64);
            fixed (byte* second = &bytes[1])
            {
                ArrayPool<byte>.Shared.Return(bytes);
                return second[1]; // MT2005
            }
        }

        public static int Stream()
        {
            byte[] bytes = ArrayPool<byte>.Shared.Rent(64);
            using var stream = new MemoryStream(bytes);
            ArrayPool<byte>.Shared.Return(bytes);
            return stream.ReadByte(); // MT2005
        }
    }
}

namespace ViewEndsInTime.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static unsafe class Reader
    {
        public static byte[] Copied()
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            return owner.Memory[..8].ToArray();
        }

        public static long Distance(Func<nint> end)
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            fixed (byte* start = owner.Memory.Span)
                return start + 8 - (byte*)end();
        }

        public static bool TryRead(Stream source, out ReadOnlyMemory<byte> body)
        {
            using IMemoryOwner<byte> owner = MemoryPool<byte>.Shared.Rent(64);
            body = owner.Memory;
            if (source.Read(owner.Memory.Span) == 0)
                return false;
            body = body.ToArray();
            return true;
        }

        public static long Position()
        {
            byte[] bytes = ArrayPool<byte>.Shared.Rent(64);
            using var stream = new MemoryStream(bytes);
            stream.WriteByte(1);
            ArrayPool<byte>.Shared.Return(bytes);
            return stream.Position;
        }
    }
}

namespace ScratchFieldIsEmptied.Correct
{
    // option: build_property.MemTracePools = true
    public sealed class Parser
    {
        private byte[]? _spare;

        public int Next(Stream source, int size)
        {
            if (_spare is null || _spare.Length < size)
                _spare = System.Buffers.ArrayPool<byte>.Shared.Rent(size);
            int count = source.Read(_spare, 0, size);
            System.Buffers.ArrayPool<byte>.Shared.Return(_spare);
            _spare = null;
            return count;
        }
    }
}

namespace BufferIsDetachedBeforeTheDisposal.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Writer(int size) : IDisposable
    {
        private readonly byte[] _buffer = ArrayPool<byte>.Shared.Rent(size);
        private bool _isDetached;

        internal byte[] Detach()
        {
            _isDetached = true;
            return _buffer;
        }

        public void Dispose() // MT5001
        {
            if (!_isDetached)
                ArrayPool<byte>.Shared.Return(_buffer);
            _isDetached = true;
        }
    }

    public sealed class Sender
    {
        public void Send(Stream output)
        {
            var (buffer, length) = Serialize();
            output.Write(buffer, 0, length);
            ArrayPool<byte>.Shared.Return(buffer);
        }

        private static (byte[], int) Serialize()
        {
            using var writer = new Writer(16);
            return (writer.Detach(), 16);
        }
    }
}

namespace ParserGivesOutPointers.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public unsafe interface IParser
    {
        void Next(ref byte* cursor, ref byte* token);
    }

    public sealed unsafe class Reader(IParser parser)
    {
        public byte First()
        {
            var owner = MemoryPool<byte>.Shared.Rent(16);
            byte* token = null;
            fixed (byte* start = owner.Memory.Span)
            {
                var cursor = start;
                parser.Next(ref cursor, ref token);
            }

            owner.Dispose();
            return new Span<byte>(token, 1)[0]; // MT2005
        }
    }
}

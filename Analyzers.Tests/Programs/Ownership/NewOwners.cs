namespace WrapperIsDroppedOrReturned.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private byte[]? _array = ArrayPool<byte>.Shared.Rent(16);

        public int Capacity => _array!.Length;

        public void Dispose()
        {
            if (_array is not null)
                ArrayPool<byte>.Shared.Return(_array);
            _array = null;
        }
    }

    public static class Messages
    {
        public static int Leak()
        {
            var writer = new Writer(); // MT2001
            return writer.Capacity;
        }

        public static int Measure()
        {
            using var writer = new Writer();
            return writer.Capacity;
        }

        public static Writer Begin() => new();
    }
}

namespace OwnerInAFieldIsDisposedTwice.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private byte[]? _array = ArrayPool<byte>.Shared.Rent(16);

        public int Capacity => _array!.Length;

        public void Dispose()
        {
            if (_array is not null)
                ArrayPool<byte>.Shared.Return(_array);
            _array = null;
        }
    }

    public sealed class Encoder : IDisposable
    {
        private readonly Writer _writer = new();

        public void Finish() => _writer.Dispose();

        public void Dispose()
        {
            Finish();
            _writer.Dispose();
        }
    }
}

namespace StreamForgetsItsBuffer.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Packer(Stream output) : MemoryStream
    {
        private readonly byte[] _block = ArrayPool<byte>.Shared.Rent(16);

        protected override void Dispose(bool disposing) => output.Flush(); // MT3004

        public override ValueTask DisposeAsync()
        {
            ArrayPool<byte>.Shared.Return(_block);
            return default;
        }
    }
}

namespace StructCarriesTheArray.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    readonly struct Frame(byte[] array)
    {
        public int Length => array.Length;

        public void Return() => ArrayPool<byte>.Shared.Return(array);
    }

    public static class Frames
    {
        public static int Read()
        {
            var frame = Next();
            var length = frame.Length;
            frame.Return();
            return length;
        }

        public static int Leak() => Next().Length; // MT2001

        private static Frame Next() => new(ArrayPool<byte>.Shared.Rent(16));
    }
}

namespace KeptBufferIsOnlyLent.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Scratch
    {
        private byte[]? _array;

        public Span<byte> Get() => _array ??= ArrayPool<byte>.Shared.Rent(16); // MT2001
    }
}

namespace OverwrittenFieldWithoutAttribute.Faulty
{
    public sealed class Window(Cache cache) : IDisposable
    {
        private Lease? _last;

        public void Remember() => _last = cache.RentReported(); // MT2001

        public void Dispose() => _last?.Dispose();
    }
}

namespace OverloadLeavesABufferInAField.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    sealed class Codec
    {
        internal byte[]? Window;

        internal void Initialize() => Initialize(16);

        internal void Initialize(int size) => Window = ArrayPool<byte>.Shared.Rent(size); // MT2001
    }

    public static class Codecs
    {
        public static void Start() => new Codec().Initialize();
    }
}

namespace SecondFieldPointsToAnOwnedBuffer.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Reader : IDisposable
    {
        private readonly Cursor _cursor = new();
        private readonly byte[] _array = ArrayPool<byte>.Shared.Rent(16);

        public void Rewind() => _cursor.Input = _array;

        public void Dispose() => ArrayPool<byte>.Shared.Return(_array); // MT2007
    }

    sealed class Cursor
    {
        public byte[]? Input;
    }
}

namespace CarrierGoesIntoOneOfSeveralQueues.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    readonly struct Frame(byte[] array)
    {
        public void Return() => ArrayPool<byte>.Shared.Return(array);
    }

    public sealed class Shards
    {
        private readonly Queue<Frame>[] _queues = [new(), new()];

        public void Add(int shard) => _queues[shard].Enqueue(new(ArrayPool<byte>.Shared.Rent(16))); // MT5001

        public void Work(int shard) => _queues[shard].Dequeue().Return();
    }
}

namespace OwnerRentsOutOfSight.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public class Buffer : IDisposable
    {
        private byte[]? _array;

        public Buffer() { }

        public Buffer(int size)
            : this(size, ArrayPool<byte>.Shared) { }

        public Buffer(int size, ArrayPool<byte> pool) => _array = pool.Rent(size);

        public int Size => _array?.Length ?? 0;

        public void Reserve(int size) => _array ??= ArrayPool<byte>.Shared.Rent(size);

        public void Dispose()
        {
            if (_array is not null)
                ArrayPool<byte>.Shared.Return(_array);
            _array = null;
        }
    }

    public sealed class Frame : Buffer
    {
        public void Start() => Reserve(16);
    }

    public static class Factory
    {
        public static Buffer Create()
        {
            var buffer = new Buffer();
            Fill(buffer);
            return buffer;
        }

        private static void Fill(Buffer buffer) => buffer.Reserve(16);
    }

    public sealed class User
    {
        public int InChainedConstructor() => new Buffer(16).Size; // MT2001

        public int InHelperOfFactory() => Factory.Create().Size; // MT2001

        public int InBaseClass()
        {
            var frame = new Frame();
            frame.Start(); // MT2001
            return frame.Size;
        }
    }
}

namespace PrivateOwnerOverwritesItsBuffer.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Encoder : IDisposable
    {
        private readonly Table _table = new();

        public void Encode(int size) => _table.Reserve(size);

        public void Dispose() => _table.Dispose();

        private sealed class Table : IDisposable
        {
            private int[]? _rows;

            public void Reserve(int size)
            {
                if (_rows is null || _rows.Length < size)
                    _rows = ArrayPool<int>.Shared.Rent(size); // MT5001
            }

            public void Dispose()
            {
                if (_rows is not null)
                    ArrayPool<int>.Shared.Return(_rows);
                _rows = null;
            }
        }
    }
}

namespace ConstructorThrowsAfterItsInitializer.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Reader : StringReader
    {
        private byte[]? _cache = ArrayPool<byte>.Shared.Rent(16); // MT2001

        public Reader(Stream? input)
            : base("")
        {
            if (input is null)
                throw new ArgumentNullException(nameof(input));
        }

        protected override void Dispose(bool disposing)
        {
            if (_cache is not null)
                ArrayPool<byte>.Shared.Return(_cache);
            _cache = null;
        }
    }
}

namespace BuilderClearsItselfWhenItEnds.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal ref struct Builder
    {
        private char[]? _rented;
        private Span<char> _letters;

        public void Append(char letter)
        {
            if (_rented is null)
                _letters = _rented = ArrayPool<char>.Shared.Rent(16);
            _letters[0] = letter;
        }

        public string Finish()
        {
            var rented = _rented;
            this = default;
            if (rented is not null)
                ArrayPool<char>.Shared.Return(rented);
            return "";
        }
    }

    public static class Text
    {
        public static string Of(char letter)
        {
            var builder = new Builder();
            builder.Append(letter);
            return builder.Finish();
        }
    }
}

namespace OwnerLeavesItsStackAsAResult.Correct
{
    public sealed class Ticket([OwnsMemory(MemoryPortion.None)] Lease lease) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        readonly Lease _lease = lease;

        public void Dispose() => _lease.Dispose();
    }

    public sealed class Desk(Cache cache) : IDisposable
    {
        readonly Stack<Ticket> _tickets = new();

        public void Push() => _tickets.Push(new(cache.RentReported()));

        public Ticket Pop() => _tickets.Pop();

        public void Dispose()
        {
            while (_tickets.TryPop(out var ticket))
                ticket.Dispose();
        }
    }
}

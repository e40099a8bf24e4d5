namespace DerivedClassHasAFlagOfTheSameName.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public class Source : IDisposable
    {
        private readonly byte[] _raw = ArrayPool<byte>.Shared.Rent(64);
        private bool _done;

        public virtual void Dispose()
        {
            if (_done)
                return;
            _done = true;
            ArrayPool<byte>.Shared.Return(_raw);
        }
    }

    public sealed class TextSource : Source
    {
        private bool _done;

        public override void Dispose()
        {
            if (_done)
                return;
            _done = true;
            base.Dispose();
        }
    }
}

namespace DerivedClassHasAFlagOfTheSameName.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public class Source : IDisposable
    {
        private readonly byte[] _raw = ArrayPool<byte>.Shared.Rent(64);
        private bool _done;

        public virtual void Dispose()
        {
            if (_done)
                return;
            _done = true;
            ArrayPool<byte>.Shared.Return(_raw);
        }
    }

    public sealed class TextSource : Source
    {
        private bool _done;

        public override void Dispose() // MT3004
        {
            if (_done)
                return;
            _done = true;
        }
    }
}

namespace EveryImplementationReleases.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    interface IDrain
    {
        void Put(byte[] page);
    }

    sealed class Discard : IDrain
    {
        public void Put(byte[] page) => ArrayPool<byte>.Shared.Return(page);
    }

    sealed class Print : IDrain
    {
        public void Put(byte[] page)
        {
            Console.WriteLine(page[0]);
            ArrayPool<byte>.Shared.Return(page);
        }
    }

    sealed class Pump(IDrain drain)
    {
        public void Run()
        {
            var page = ArrayPool<byte>.Shared.Rent(64);
            drain.Put(page);
        }
    }
}

namespace EveryImplementationReleases.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    interface IDrain
    {
        void Put(byte[] page);
    }

    sealed class Discard : IDrain
    {
        public void Put(byte[] page) => ArrayPool<byte>.Shared.Return(page);
    }

    sealed class Print : IDrain
    {
        public void Put(byte[] page)
        {
            Console.WriteLine(page[0]);
            ArrayPool<byte>.Shared.Return(page);
        }
    }

    sealed class Pump(IDrain drain)
    {
        public void Run()
        {
            var page = ArrayPool<byte>.Shared.Rent(64);
            drain.Put(page);
            ArrayPool<byte>.Shared.Return(page); // MT2003
        }
    }
}

namespace OnlyOneImplementationReleases.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    interface IDrain
    {
        bool Put(byte[] page);
    }

    sealed class Take : IDrain
    {
        public bool Put(byte[] page)
        {
            ArrayPool<byte>.Shared.Return(page);
            return true;
        }
    }

    sealed class Refuse : IDrain
    {
        public bool Put(byte[] page) => false;
    }

    sealed class Pump(IDrain drain)
    {
        public void Run()
        {
            var page = ArrayPool<byte>.Shared.Rent(64);
            if (!drain.Put(page)) // MT5001
                ArrayPool<byte>.Shared.Return(page);
        }
    }
}

namespace TheSameQuestionTwice.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Policy(int limit)
    {
        public bool IsLarge(int size) => size > limit;
    }

    public sealed class Reader(Policy policy, Stream input)
    {
        public void Skip(int size)
        {
            var page = ArrayPool<byte>.Shared.Rent(size);
            if (policy.IsLarge(size))
            {
                input.Position += size;
                ArrayPool<byte>.Shared.Return(page);
            }
            if (!policy.IsLarge(size)) // MT5001
                ArrayPool<byte>.Shared.Return(page);
        }
    }
}

namespace TheSameQuestionTwice.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Policy(int limit)
    {
        public bool IsLarge(int size) => size > limit;
    }

    public sealed class Reader(Policy policy, Stream input)
    {
        public void Skip(int size)
        {
            var page = ArrayPool<byte>.Shared.Rent(size); // MT2001
            if (policy.IsLarge(size))
            {
                input.Position += size;
                ArrayPool<byte>.Shared.Return(page);
            }
            else if (input.CanRead)
                ArrayPool<byte>.Shared.Return(page);
        }
    }
}

namespace ImplementationsOnlyLend.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    interface IPages
    {
        IMemoryOwner<byte> Next();
    }

    sealed class Pages : IPages, IDisposable
    {
        private readonly IMemoryOwner<byte> _page = MemoryPool<byte>.Shared.Rent(64);

        public IMemoryOwner<byte> Next() => _page;

        public void Dispose() => _page.Dispose();
    }

    sealed class Reader(IPages pages)
    {
        public int Size() => pages.Next().Memory.Length;
    }
}

namespace ImplementationsOnlyLend.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    interface IPages
    {
        IMemoryOwner<byte> Next();
    }

    sealed class Pages : IPages, IDisposable
    {
        private readonly IMemoryOwner<byte> _page = MemoryPool<byte>.Shared.Rent(64);

        public IMemoryOwner<byte> Next() => MemoryPool<byte>.Shared.Rent(64);

        public void Dispose() => _page.Dispose();
    }

    sealed class Reader(IPages pages)
    {
        public int Size() => pages.Next().Memory.Length; // MT2001
    }
}

namespace FieldGoesToADelegate.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Slot(Action<byte[]> recycle)
    {
        private byte[] _page = [];

        public void Fill() => _page = ArrayPool<byte>.Shared.Rent(64); // MT5001

        public void Close() => recycle(_page);
    }
}

namespace FieldGoesToADelegate.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Slot(Action<byte[]> recycle)
    {
        private byte[] _page = [];

        public void Fill() => _page = ArrayPool<byte>.Shared.Rent(64); // MT2001

        public void Close() => recycle([]);
    }
}

namespace ArrayIsFoundThroughItsMemory.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Pages
    {
        public static void Fill(Stream input)
        {
            Memory<byte> view = ArrayPool<byte>.Shared.Rent(64).AsMemory(0, 8);
            input.ReadExactly(view.Span);
            if (System.Runtime.InteropServices.MemoryMarshal.TryGetArray<byte>(view, out var segment)) // MT5001
                ArrayPool<byte>.Shared.Return(segment.Array!);
        }
    }
}

namespace LengthTellsWhetherItIsRented.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Pages
    {
        public static void Fill(Stream input, int size)
        {
            var page = size < 256 ? new byte[size] : ArrayPool<byte>.Shared.Rent(size);
            input.ReadExactly(page);
            if (page.Length >= 256) // MT5001
                ArrayPool<byte>.Shared.Return(page);
        }
    }
}

namespace RentedBufferGoesToOtherProjects.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Pages
    {
        public static byte[] Take() => ArrayPool<byte>.Shared.Rent(64); // MT5001
    }
}

namespace HelperSwapsTheBufferInALoop.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Text
    {
        public static void Fill(Stream input, bool twice)
        {
            var page = ArrayPool<byte>.Shared.Rent(8);
            var used = 0;
            for (int next; (next = input.ReadByte()) >= 0; )
            {
                Put(ref page, ref used, next);
                if (twice)
                    Put(ref page, ref used, next);
                if (next == 10)
                    Put(ref page, ref used, 13);
                if (next > 127)
                    Put(ref page, ref used, 0);
            }
            ArrayPool<byte>.Shared.Return(page);
        }

        private static void Put(ref byte[] page, ref int used, int value)
        {
            if (used == page.Length)
            {
                var larger = ArrayPool<byte>.Shared.Rent(2 * used);
                page.CopyTo(larger, 0);
                ArrayPool<byte>.Shared.Return(page);
                page = larger;
            }
            page[used++] = (byte)value;
        }
    }
}

namespace HelperSwapsTheBufferInALoop.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Text
    {
        public static void Fill(Stream input, bool twice)
        {
            var page = ArrayPool<byte>.Shared.Rent(8); // MT2001
            var used = 0;
            for (int next; (next = input.ReadByte()) >= 0; )
            {
                Put(ref page, ref used, next); // MT5001
                if (twice)
                    Put(ref page, ref used, next);
                if (next == 10)
                    Put(ref page, ref used, 13);
                if (next > 127)
                    Put(ref page, ref used, 0);
            }
        }

        private static void Put(ref byte[] page, ref int used, int value)
        {
            if (used == page.Length)
            {
                var larger = ArrayPool<byte>.Shared.Rent(2 * used);
                page.CopyTo(larger, 0);
                ArrayPool<byte>.Shared.Return(page);
                page = larger;
            }
            page[used++] = (byte)value;
        }
    }
}

namespace CallerClearsWhatAHelperHasReported.Correct
{
    public sealed class Window(Cache cache, Trace trace) : IDisposable
    {
        [OwnsMemory]
        private Batch? _batch;

        public void Show()
        {
            Dispose();
            Fetch();
            _batch = null;
        }

        public void Dispose()
        {
            if (_batch != null)
                trace.Report(_batch);
            _batch = null;
        }

        private void Fetch()
        {
            _batch = cache.Take();
            trace.Report(_batch);
        }
    }
}

namespace StaticAbstractMemberHasNoReceiver.Faulty
{
    public interface ISized
    {
        static abstract int Limit { get; }
    }

    public sealed class Scanner(Cache cache)
    {
        public bool Fits<T>()
            where T : ISized
        {
            var lease = cache.RentReported(); // MT2001
            return lease.Count < T.Limit;
        }
    }
}

namespace MergeForgetsThatNoTraceWasChosen.Faulty
{
    public sealed class Reader(Cache cache, Trace hot)
    {
        public void Read(bool isUrgent)
        {
            var batch = cache.Take(); // MT1002
            var chosen = isUrgent ? hot : null;
            chosen?.Report(batch);
        }
    }
}

namespace FlagOfTheInnerStructSkipsItsDisposal.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    // Dispose skips the inner struct only when that struct says it holds nothing.

    public struct Bits : IDisposable
    {
        private IMemoryOwner<char>? owner;

        public Bits(int size)
        {
            owner = MemoryPool<char>.Shared.Rent(size);
        }

        public bool Closed => owner == null;

        public void Dispose()
        {
            if (!Closed)
            {
                owner?.Dispose();
                owner = null;
            }
        }
    }

    public sealed class Row : IDisposable
    {
        private readonly Bits seen;

        private Row(Bits bits)
        {
            seen = bits;
        }

        public static Row Create(int size) => new Row(new Bits(size));

        public bool Closed => seen.Closed;

        public void Dispose()
        {
            if (!Closed)
                seen.Dispose();
        }
    }
}

namespace EmptinessIsAssertedInDebugOnly.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    // Fill requires an empty struct, which a conditional helper asserts. Every caller keeps that rule.

    public struct Block : IDisposable
    {
        private byte[]? bytes;

        public void Fill(int size)
        {
            Require.Null(bytes);
            bytes = ArrayPool<byte>.Shared.Rent(size); // MT5001
        }

        public void Dispose()
        {
            if (bytes != null)
                ArrayPool<byte>.Shared.Return(bytes);
            bytes = null;
        }
    }

    public static class Require
    {
        [System.Diagnostics.Conditional("CHECKS")]
        public static void Null(object? value)
        {
            if (value != null)
                throw new InvalidOperationException();
        }

        public static void Use()
        {
            var block = new Block();
            block.Fill(600);
            block.Dispose();
        }
    }
}

namespace LengthTellsThePlaceholderApart.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    // The field holds a one-byte placeholder or a rented array of 16 or more. The length tells which.

    public sealed class Label : IDisposable
    {
        private static readonly byte[] Placeholder = [0];
        private byte[] text = Placeholder;

        public void Reserve(int extra)
        {
            byte[] previous = text;
            text = ArrayPool<byte>.Shared.Rent(16 + Math.Abs(extra));
            if (previous.Length > 1) // MT5001
                ArrayPool<byte>.Shared.Return(previous);
        }

        public void Dispose()
        {
            if (text != Placeholder)
                ArrayPool<byte>.Shared.Return(text);
            text = Placeholder;
        }
    }
}

namespace OwnerIsInAGenericSlot.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    // The owner is kept in a generic one-field struct. The class takes it out again and disposes it.

    public struct Slot<T>
        where T : class
    {
        private T? item;
        public bool Filled => item != null;
        public T Item
        {
            get => item ?? throw new InvalidOperationException();
            set => item = value;
        }
    }

    public sealed class Scratch : IDisposable
    {
        private Slot<IMemoryOwner<char>> slot;

        public void Prepare()
        {
            if (!slot.Filled)
                slot.Item = MemoryPool<char>.Shared.Rent(64); // MT5001
        }

        public void Dispose()
        {
            if (slot.Filled)
                slot.Item.Dispose();
            slot = default;
        }
    }
}

namespace DisposalKeepsItsObjectAsASpare.Undecided
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private static Writer? s_spare;
        private byte[] _buffer = [];

        public static Writer Create() => Interlocked.Exchange(ref s_spare, null) ?? new();

        public void Grow(int size)
        {
            var old = _buffer;
            _buffer = ArrayPool<byte>.Shared.Rent(size);
            if (old.Length != 0)
                ArrayPool<byte>.Shared.Return(old);
        }

        public void Dispose() // MT5001
        {
            if (Interlocked.CompareExchange(ref s_spare, this, null) is null)
                return;
            var old = _buffer;
            _buffer = [];
            if (old.Length != 0)
                ArrayPool<byte>.Shared.Return(old);
        }
    }
}

namespace LastCallMayGrowTheBufferAndReturnsIt.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Builder
    {
        private byte[]? _bytes;
        private int _length;

        public void Start()
        {
            if (_bytes is not null)
                ArrayPool<byte>.Shared.Return(_bytes);
            _bytes = ArrayPool<byte>.Shared.Rent(16);
            _length = 0;
        }

        public void Add(byte value)
        {
            if (_length == _bytes!.Length)
            {
                var old = _bytes;
                _bytes = ArrayPool<byte>.Shared.Rent(2 * _length);
                old.CopyTo(_bytes, 0);
                ArrayPool<byte>.Shared.Return(old);
            }
            _bytes[_length++] = value;
        }

        public byte[] Finish()
        {
            Add(0);
            var result = _bytes!.AsSpan(0, _length).ToArray();
            ArrayPool<byte>.Shared.Return(_bytes!);
            _bytes = null;
            return result;
        }
    }

    public static class Values
    {
        public static void Write(Stream output)
        {
            var builder = new Builder();
            builder.Start(); // MT2001
            output.WriteByte(0);
        }
    }
}

namespace LastCallMayGrowTheBufferAndReturnsIt.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Builder
    {
        private byte[]? _bytes;
        private int _length;

        public void Start()
        {
            if (_bytes is not null)
                ArrayPool<byte>.Shared.Return(_bytes);
            _bytes = ArrayPool<byte>.Shared.Rent(16);
            _length = 0;
        }

        public void Add(byte value)
        {
            if (_length == _bytes!.Length)
            {
                var old = _bytes;
                _bytes = ArrayPool<byte>.Shared.Rent(2 * _length);
                old.CopyTo(_bytes, 0);
                ArrayPool<byte>.Shared.Return(old);
            }
            _bytes[_length++] = value;
        }

        public byte[] Finish()
        {
            Add(0);
            var result = _bytes!.AsSpan(0, _length).ToArray();
            ArrayPool<byte>.Shared.Return(_bytes!);
            _bytes = null;
            return result;
        }
    }

    public static class Values
    {
        public static void Write(Stream output)
        {
            var builder = new Builder();
            builder.Start();
            output.Write(builder.Finish());
        }
    }
}

namespace AnOwnerWithRoomOfItsOwnMayNeverRent.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public ref struct Writer(Span<byte> room)
    {
        private Span<byte> _room = room;
        private byte[]? _rented;
        private int _used;

        public void Write(int count)
        {
            if (_used + count > _room.Length)
            {
                var larger = ArrayPool<byte>.Shared.Rent(_used + count);
                if (_rented is not null)
                    ArrayPool<byte>.Shared.Return(_rented);
                _room = _rented = larger;
            }
            _used += count;
        }

        public void Dispose()
        {
            if (_rented is not null)
                ArrayPool<byte>.Shared.Return(_rented);
            _rented = null;
        }
    }

    public static class Headers
    {
        public static void Short()
        {
            var writer = new Writer(stackalloc byte[16]);
            writer.Write(4); // MT5001
        }

        public static void Long(int count)
        {
            var writer = new Writer(stackalloc byte[16]);
            writer.Write(count); // MT2001
        }
    }
}

namespace AWorkerEmptiesTheFieldBeforeTheDisposal
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Sender(Stream output) : IDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private byte[]? _packet;

        public async Task RunAsync()
        {
            while (!_stop.IsCancellationRequested)
            {
                _packet = ArrayPool<byte>.Shared.Rent(8);
                try
                {
                    await output.WriteAsync(_packet);
                }
                finally
                {
                    ArrayPool<byte>.Shared.Return(_packet);
                    _packet = null;
                }
            }
        }

        public void Dispose() => _stop.Cancel(); // MT5001
    }
}

namespace ACallbackReleasesTheFieldBeforeTheNextCall
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Handshake(Stream peer)
    {
        private byte[]? _buffer;

        public void Begin()
        {
            _buffer = ArrayPool<byte>.Shared.Rent(8); // MT5001
            peer.BeginWrite([1], 0, 1, OnSent, null);
        }

        private void OnSent(IAsyncResult result) => ArrayPool<byte>.Shared.Return(_buffer!);
    }
}

namespace AReferenceToANumberDoesNotHideALeak.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public ref struct Cursor
    {
        private ref int _position;

        public Cursor(ref int position) => _position = ref position;

        public readonly int Read(Stream input)
        {
            var page = ArrayPool<byte>.Shared.Rent(8); // MT2001
            return input.Read(page) + _position;
        }
    }
}

namespace ASummaryDescribesAStructThatCarriesTheBuffer.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal readonly struct Chunk(byte[] bytes, int length)
    {
        public byte[] Bytes { get; } = bytes;

        public int Length { get; } = length;
    }

    internal static class Chunks
    {
        public static int Total(Stream input)
        {
            var chunk = Read(input); // MT2001
            return chunk.Length;
        }

        private static Chunk Read(Stream input)
        {
            var bytes = ArrayPool<byte>.Shared.Rent(64);
            var length = 0;
            while (length < 64 && input.Read(bytes, length, 64 - length) is > 0 and var count)
                length += count;
            for (var i = 0; i < length; i++)
                bytes[i] ^= 1;
            return new(bytes, length);
        }
    }
}

namespace ASummaryDescribesAStructThatCarriesTheBuffer.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal readonly struct Chunk(byte[] bytes, int length)
    {
        public byte[] Bytes { get; } = bytes;

        public int Length { get; } = length;
    }

    internal static class Chunks
    {
        public static int Total(Stream input)
        {
            var chunk = Read(input);
            ArrayPool<byte>.Shared.Return(chunk.Bytes);
            return chunk.Length;
        }

        private static Chunk Read(Stream input)
        {
            var bytes = ArrayPool<byte>.Shared.Rent(64);
            var length = 0;
            while (length < 64 && input.Read(bytes, length, 64 - length) is > 0 and var count)
                length += count;
            for (var i = 0; i < length; i++)
                bytes[i] ^= 1;
            return new(bytes, length);
        }
    }
}

namespace SeveralBuffersThatGoIntoOneArrayGetOneDoubt
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Planes
    {
        private readonly byte[]?[] _planes = new byte[64][];

        public void Small(int index) => _planes[index] = ArrayPool<byte>.Shared.Rent(8); // MT5001

        public void Large(int index) => _planes[index] = ArrayPool<byte>.Shared.Rent(800);

        public void Drop(int index) => ArrayPool<byte>.Shared.Return(_planes[index]!);
    }
}

namespace TheLengthOfAReturnedArrayIsNoUse.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Pages
    {
        public static int Read(Stream input)
        {
            var page = ArrayPool<byte>.Shared.Rent(8);
            var count = input.Read(page);
            ArrayPool<byte>.Shared.Return(page);
            return count + page[0]; // MT2005
        }
    }
}

namespace TheLengthOfAReturnedArrayIsNoUse.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Pages
    {
        public static int Read(Stream input)
        {
            var page = ArrayPool<byte>.Shared.Rent(8);
            var count = input.Read(page);
            ArrayPool<byte>.Shared.Return(page);
            return count + page.Length;
        }
    }
}

namespace BytesThatAreCopiedIntoAFieldAreNoBuffer
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Outbox : IDisposable
    {
        private readonly Queue<byte[]> _pending = new();

        public void Read(Stream input)
        {
            var page = ArrayPool<byte>.Shared.Rent(8);
            Add(page.AsMemory(0, input.Read(page)));
            ArrayPool<byte>.Shared.Return(page);
        }

        public void Recycle(ArrayPool<byte> spare) => spare.Return(_pending.Dequeue());

        public void Dispose() => _pending.Clear();

        private void Add(ReadOnlyMemory<byte> bytes) => _pending.Enqueue(bytes.ToArray());
    }
}

namespace AnOwnerThatGoesByReferenceStaysInItsVariable
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal ref struct Numbers(int capacity)
    {
        private int[] _items = ArrayPool<int>.Shared.Rent(capacity);

        public void Dispose()
        {
            var items = _items;
            this = default;
            if (items is not null)
                ArrayPool<int>.Shared.Return(items);
        }
    }

    internal interface IReader
    {
        int Count(ref Numbers numbers);
    }

    internal static class Sums
    {
        public static int Of(int capacity, IReader reader)
        {
            var numbers = new Numbers(capacity);
            try
            {
                return reader.Count(ref numbers);
            }
            finally
            {
                numbers.Dispose();
            }
        }
    }
}

namespace AWorkItemReleasesTheFieldAfterTheDisposal
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Reply : IDisposable
    {
        private static readonly Action<Reply> s_deliver = Deliver;
        private byte[]? _bytes;

        public bool IsCanceled { get; private set; }

        public void Send()
        {
            _bytes = ArrayPool<byte>.Shared.Rent(8); // MT5001
            ThreadPool.UnsafeQueueUserWorkItem(s_deliver, this, preferLocal: false);
        }

        public void Dispose() => IsCanceled = true;

        private static void Deliver(Reply reply) => ArrayPool<byte>.Shared.Return(reply._bytes!);
    }
}

namespace AWorkItemCarriesTheBufferToItsRelease
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    internal sealed class Write(Stream output, byte[] bytes) : IThreadPoolWorkItem
    {
        public void Execute()
        {
            try
            {
                output.Write(bytes);
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(bytes);
            }
        }
    }

    public static class Background
    {
        public static void Send(Stream output)
        {
            var bytes = ArrayPool<byte>.Shared.Rent(8);
            ThreadPool.UnsafeQueueUserWorkItem(new Write(output, bytes), preferLocal: false); // MT5001
        }
    }
}

namespace DisposalAsksItsLatch.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    struct Latch
    {
        private int _state;

        public bool TryClose() => Interlocked.Exchange(ref _state, 1) == 0;
    }

    public sealed class Page : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(64);
        private Latch _latch = new();

        public void Dispose()
        {
            if (_latch.TryClose())
                ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace DisposalAsksItsLatch.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    struct Latch
    {
        private int _state;

        public bool TryClose() => Interlocked.Exchange(ref _state, 1) == 0;
    }

    public sealed class Page : IDisposable
    {
        private readonly byte[] _bytes = ArrayPool<byte>.Shared.Rent(64);
        private Latch _latch = new();

        public void Dispose() // MT3004
        {
            if (!_latch.TryClose())
                ArrayPool<byte>.Shared.Return(_bytes);
        }
    }
}

namespace ElementSaysWhetherItIsRented.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;
    using System.Threading.Channels;

    public sealed class Inbox
    {
        private readonly Channel<Item> _items = Channel.CreateUnbounded<Item>();

        public void Post()
        {
            var bytes = ArrayPool<byte>.Shared.Rent(8);
            if (!_items.Writer.TryWrite(new(bytes, true)))
                ArrayPool<byte>.Shared.Return(bytes);
        }

        public async Task RunAsync()
        {
            await foreach (var item in _items.Reader.ReadAllAsync())
            {
                if (item.IsRented) // MT5001
                    ArrayPool<byte>.Shared.Return(item.Bytes);
            }
        }

        private readonly record struct Item(byte[] Bytes, bool IsRented);
    }
}

namespace TaskThatTookTheBufferFails.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public interface ILink
    {
        Task SendAsync([OwnsMemory(MemoryPortion.None)] byte[] frame);
    }

    public static class Client
    {
        public static async Task PingAsync(ILink link)
        {
            var frame = ArrayPool<byte>.Shared.Rent(8); // MT5001
            try
            {
                await link.SendAsync(frame);
            }
            catch (System.IO.IOException) { }
        }

        public static async Task StartFirstAsync(ILink link)
        {
            var sent = link.SendAsync(ArrayPool<byte>.Shared.Rent(8));
            try
            {
                await sent;
            }
            catch (System.IO.IOException) { }
        }
    }
}

namespace SearchCannotEndBehindItsSlice.Undecided
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace)
    {
        public void Read()
        {
            if (!cache.TryGetEntry(1, out var first))
                return;
            var entries = cache.CopyRange(1, 9);
            trace.Report(entries);
            if (first.Data.Span.Slice(1, 4).IndexOf((byte)0) >= 4) // MT5001
                return;
            entries.Dispose();
        }
    }
}

namespace GetterIsReleasedByAnotherType.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Box<T>
    {
        private T _item = default!;

        public void Put(T item) => _item = item;

        public T Get() => _item;
    }

    public sealed class Scratch : IDisposable
    {
        private readonly Box<IDisposable> _box = new();

        public Scratch() => _box.Put(MemoryPool<byte>.Shared.Rent(8)); // MT5001

        public void Dispose() => _box.Get().Dispose();
    }
}

namespace ListOfBuffersComesFromTheCaller.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Rewriter
    {
        private readonly List<byte[]> _rented;

        public Rewriter(List<byte[]> rented) => _rented = rented;

        public void Grow() => _rented.Add(ArrayPool<byte>.Shared.Rent(8)); // MT5001
    }
}

namespace ListOfBuffersComesFromTheCaller.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Rewriter
    {
        private readonly List<byte[]> _rented;

        public Rewriter(List<byte[]> rented) => _rented = new(rented.Count);

        public void Grow() => _rented.Add(ArrayPool<byte>.Shared.Rent(8)); // MT2001
    }
}

namespace ComputedPropertyAndItsField.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Request(int size)
    {
        public int Size { get; } = size;
        public bool IsLarge => Size > 1024;
    }

    public static class Handler
    {
        public static int Run(Stream from, Request request)
        {
            byte[] chunk = request.IsLarge ? ArrayPool<byte>.Shared.Rent(request.Size) : new byte[request.Size];
            int read = from.Read(chunk, 0, request.Size);
            if (request.Size > 1024) // MT5001
                ArrayPool<byte>.Shared.Return(chunk);
            return read;
        }
    }
}

namespace ComputedPropertyAndItsField.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Request(int size)
    {
        public int Size { get; } = size;
        public bool IsLarge => Parts > 1;
        public int Parts { get; set; }
    }

    public static class Handler
    {
        public static int Run(Stream from, Request request)
        {
            byte[] chunk = request.IsLarge ? ArrayPool<byte>.Shared.Rent(request.Size) : new byte[request.Size]; // MT2001
            int read = from.Read(chunk, 0, request.Size);
            if (request.Size > 1024)
                ArrayPool<byte>.Shared.Return(chunk);
            return read;
        }
    }
}

namespace DisposalAcknowledgesUpToALimit.Correct
{
    public sealed class FollowerSession(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _unacknowledged = new();
        private long _next = cache.LastIndex + 1;

        public void Pump(Action<CachedEntries> send)
        {
            while (
                _unacknowledged.Count < 8
                && cache.TryCopyRange(_next, cache.LastIndex + 1, out CachedEntries? batch, 256 << 10)
            )
            {
                trace.Report(batch);
                _unacknowledged.Enqueue(batch);
                _next = batch.EndIndex;
                send(batch);
            }
        }

        public void Acknowledge(long index)
        {
            while (_unacknowledged.TryPeek(out CachedEntries? oldest) && oldest.EndIndex <= index + 1) // MT5001
                _unacknowledged.Dequeue().Dispose();
        }

        public void Dispose() => Acknowledge(long.MaxValue - 1);
    }
}

namespace DisposalAcknowledgesUpToALimit.Faulty
{
    public sealed class FollowerSession(EntryCache cache, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _unacknowledged = new();
        private long _next = cache.LastIndex + 1;

        public void Pump(Action<CachedEntries> send)
        {
            while (
                _unacknowledged.Count < 8
                && cache.TryCopyRange(_next, cache.LastIndex + 1, out CachedEntries? batch, 256 << 10)
            )
            {
                trace.Report(batch);
                _unacknowledged.Enqueue(batch);
                _next = batch.EndIndex;
                send(batch);
            }
        }

        public void Acknowledge(long index)
        {
            while (_unacknowledged.TryPeek(out CachedEntries? oldest) && oldest.EndIndex <= index + 1)
                _unacknowledged.Dequeue().Dispose();
        }

        public void Dispose() => Acknowledge(100); // MT3004
    }
}

namespace CallersResetAfterAHelperReleases.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public struct Slab(int size) : IDisposable
    {
        private readonly byte[]? _bytes = ArrayPool<byte>.Shared.Rent(size);

        internal readonly void GiveBack(bool wipe)
        {
            if (_bytes is not null)
                ArrayPool<byte>.Shared.Return(_bytes, wipe); // MT5001
        }

        public void Dispose()
        {
            GiveBack(wipe: false);
            this = default;
        }
    }

    public struct SecretSlab(int size) : IDisposable
    {
        private Slab _slab = new(size);

        public void Wipe()
        {
            _slab.GiveBack(wipe: true);
            _slab = default;
        }

        public void Dispose()
        {
            _slab.GiveBack(wipe: true);
            this = default;
        }
    }
}

namespace CallersResetAfterAHelperReleases.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public struct Slab(int size) : IDisposable
    {
        private readonly byte[]? _bytes = ArrayPool<byte>.Shared.Rent(size);

        internal readonly void GiveBack(bool wipe)
        {
            if (_bytes is not null)
                ArrayPool<byte>.Shared.Return(_bytes, wipe); // MT2003
        }

        public void Dispose()
        {
            GiveBack(wipe: false);
            this = default;
        }
    }

    public struct SecretSlab(int size) : IDisposable
    {
        private Slab _slab = new(size);

        public void Wipe()
        {
            _slab.GiveBack(wipe: true);
        }

        public void Dispose()
        {
            _slab.GiveBack(wipe: true);
            this = default;
        }
    }
}

namespace WorkerForwardsOrReleases.Correct
{
    using System.Threading.Channels;

    public static class Stages
    {
        public static async Task FilterAsync(ChannelReader<CachedEntries> input, ChannelWriter<CachedEntries> output) // MT5001
        {
            await foreach (CachedEntries batch in input.ReadAllAsync())
            {
                if (batch.Count == 0 || !output.TryWrite(batch))
                    batch.Dispose();
            }
        }

        public static async Task DrainAsync(ChannelReader<CachedEntries> input)
        {
            await foreach (CachedEntries batch in input.ReadAllAsync())
                batch.Dispose();
        }

        public static async Task RunAsync(EntryCache cache, MemoryTrace trace)
        {
            var first = Channel.CreateUnbounded<CachedEntries>();
            var second = Channel.CreateUnbounded<CachedEntries>();
            Task filter = FilterAsync(first.Reader, second.Writer),
                drain = DrainAsync(second.Reader);
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!first.Writer.TryWrite(batch))
                batch.Dispose();
            first.Writer.Complete();
            await filter;
            second.Writer.Complete();
            await drain;
        }
    }
}

namespace WorkerForwardsOrReleases.Faulty
{
    using System.Threading.Channels;

    public static class Stages
    {
        public static async Task FilterAsync(ChannelReader<CachedEntries> input, ChannelWriter<CachedEntries> output)
        {
            await foreach (CachedEntries batch in input.ReadAllAsync()) // MT2001
            {
                if (batch.Count == 0)
                    batch.Dispose();
            }
        }

        public static async Task DrainAsync(ChannelReader<CachedEntries> input)
        {
            await foreach (CachedEntries batch in input.ReadAllAsync())
                batch.Dispose();
        }

        public static async Task RunAsync(EntryCache cache, MemoryTrace trace)
        {
            var first = Channel.CreateUnbounded<CachedEntries>();
            var second = Channel.CreateUnbounded<CachedEntries>();
            Task filter = FilterAsync(first.Reader, second.Writer),
                drain = DrainAsync(second.Reader);
            var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            if (!first.Writer.TryWrite(batch))
                batch.Dispose();
            first.Writer.Complete();
            await filter;
            second.Writer.Complete();
            await drain;
        }
    }
}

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
                Put(ref page, ref used, next);
                if (twice)
                    Put(ref page, ref used, next);
                if (next == 10) // MT5001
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

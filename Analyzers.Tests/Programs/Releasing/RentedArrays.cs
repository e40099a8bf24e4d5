namespace OwnerEndsByAnotherMethod.Correct
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    // annotation: OwnsMemory(None) ; F:OwnerEndsByAnotherMethod.Correct.Job.scratch
    using System.Buffers;

    public sealed class Job
    {
        byte[]? scratch = ArrayPool<byte>.Shared.Rent(64);
        int users = 1;

        public void Join() => Interlocked.Increment(ref users);

        public void Leave()
        {
            if (Interlocked.Decrement(ref users) == 0 && scratch is not null)
            {
                ArrayPool<byte>.Shared.Return(scratch);
                scratch = null;
            }
        }
    }
}

namespace ParameterReturnedTwice.Faulty
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    using System.Buffers;

    public static class Cleanup
    {
        public static void Drop(byte[] block)
        {
            ArrayPool<byte>.Shared.Return(block);
            ArrayPool<byte>.Shared.Return(block); // MT2003
        }
    }
}

namespace RefParameterIsRegrown.Correct
{
    // annotation: TracksMemory(None) ; M:System.Buffers.ArrayPool`1.Rent(System.Int32)
    // annotation: ReleasesMemory ; M:System.Buffers.ArrayPool`1.Return(`0[],System.Boolean) ; #0
    // annotation: OwnsMemory(None) ; M:RefParameterIsRegrown.Correct.Scratch.Widen(System.Byte[]@,System.Int32) ; #0
    // annotation: TracksMemory(None) ; M:RefParameterIsRegrown.Correct.Scratch.Widen(System.Byte[]@,System.Int32) ; #0
    using System.Buffers;

    public static class Scratch
    {
        public static void Widen(ref byte[] space, int least)
        {
            if (space.Length >= least)
                return;
            var wider = ArrayPool<byte>.Shared.Rent(least);
            ArrayPool<byte>.Shared.Return(space);
            space = wider;
        }

        public static void Use(int least)
        {
            var space = ArrayPool<byte>.Shared.Rent(16);
            Widen(ref space, least);
            ArrayPool<byte>.Shared.Return(space);
        }
    }
}

namespace ParameterReadAfterReturn.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Writer
    {
        public void Write(byte[] block, Stream target)
        {
            Return(block);
            target.Write(block); // MT2005
        }

        private static void Return(byte[] block) => ArrayPool<byte>.Shared.Return(block);
    }
}

namespace EachElementReturnedOnce.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Cleanup
    {
        public void Drop(List<byte[]> blocks, byte[][] spare)
        {
            foreach (var block in blocks)
                ArrayPool<byte>.Shared.Return(block);
            for (int i = 0; i < spare.Length; i++)
                ArrayPool<byte>.Shared.Return(spare[i]);
        }
    }
}

namespace RefParameterLosesOldArray.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Scratch
    {
        public static void Grow([OwnsMemory(MemoryPortion.None)] ref byte[] space) // MT2001
        {
            space = ArrayPool<byte>.Shared.Rent(space.Length * 2);
        }
    }
}

namespace CallerOwnsGrownArray.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Scratch(IGrower grower)
    {
        public void Write()
        {
            var space = ArrayPool<byte>.Shared.Rent(16);
            grower.Grow(ref space); // MT2001
        }
    }

    public interface IGrower
    {
        void Grow([TracksMemory(MemoryPortion.None)] ref byte[] space);
    }
}

namespace MemoryOwnerNeedsDisposal.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Reader
    {
        public int Read(Stream source)
        {
            var owner = MemoryPool<byte>.Shared.Rent(16); // MT2001
            return source.Read(owner.Memory.Span);
        }
    }
}

namespace MemoryOwnerNeedsDisposal.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Reader
    {
        public int Read(Stream source)
        {
            using var owner = MemoryPool<byte>.Shared.Rent(16);
            return source.Read(owner.Memory.Span);
        }
    }
}

namespace ResultSlotIsFilled.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Writer
    {
        public static void Write(ref Output output, int length) => output.Memory = MemoryPool<byte>.Shared.Rent(length); // MT5001
    }

    public struct Output
    {
        [OwnsMemory(MemoryPortion.None)]
        public IMemoryOwner<byte>? Memory;

        public readonly void Dispose() => Memory?.Dispose();
    }
}

namespace ResultSlotIsGrown.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Writer
    {
        public static void Grow(ref Output output)
        {
            var larger = MemoryPool<byte>.Shared.Rent(4096);
            output.Memory!.Memory.CopyTo(larger.Memory);
            output.Memory = larger; // MT2001
        }
    }

    public struct Output
    {
        [OwnsMemory(MemoryPortion.None)]
        public IMemoryOwner<byte>? Memory;

        public readonly void Dispose() => Memory?.Dispose();
    }
}

namespace ResultSlotDoesNotOwn.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Writer
    {
        public static void Write(ref Output output, int length) => output.Memory = MemoryPool<byte>.Shared.Rent(length); // MT2001
    }

    public struct Output
    {
        public IMemoryOwner<byte>? Memory;
    }
}

namespace InternalMemberPreparesPooledObject.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Wrapper : IDisposable
    {
        private byte[]? _array;

        internal void Prepare(int length) => _array = ArrayPool<byte>.Shared.Rent(length); // MT5001

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _array, null) is { } array)
                ArrayPool<byte>.Shared.Return(array);
        }
    }
}

namespace InternalMemberLosesArrayThatItRead.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Wrapper : IDisposable
    {
        private byte[] _array = ArrayPool<byte>.Shared.Rent(16);

        internal void Grow() => _array = ArrayPool<byte>.Shared.Rent(_array.Length * 2); // MT2001

        public void Dispose() => ArrayPool<byte>.Shared.Return(_array);
    }
}

namespace ArrayIsRecoveredFromMemory.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;
    using System.Runtime.InteropServices;

    public sealed class Results
    {
        [OwnsMemory(MemoryPortion.None)]
        private Memory<(int Status, CachedEntries Output)> _pending;

        public void Complete()
        {
            if (MemoryMarshal.TryGetArray<(int, CachedEntries)>(_pending, out var segment)) // MT5001
                ArrayPool<(int, CachedEntries)>.Shared.Return(segment.Array!);
        }
    }
}

namespace TestOfGenericType.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Reader<T>
    {
        public void Read(object source)
        {
            var buffer = ArrayPool<T>.Shared.Rent(16);
            if (source is T[] items)
                Console.WriteLine(items.Length);
            ArrayPool<T>.Shared.Return(buffer);
        }
    }
}

namespace FilledFromConstantBytes.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Frames
    {
        public void Heartbeat()
        {
            ReadOnlySpan<byte> frame = [8, 0];
            var buffer = ArrayPool<byte>.Shared.Rent(2);
            frame.CopyTo(buffer);
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}

namespace SpanOfOutParameter.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Scratch
    {
        public static Span<byte> Take(int length, [TracksMemory(MemoryPortion.None)] out byte[] rented)
        {
            rented = ArrayPool<byte>.Shared.Rent(length);
            return rented.AsSpan(0, length);
        }
    }
}

namespace FunctionPointerBorrows.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static unsafe class Parser
    {
        public static bool Returned(delegate* <byte[], out int, bool> parse, out int value)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(16);
            var isParsed = parse(buffer, out value);
            ArrayPool<byte>.Shared.Return(buffer);
            return isParsed;
        }

        public static bool Dropped(delegate* <byte[], out int, bool> parse, out int value)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(16); // MT2001
            return parse(buffer, out value);
        }
    }
}

namespace EmptyArrayStandsForNoBuffer.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Reader
    {
        public static void Read(Stream input, Stream output)
        {
            byte[] buffer = [];
            output.Write(buffer, 0, 0);
            ArrayPool<byte>.Shared.Return(buffer);
            if (buffer.Length == 0)
                buffer = ArrayPool<byte>.Shared.Rent(16);
            input.ReadExactly(buffer);
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}

namespace HelperMayThrowAfterItsRelease.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public sealed class Queue(Stream log)
    {
        public void Add(bool isClosed)
        {
            var buffer = ArrayPool<byte>.Shared.Rent(16);
            try
            {
                Send(buffer, isClosed);
            }
            catch
            {
                ArrayPool<byte>.Shared.Return(buffer);
                throw;
            }
        }

        private void Send(byte[] buffer, bool isClosed)
        {
            log.Write(buffer);
            ArrayPool<byte>.Shared.Return(buffer);
            if (isClosed)
                log.Flush(); // MT5001
        }
    }
}

namespace ElementsAreCopiedIntoARentedArray.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public class Names
    {
        public void Grow(bool isFull)
        {
            string[] old = ["first"];
            var larger = ArrayPool<string>.Shared.Rent(8); // MT2001
            old.CopyTo(larger, 0);
            if (isFull)
                return;
            ArrayPool<string>.Shared.Return(larger);
        }
    }
}

namespace StringIsMadeFromTheArray.Faulty
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Text
    {
        public static string Repeat(char letter, int count)
        {
            var letters = ArrayPool<char>.Shared.Rent(count); // MT2001
            letters.AsSpan().Fill(letter);
            var text = new string(letters, 0, count);
            return text;
        }
    }
}

namespace StringIsMadeFromTheArray.Correct
{
    // option: build_property.MemTracePools = true
    using System.Buffers;

    public static class Text
    {
        public static string Repeat(char letter, int count)
        {
            var letters = ArrayPool<char>.Shared.Rent(count);
            letters.AsSpan().Fill(letter);
            var text = new string(letters, 0, count);
            ArrayPool<char>.Shared.Return(letters);
            return text;
        }
    }
}

namespace PrivateFieldIsOwned.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private byte[] _buffer = ArrayPool<byte>.Shared.Rent(16);

        public void Grow()
        {
            var old = _buffer;
            _buffer = ArrayPool<byte>.Shared.Rent(old.Length * 2);
            ArrayPool<byte>.Shared.Return(old);
        }

        public void Dispose() => ArrayPool<byte>.Shared.Return(_buffer); // MT2007
    }
}

namespace PrivateFieldIsOwned.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Writer : IDisposable
    {
        private byte[] _buffer = ArrayPool<byte>.Shared.Rent(16);

        public void Grow() => _buffer = ArrayPool<byte>.Shared.Rent(_buffer.Length * 2); // MT2001

        public void Dispose() => ArrayPool<byte>.Shared.Return(_buffer);
    }
}

namespace OneFindingForOneField.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Request
    {
        public byte[]? Body;

        public void Small() => Keep(ArrayPool<byte>.Shared.Rent(16)); // MT2001

        public void Large() => Keep(ArrayPool<byte>.Shared.Rent(4096));

        private void Keep(byte[] body) => Body = body;
    }
}

namespace OneFindingForOneParameter.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public class Sender
    {
        public void Small(Sender other) => other.Send(ArrayPool<byte>.Shared.Rent(16)); // MT2001

        public void Large(Sender other) => other.Send(ArrayPool<byte>.Shared.Rent(4096));

        public virtual void Send(byte[] body) => _last = body;

        private byte[]? _last;
    }
}

namespace OwnerEndsWithStop.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Job
    {
        private readonly byte[] _buffer = ArrayPool<byte>.Shared.Rent(16);

        public void Stop() => ArrayPool<byte>.Shared.Return(_buffer);
    }
}

namespace WrapperWithLeaveOpen.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Reader
    {
        public void Shared()
        {
            using var owner = MemoryPool<byte>.Shared.Rent(16);
            using var view = new View(owner, leaveOpen: true);
        }

        public void Alone()
        {
            using var view = new View(MemoryPool<byte>.Shared.Rent(16), leaveOpen: false);
        }
    }

    public sealed class View(IMemoryOwner<byte> owner, bool leaveOpen) : IDisposable
    {
        public void Dispose() // MT5001
        {
            if (!leaveOpen)
                owner.Dispose();
        }
    }
}

namespace AnnotatedWrapperWithLeaveOpen.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.MemoryPool<T>.Rent
    using System.Buffers;

    public sealed class Reader
    {
        public void Shared()
        {
            using var owner = MemoryPool<byte>.Shared.Rent(16);
            using var view = new View(owner, leaveOpen: true);
        }
    }

    public sealed class View([OwnsMemory(MemoryPortion.None)] IMemoryOwner<byte> owner, bool leaveOpen) : IDisposable
    {
        public void Dispose() // MT5001
        {
            if (!leaveOpen)
                owner.Dispose();
        }
    }
}

namespace ArrayIsStoredBesideItsView.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Writer
    {
        private byte[]? _array;
        private Memory<byte> _free;

        public Memory<byte> GetMemory()
        {
            if (_array is null)
                Open();
            return _free;
        }

        public void Reset()
        {
            if (_array is not null)
                ArrayPool<byte>.Shared.Return(_array);
            _array = null;
        }

        private void Open()
        {
            _array = ArrayPool<byte>.Shared.Rent(64);
            _free = _array;
        }
    }
}

namespace HelperFillsPrivateField.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Scratch : IDisposable
    {
        private byte[]? _array;

        public void Prepare() => Open();

        public void Dispose()
        {
            if (_array is not null)
                ArrayPool<byte>.Shared.Return(_array); // MT2007
        }

        private void Open() => _array ??= ArrayPool<byte>.Shared.Rent(64);
    }
}

namespace PrivateScopeIsDropped.Faulty
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Reader
    {
        public int Read()
        {
            var scope = new Scope(ArrayPool<byte>.Shared.Rent(16)); // MT2001
            return scope.Length;
        }

        private sealed class Scope(byte[] array) : IDisposable
        {
            public int Length => array.Length;

            public void Dispose() => ArrayPool<byte>.Shared.Return(array);
        }
    }
}

namespace PrivateScopeIsKept.Correct
{
    // annotation: TracksMemory(None) ; System.Buffers.ArrayPool<T>.Rent
    // annotation: ReleasesMemory ; System.Buffers.ArrayPool<T>.Return ; #array
    using System.Buffers;

    public sealed class Reader : IDisposable
    {
        private readonly List<Scope> _open = [];

        public void Open() => _open.Add(new Scope(ArrayPool<byte>.Shared.Rent(16)));

        public void Dispose() => _open.ForEach(scope => scope.Dispose());

        private sealed class Scope(byte[] array) : IDisposable
        {
            public void Dispose() => ArrayPool<byte>.Shared.Return(array); // MT2007
        }
    }
}

namespace ReleasedCopyStaysInField.Faulty
{
    public sealed class Reader(Cache cache)
    {
        private Lease? _last;

        public void Load()
        {
            using var lease = cache.RentReported(); // MT2005
            _last = lease;
        }

        public int Count() => _last?.Count ?? 0;
    }
}

namespace ReleasedCopyStaysInList.Faulty
{
    public sealed class Reader(Cache cache) : IDisposable
    {
        private readonly List<Lease> _held = [];

        public void Load()
        {
            using var lease = cache.RentReported(); // MT2003
            _held.Add(lease);
        }

        public void Dispose() => _held.ForEach(lease => lease.Dispose());
    }
}

namespace ReleasedCopyStaysInQueue.Faulty
{
    public sealed class Reader(Cache cache)
    {
        private readonly Queue<Lease> _held = new();

        public void Load()
        {
            using var lease = cache.RentReported(); // MT2003
            _held.Enqueue(lease);
        }

        public int Next()
        {
            using var lease = _held.Dequeue();
            return lease.Count;
        }
    }
}

namespace FieldIsClearedBeforeTheRelease.Correct
{
    public sealed class Reader(Cache cache)
    {
        private Lease? _current;

        public int Read()
        {
            using var lease = cache.RentReported();
            _current = lease;
            int count = Count();
            _current = null;
            return count;
        }

        private int Count() => _current?.Count ?? 0;
    }
}

namespace ReleasedCopyIsNeverReadAgain.Correct
{
    public sealed class Reader(Cache cache)
    {
        private Lease? _current;

        public int Read()
        {
            using var lease = cache.RentReported();
            _current = lease;
            return Count();
        }

        private int Count() => _current!.Count;
    }
}

namespace CallerAlsoFillsAnAnnotatedField.Faulty
{
    public static class Program
    {
        public static void Main()
        {
            var trace = new MemoryTrace("hub");
            using var room = new Room(new EntryCache(trace), trace);
            Fill(room);
        }

        private static void Fill(Room room)
        {
            room.Pin(1);
            room.Refresh(1);
        }
    }

    internal sealed class Room(EntryCache log, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _pins = new();
        private string? _preview;

        public void Pin(long index)
        {
            var pin = log.CopyRange(index, index + 1);
            trace.Report(pin);
            _pins.Enqueue(pin);
        }

        public void Refresh(long index)
        {
            if (!log.TryGetEntry(index, out var latest))
                return;
            DropPreview();
            _preview = System.Text.Encoding.UTF8.GetString(latest.Data.Span);
            trace.Add(2L * _preview.Length);
        }

        public void Dispose()
        {
            while (_pins.TryDequeue(out var pin))
                pin.Dispose();
            DropPreview();
        }

        private void DropPreview()
        {
            if (_preview is { Length: > 8 })
                trace.Subtract(2L * _preview.Length);
            _preview = null; // MT2001
        }
    }
}

namespace CallerAlsoFillsAnAnnotatedField.Correct
{
    public static class Program
    {
        public static void Main()
        {
            var trace = new MemoryTrace("hub");
            using var room = new Room(new EntryCache(trace), trace);
            Fill(room);
        }

        private static void Fill(Room room)
        {
            room.Pin(1);
            room.Refresh(1);
        }
    }

    internal sealed class Room(EntryCache log, MemoryTrace trace) : IDisposable
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<CachedEntries> _pins = new();
        private string? _preview;

        public void Pin(long index)
        {
            var pin = log.CopyRange(index, index + 1);
            trace.Report(pin);
            _pins.Enqueue(pin);
        }

        public void Refresh(long index)
        {
            if (!log.TryGetEntry(index, out var latest))
                return;
            DropPreview();
            _preview = System.Text.Encoding.UTF8.GetString(latest.Data.Span);
            trace.Add(2L * _preview.Length);
        }

        public void Dispose()
        {
            while (_pins.TryDequeue(out var pin))
                pin.Dispose();
            DropPreview();
        }

        private void DropPreview()
        {
            if (_preview is { Length: >= 0 })
                trace.Subtract(2L * _preview.Length);
            _preview = null;
        }
    }
}

namespace StoredAfterSubtraction.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        private readonly Dictionary<int, byte[]> _recent = []; // MT1010

        public void Send()
        {
            byte[] body = blobs.Copy(1);
            trace.Add(body.Length);
            _recent[1] = body;
            trace.Subtract(body.Length);
        }
    }
}

namespace StoredAfterSubtraction.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        private readonly Dictionary<int, byte[]> _recent = []; // MT5001

        public void Send()
        {
            byte[] body = blobs.Copy(1);
            trace.Add(body.Length);
            _recent[1] = body;
            _recent.Remove(1);
            trace.Subtract(body.Length);
        }
    }
}

namespace SentAfterSubtraction.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            byte[] body = blobs.Copy(1);
            trace.Add(body.Length);
            trace.Subtract(body.Length);
            await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace SentAfterSubtraction.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            byte[] body = blobs.Copy(1); // MT2002
            trace.Add(body.Length);
            peer.Write(body);
            trace.Subtract(body.Length);
            await peer.FlushAsync(); // MT5001
            Console.WriteLine(body.Length);
        }
    }
}

namespace MovesToReservation.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            byte[] body = blobs.Copy(1);
            trace.Add(body.Length);
            trace.Subtract(body.Length);
            using var room = await trace.ReserveAsync(body.Length);
            await peer.WriteAsync(body);
        }
    }
}

namespace SentAfterReservation.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            using (await trace.ReserveAsync(body.Length))
                await peer.FlushAsync();
            await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace SentAfterReservation.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            using var room = await trace.ReserveAsync(body.Length);
            using (await trace.ReserveAsync(64))
                await peer.FlushAsync();
            await peer.WriteAsync(body);
        }
    }
}

namespace StoredAfterReservation.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        private readonly Dictionary<int, byte[]> _recent = []; // MT1010

        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            using var room = await trace.ReserveAsync(body.Length);
            await peer.WriteAsync(body);
            _recent[1] = body;
        }
    }
}

namespace StoredAfterReservation.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        private readonly Queue<byte[]> _recent = [];

        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            using var room = await trace.ReserveAsync(body.Length);
            await peer.WriteAsync(body);
            _recent.Enqueue(body);
            trace.Add(body.Length);
        }

        public void Drop() => trace.Subtract(_recent.Dequeue().Length);
    }
}

namespace RefusalIsIgnored.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            trace.TryReserve(body.Length, out var room);
            using (room)
                await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace RefusalIsIgnored.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            if (!trace.TryReserve(body.Length, out var room))
                room = await trace.ReserveAsync(body.Length);
            using (room)
                await peer.WriteAsync(body);
        }
    }
}

namespace SpilledAfterRefusal.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            if (!trace.TryReserve(body.Length, out var room))
                await File.WriteAllBytesAsync("spill", body); // MT5001
            room?.Dispose();
        }
    }
}

namespace LeftToCallback.Undecided
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public void Send(CancellationToken loop)
        {
            if (!cache.TryGetEntry(1, out var entry))
                return;
            byte[] body = entry.Data.ToArray();
            trace.Add(body.Length);
            loop.Register(state => trace.Subtract(((byte[])state!).Length), body); // MT5001
        }
    }
}

namespace TaskOutlivesReservation.Faulty
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        public Task SendAsync(Stream peer)
        {
            byte[] body = blobs.Copy(1);
            if (!trace.TryReserve(body.Length, out var room))
                return Task.CompletedTask;
            using (room)
                return peer.WriteAsync(body, 0, body.Length); // MT1010
        }
    }
}

namespace ReturnedAfterReservation.Correct
{
    public interface IBlobs
    {
        [TracksMemory]
        byte[] Copy(int id);
    }

    public sealed class Sender(IBlobs blobs, MemoryTrace trace)
    {
        public async Task<byte[]> SendAsync(Stream peer)
        {
            byte[] body = blobs.Copy(1);
            using var room = await trace.ReserveAsync(body.Length);
            await peer.WriteAsync(body);
            return body;
        }
    }
}

namespace SubtractedCopyGoesToTheCaller.Correct
{
    public sealed class Staging
    {
        [OwnsMemory(MemoryPortion.None)]
        private readonly Queue<byte[]> _blobs = [];

        [CountsMemory]
        private long _bytes;

        public void Stage([OwnsMemory] byte[] blob)
        {
            _bytes += blob.Length;
            _blobs.Enqueue(blob);
        }

        [TracksMemory]
        public byte[] Take()
        {
            var blob = _blobs.Dequeue();
            _bytes -= blob.Length;
            return blob;
        }
    }
}

namespace SizeOfAResultIsReservedInAdvance.Undecided
{
    public interface IEncoder
    {
        [TracksMemory]
        byte[] Encode(int length);
    }

    public sealed class Sender(IEncoder encoder, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(int length)
        {
            using var room = await trace.ReserveAsync(length + 8);
            var frame = encoder.Encode(length); // MT5001
            await peer.WriteAsync(frame);
        }
    }
}

namespace ResultAlsoStaysInAField.Faulty
{
    public interface IDisk
    {
        [TracksMemory]
        byte[] Read();
    }

    public sealed class Store(IDisk disk)
    {
        public byte[]? Last { get; private set; } // MT1010

        [TracksMemory]
        public byte[] Read()
        {
            var copy = disk.Read();
            Last = copy; // MT5001
            return copy;
        }
    }
}

namespace ObjectWithASizeTakesOverAnArray.Undecided
{
    public sealed class Shipment([OwnsMemory] byte[] data) // MT5001
    {
        public byte[] Data { get; } = data;

        [MemoryBytes]
        public long Size => Data.Length;
    }
}

namespace BufferIsSentAfterItsReservation.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Export(IPages pages, MemoryTrace trace)
    {
        public async Task SendAsync(System.IO.Stream output)
        {
            await using var buffer = new System.IO.MemoryStream();
            buffer.Write(pages.Get().Span);
            if (!trace.TryReserve(buffer.Capacity, out var room))
                return;
            room.Dispose();
            await buffer.CopyToAsync(output); // MT1010
        }
    }
}

namespace BufferIsSentAfterItsReservation.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Export(IPages pages, MemoryTrace trace)
    {
        public async Task SendAsync(System.IO.Stream output)
        {
            await using var buffer = new System.IO.MemoryStream();
            buffer.Write(pages.Get().Span);
            if (!trace.TryReserve(buffer.Capacity, out var room))
                return;
            using (room)
                await buffer.CopyToAsync(output);
        }
    }
}

namespace NewCopyIsSubtractedForTheOldOne.Faulty
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Outbox(IPages pages, MemoryTrace trace)
    {
        readonly Queue<byte[]> _frames = new();

        public void Push()
        {
            var frame = pages.Get().ToArray();
            if (_frames.TryDequeue(out var old))
                trace.Subtract(frame.Length); // MT2004
            _frames.Enqueue(frame);
            trace.Add(frame.Length);
        }
    }
}

namespace NewCopyIsSubtractedForTheOldOne.Correct
{
    public interface IPages
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Get();
    }

    public sealed class Outbox(IPages pages, MemoryTrace trace)
    {
        readonly Queue<byte[]> _frames = new();

        public void Push()
        {
            var frame = pages.Get().ToArray();
            if (_frames.TryDequeue(out var old))
                trace.Subtract(old.Length);
            _frames.Enqueue(frame);
            trace.Add(frame.Length);
        }
    }
}

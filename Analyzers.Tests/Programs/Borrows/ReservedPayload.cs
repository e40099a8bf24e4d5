namespace CopyIsSentAfterItsReservation.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] frame;
            using (await trace.ReserveAsync(entry.Data.Length))
            {
                frame = entry.Data.ToArray();
            }

            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace CopyIsSentAfterItsReservation.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] frame;
            using (await trace.ReserveAsync(entry.Data.Length))
            {
                frame = entry.Data.ToArray();
                await peer.WriteAsync(frame);
            }
        }
    }
}

namespace SendOutlivesTheReservation.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            _ = peer.WriteAsync(entry.Data.ToArray()); // MT1010
        }
    }
}

namespace SendOutlivesTheReservation.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            await peer.WriteAsync(entry.Data.ToArray());
        }
    }
}

namespace CopyStaysInAQueue.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        private readonly Queue<byte[]> _sent = []; // MT1010

        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            var frame = entry.Data.ToArray();
            await peer.WriteAsync(frame);
            _sent.Enqueue(frame);
        }
    }
}

namespace CopyStaysInAQueue.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        private readonly Queue<byte[]> _sent = [];

        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            var frame = entry.Data.ToArray();
            await peer.WriteAsync(frame);
            _sent.Enqueue([(byte)frame.Length]);
        }
    }
}

namespace RefusalExcusesOneKindOfEntry.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var size = 8 + entry.Data.Length;
            if (!trace.TryReserve(size, out var room) && entry.Type != 1)
                return;
            using (room)
            {
                var frame = new byte[size];
                entry.Data.CopyTo(frame);
                await peer.WriteAsync(frame); // MT1010
            }
        }
    }
}

namespace RefusalExcusesOneKindOfEntry.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var size = 8 + entry.Data.Length;
            if (!trace.TryReserve(size, out var room))
                return;
            using (room)
            {
                var frame = new byte[size];
                entry.Data.CopyTo(frame);
                await peer.WriteAsync(frame);
            }
        }
    }
}

namespace OthersCountTheCopyAfterItsReservation.Correct
{
    public sealed class Reader(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        private readonly MemoryStream _scratch = new(); // MT5001

        [TracksMemory]
        public async Task<byte[]?> ReadAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return null;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            return entry.Data.ToArray();
        }

        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            byte[] frame;
            using (await trace.ReserveAsync(entry.Data.Length))
                frame = entry.Data.ToArray();
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        public async Task SendFromScratchAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var room = await trace.ReserveAsync(entry.Data.Length);
            _scratch.Write(entry.Data.Span);
            await peer.WriteAsync(_scratch.GetBuffer());
            _scratch.SetLength(0);
        }
    }
}

namespace LengthsAreSummedInAnEarlierPass.Faulty
{
    public interface IStore
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Peek(int key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(int[] keys)
        {
            var size = keys.Sum(key => store.Peek(key).Length);
            using var room = await trace.ReserveAsync(keys.Length);
            var frame = new byte[size];
            var offset = 0;
            foreach (var key in keys)
            {
                var value = store.Peek(key);
                value.CopyTo(frame.AsMemory(offset));
                offset += value.Length;
            }

            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace LengthsAreSummedInAnEarlierPass.Correct
{
    public interface IStore
    {
        [LendsMemory]
        ReadOnlyMemory<byte> Peek(int key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(int[] keys)
        {
            var size = keys.Sum(key => store.Peek(key).Length);
            using var room = await trace.ReserveAsync(Math.Max(size, 4096));
            var frame = new byte[size];
            var offset = 0;
            foreach (var key in keys)
            {
                var value = store.Peek(key);
                value.CopyTo(frame.AsMemory(offset));
                offset += value.Length;
            }

            await peer.WriteAsync(frame);
        }
    }
}

namespace TestedLimitIsCounted.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry) || entry.Data.Length > 8192)
                return;
            trace.Add(4096);
            try
            {
                await peer.WriteAsync(entry.Data.ToArray()); // MT5001
            }
            finally
            {
                trace.Subtract(4096);
            }
        }
    }
}

namespace TestedLimitIsCounted.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry) || entry.Data.Length > 4096)
                return;
            trace.Add(4096);
            try
            {
                await peer.WriteAsync(entry.Data.ToArray()); // MT5001
            }
            finally
            {
                trace.Subtract(4096);
            }
        }
    }
}

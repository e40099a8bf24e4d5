namespace HeaderByteBeforeThePayload.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[1 + entry.Data.Length];
            Write(entry, frame);
            await peer.WriteAsync(frame); // MT1010
        }

        private static void Write(LogEntry entry, Span<byte> target)
        {
            target[0] = (byte)entry.Type;
            entry.Data.Span.CopyTo(target[1..]);
        }
    }
}

namespace HeaderByteBeforeThePayload.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[1 + entry.Data.Length];
            Write(entry, frame);
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        private static void Write(LogEntry entry, Span<byte> target)
        {
            target[0] = (byte)entry.Type;
            entry.Data.Span.CopyTo(target[1..]);
        }
    }
}

namespace TrailerByteAfterThePayload.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[entry.Data.Length + 1];
            entry.Data.CopyTo(frame);
            frame[^1] = 10;
            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace TrailerByteAfterThePayload.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[entry.Data.Length + 1];
            entry.Data.CopyTo(frame);
            frame[^1] = 10;
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }
    }
}

namespace HeaderIsFilledInALoop.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[8 + entry.Data.Length];
            for (var i = 0; i < 8; i++)
                frame[i] = (byte)(index >> (8 * i));
            entry.Data.CopyTo(frame.AsMemory(8));
            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace HeaderIsFilledInALoop.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[8 + entry.Data.Length];
            for (var i = 0; i < 8; i++)
                frame[i] = (byte)(index >> (8 * i));
            entry.Data.CopyTo(frame.AsMemory(8));
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }
    }
}

namespace HelperMakesTheArray.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = Allocate(entry.Data.Length);
            entry.Data.CopyTo(frame);
            await peer.WriteAsync(frame); // MT1010
        }

        private static byte[] Allocate(int length) => new byte[length + 4];
    }
}

namespace HelperMakesTheArray.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = Allocate(entry.Data.Length);
            entry.Data.CopyTo(frame);
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        private static byte[] Allocate(int length) => new byte[length + 4];
    }
}

namespace RecordHoldsTheArray.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var packet = new Packet(index, new byte[entry.Data.Length]);
            entry.Data.CopyTo(packet.Body);
            var frame = packet.Body;
            await peer.WriteAsync(frame); // MT1010
        }

        private sealed record Packet(long Index, byte[] Body);
    }
}

namespace RecordHoldsTheArray.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var packet = new Packet(index, new byte[entry.Data.Length]);
            entry.Data.CopyTo(packet.Body);
            var frame = packet.Body;
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        private sealed record Packet(long Index, byte[] Body);
    }
}

namespace PayloadIsMaskedByteByByte.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[entry.Data.Length];
            for (var i = 0; i < frame.Length; i++)
                frame[i] = (byte)(entry.Data.Span[i] ^ 7);
            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace PayloadIsMaskedByteByByte.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[entry.Data.Length];
            for (var i = 0; i < frame.Length; i++)
                frame[i] = (byte)(entry.Data.Span[i] ^ 7);
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }
    }
}

namespace PayloadIsEncrypted.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var cipher = System.Security.Cryptography.Aes.Create();
            var frame = cipher.EncryptCbc(entry.Data.Span, cipher.IV);
            await peer.WriteAsync(frame); // MT1010
        }
    }
}

namespace PayloadIsEncrypted.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            using var cipher = System.Security.Cryptography.Aes.Create();
            var frame = cipher.EncryptCbc(entry.Data.Span, cipher.IV);
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }
    }
}

namespace PayloadGoesToAListOfBytes.Faulty
{
    public sealed class Recorder(EntryCache cache)
    {
        public List<byte>? Last { get; private set; } // MT1010

        public void Record(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var bytes = new List<byte> { 1, 2 };
            bytes.AddRange(entry.Data.Span);
            Last = bytes;
        }
    }
}

namespace PayloadIsKeptInALongerString.Faulty
{
    public sealed class Status(EntryCache cache)
    {
        public string? Joined { get; private set; } // MT1010

        public string? Trimmed { get; private set; } // MT1010

        public void Join(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var text = Convert.ToBase64String(entry.Data.Span); // MT1008
            Joined = $"{index}: {text}";
        }

        public void Trim(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var text = System.Text.Encoding.UTF8.GetString(entry.Data.Span); // MT1008
            Trimmed = text.Trim();
        }
    }
}

namespace StringOnlyDescribesAnEntry.Correct
{
    public sealed class Status(EntryCache cache)
    {
        public string? Last { get; private set; }

        public void Describe(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Last = $"{Convert.ToHexString(entry.Data.Span[..4])} {entry.Data} " + entry;
        }
    }
}

namespace BytesAreFoldedIntoADigest.Correct
{
    public sealed class Sender(EntryCache cache, Stream peer)
    {
        public async Task SendAsync(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var digest = new byte[16];
            for (var i = 0; i < entry.Data.Length; i++)
                digest[i % 16] = (byte)(digest[i % 16] + entry.Data.Span[i]);
            await peer.WriteAsync(digest);
        }
    }
}

namespace RangeOfALentArray.Faulty
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek(string key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(string key, int offset)
        {
            var frame = store.Peek(key)[offset..];
            await peer.WriteAsync(frame); // MT1010
        }

        public async Task SendHeaderAsync(string key) => await peer.WriteAsync(store.Peek(key)[..8]);
    }
}

namespace RangeOfALentArray.Correct
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek(string key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(string key, int offset)
        {
            var frame = store.Peek(key)[offset..];
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        public async Task SendHeaderAsync(string key) => await peer.WriteAsync(store.Peek(key)[..8]);
    }
}

namespace CloneOfALentArray.Faulty
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek(string key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(string key, int offset)
        {
            var frame = (byte[])store.Peek(key).Clone();
            await peer.WriteAsync(frame); // MT1010
        }

        public async Task SendHeaderAsync(string key) => await peer.WriteAsync(store.Peek(key)[..8]);
    }
}

namespace CloneOfALentArray.Correct
{
    public interface IStore
    {
        [LendsMemory]
        byte[] Peek(string key);
    }

    public sealed class Sender(IStore store, MemoryTrace trace, Stream peer)
    {
        public async Task SendAsync(string key, int offset)
        {
            var frame = (byte[])store.Peek(key).Clone();
            using var room = await trace.ReserveAsync(frame.Length);
            await peer.WriteAsync(frame);
        }

        public async Task SendHeaderAsync(string key) => await peer.WriteAsync(store.Peek(key)[..8]);
    }
}

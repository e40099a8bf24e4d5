namespace ArrayMadeToFit.Faulty
{
    public sealed class Framer(EntryCache cache)
    {
        public async Task SendAsync(long index, Stream peer)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var frame = new byte[4 + entry.Data.Length];
            entry.Data.Span.CopyTo(frame.AsSpan(4));
            await peer.WriteAsync(frame); // MT1010
        }

        public byte[]? Read(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return null;
            var bytes = GC.AllocateUninitializedArray<byte>(entry.Data.Length);
            entry.Data.CopyTo(bytes); // MT1007
            return bytes;
        }
    }
}

namespace ArrayForABatch.Faulty
{
    public sealed class Packer(EntryCache cache, MemoryTrace trace, Queue<byte[]> packets) // MT1010
    {
        public void Unreported() => packets.Enqueue(Pack());

        public void Reported()
        {
            byte[] packet = PackAgain();
            trace.Add(packet.Length);
            packets.Enqueue(packet);
        }

        private byte[] Pack()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            var (packet, at) = (new byte[batch.TotalBytes], 0);
            foreach (var entry in batch)
            {
                entry.Data.CopyTo(packet.AsMemory(at));
                at += entry.Data.Length;
            }
            return packet;
        }

        private byte[] PackAgain()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            var packet = new byte[batch.TotalBytes];
            foreach (var entry in batch)
                entry.Data.CopyTo(packet);
            return packet;
        }
    }
}

namespace HelperFillsCallersStream.Faulty
{
    public sealed class Archiver(EntryCache cache)
    {
        public void ToFile(long index, FileStream file) => Write(index, file);

        public async Task UploadAsync(long index, Func<Stream, Task> upload)
        {
            var body = new MemoryStream();
            Write(index, body);
            await upload(body); // MT1010
        }

        private void Write(long index, Stream output)
        {
            if (cache.TryGetEntry(index, out var entry))
                output.Write(entry.Data.Span);
        }
    }
}

namespace GrowingField.Faulty
{
    public sealed class Collector(EntryCache cache)
    {
        private readonly List<byte> _list = []; // MT1010
        private readonly MemoryStream _stream = new(); // MT1010
        private readonly System.Buffers.ArrayBufferWriter<byte> _writer = new(); // MT1010
        private readonly System.IO.Pipelines.Pipe _pipe = new(); // MT1010

        public void ToList(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _list.AddRange(entry.Data.Span);
        }

        public void ToStream(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Append(entry);
        }

        public void ToWriter(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            entry.Data.Span.CopyTo(_writer.GetSpan(entry.Data.Length));
            _writer.Advance(entry.Data.Length);
        }

        public void ToPipe(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                System.Buffers.BuffersExtensions.Write(_pipe.Writer, entry.Data.Span);
        }

        private void Append(LogEntry entry) => _stream.Write(entry.Data.Span);
    }
}

namespace TextAndImmutableArray.Faulty
{
    public sealed class Audit(EntryCache cache)
    {
        private readonly System.Text.StringBuilder _text = new();
        private System.Collections.Immutable.ImmutableArray<byte> _last; // MT1010

        public string Encode(long index) =>
            cache.TryGetEntry(index, out var entry) ? Convert.ToBase64String(entry.Data.Span) : ""; // MT1007

        public void Remember(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _last = System.Collections.Immutable.ImmutableArray.Create(entry.Data.Span);
        }

        public void Print(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Console.WriteLine(System.Text.Encoding.UTF8.GetString(entry.Data.Span)); // MT1008
        }
    }
}

namespace LocalStream.Faulty
{
    public sealed class Archiver(EntryCache cache, MemoryTrace trace)
    {
        public byte[] Pack()
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            using var body = new MemoryStream();
            foreach (var entry in batch)
                body.Write(entry.Data.Span); // MT1008
            return body.ToArray(); // MT1007
        }
    }
}

namespace CallersStream.Faulty
{
    public sealed class Archiver(EntryCache cache)
    {
        public async Task UploadAsync(long index, Func<Stream, Task> upload)
        {
            var body = new MemoryStream();
            if (cache.TryGetEntry(index, out var entry))
                Codec.Write(entry, body);
            await upload(body); // MT1010
        }
    }

    public static class Codec
    {
        public static void Write(LogEntry entry, Stream output) => output.Write(entry.Data.Span);
    }
}

namespace Deserialized.Faulty
{
    public sealed record Put(string Key, byte[] Value);

    public sealed class Stage(EntryCache cache, MemoryTrace trace, Queue<Put> puts)
    {
        public void Unreported(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                puts.Enqueue(System.Text.Json.JsonSerializer.Deserialize<Put>(entry.Data.Span)!); // MT1008
        }

        public void Reported(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            var put = System.Text.Json.JsonSerializer.Deserialize<Put>(entry.Data.Span)!;
            trace.Add(put.Value.Length);
            puts.Enqueue(put);
        }
    }
}

namespace ReportedByAnyAmount.Correct
{
    public sealed class Collector(EntryCache cache, MemoryTrace trace, Queue<string> lines)
    {
        private readonly List<byte> _list = [];

        public void ByDestination(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            int before = _list.Capacity;
            _list.AddRange(entry.Data.Span);
            trace.Add(_list.Capacity - before);
        }

        public void ByScaledLength(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            string line = System.Text.Encoding.UTF8.GetString(entry.Data.Span);
            trace.Add(line.Length * sizeof(char));
            lines.Enqueue(line);
        }

        public async Task ByReservationAsync(Func<Stream, Task> upload)
        {
            using var batch = cache.CopyRange(1, 9);
            trace.Report(batch);
            using var reservation = await trace.ReserveAsync(batch.TotalBytes);
            var body = new MemoryStream();
            foreach (var entry in batch)
                body.Write(entry.Data.Span);
            await upload(body);
        }
    }
}

namespace NoNewCopy.Correct
{
    public sealed class Reader(EntryCache cache, Stream file, System.Net.Sockets.Socket socket, List<string> tags)
    {
        private readonly byte[] _scratch = new byte[4096];
        private byte[] _hash = [];

        public long Use(long index, System.Buffers.IBufferWriter<byte> writer, MemoryStream callers)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return 0;
            _hash = System.Security.Cryptography.SHA256.HashData(entry.Data.Span);
            file.Write(entry.Data.Span);
            socket.Send(entry.Data.Span);
            File.WriteAllBytes("entry.bin", entry.Data.Span);
            System.Buffers.BuffersExtensions.Write(writer, entry.Data.Span);
            callers.Write(entry.Data.Span);
            entry.Data.CopyTo(_scratch);
            Span<byte> stack = stackalloc byte[entry.Data.Length];
            entry.Data.Span.CopyTo(stack);
            tags.Add(System.Text.Encoding.ASCII.GetString(entry.Data.Span[..4]));
            tags.Add(Convert.ToHexString(entry.Data.Span.Slice(4, 8)));
            return System.Buffers.Binary.BinaryPrimitives.ReadInt64LittleEndian(entry.Data.Span);
        }
    }
}

namespace UnawaitedTask.Faulty
{
    public sealed class Mirror(EntryCache cache, Stream peer, List<Task> running) // MT1010
    {
        public void Dropped(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                _ = Task.Run(() => peer.Write(entry.Data.Span)); // MT1010
        }

        public void Stored(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                running.Add(peer.WriteAsync(entry.Data).AsTask());
        }

        public ValueTask Returned(long index) =>
            cache.TryGetEntry(index, out var entry) ? peer.WriteAsync(entry.Data) : default; // MT1010

        public void Waited(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                Task.Run(() => peer.Write(entry.Data.Span)).Wait();
        }
    }
}

namespace UnderlyingArray.Faulty
{
    public sealed class Gather(EntryCache cache, List<byte[]> arrays) // MT1010
    {
        public void Add(long index)
        {
            if (!cache.TryGetEntry(index, out var entry))
                return;
            if (System.Runtime.InteropServices.MemoryMarshal.TryGetArray(entry.Data, out var segment))
                arrays.Add(segment.Array!);
        }
    }
}

namespace LibraryWithoutModel.Correct
{
    public sealed class Tracer(EntryCache cache)
    {
        public void Tag(long index)
        {
            if (cache.TryGetEntry(index, out var entry))
                AppContext.SetData("last", entry.Data); // MT5001
        }
    }
}

namespace JsonInBuffer.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            var body = new System.Buffers.ArrayBufferWriter<byte>();
            using (var json = new System.Text.Json.Utf8JsonWriter(body))
            {
                foreach (var entry in page)
                    json.WriteBase64StringValue(entry.Data.Span);
            }
            await peer.WriteAsync(body.WrittenMemory); // MT1010
        }
    }
}

namespace JsonInBuffer.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            var body = new System.Buffers.ArrayBufferWriter<byte>();
            using (var json = new System.Text.Json.Utf8JsonWriter(body))
            {
                foreach (var entry in page)
                    json.WriteBase64StringValue(entry.Data.Span);
            }
            using var room = await trace.ReserveAsync(body.WrittenMemory.Length);
            await peer.WriteAsync(body.WrittenMemory);
        }
    }
}

namespace JsonToPeer.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            await using var json = new System.Text.Json.Utf8JsonWriter(peer);
            json.WriteBase64StringValue(page[0].Data.Span);
            await json.FlushAsync();
        }
    }
}

namespace Compressed.Faulty
{
    using System.IO.Compression;

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            using var buffer = new MemoryStream();
            await using (var zip = new GZipStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
                await zip.WriteAsync(page[0].Data); // MT1008
            byte[] body = buffer.ToArray();
            await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace CompressedAndReserved.Faulty
{
    using System.IO.Compression;

    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            using var buffer = new MemoryStream();
            await using (var zip = new GZipStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
                await zip.WriteAsync(page[0].Data); // MT1008
            byte[] body = buffer.ToArray();
            using var room = await trace.ReserveAsync(body.Length);
            await peer.WriteAsync(body);
        }
    }
}

namespace BinaryWriterInHelper.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            using var buffer = new MemoryStream();
            using var writer = new BinaryWriter(buffer);
            Append(writer, page[0]);
            await peer.WriteAsync(buffer.GetBuffer()); // MT1010
        }

        private static void Append(BinaryWriter writer, LogEntry entry) => writer.Write(entry.Data.Span);
    }
}

namespace BinaryWriterInHelper.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            using var buffer = new MemoryStream();
            using var writer = new BinaryWriter(buffer);
            Append(writer, page[0]);
            using var room = await trace.ReserveAsync(writer.BaseStream.Length);
            await peer.WriteAsync(buffer.GetBuffer());
        }

        private static void Append(BinaryWriter writer, LogEntry entry) => writer.Write(entry.Data.Span);
    }
}

namespace Serialized.Faulty
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            byte[] body = System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(new { page[0].Data });
            await peer.WriteAsync(body); // MT1010
        }
    }
}

namespace Serialized.Correct
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            byte[] body = System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(new { page[0].Index });
            await peer.WriteAsync(body);
        }
    }
}

namespace UpperLimitIsReserved.Undecided
{
    public sealed class Sender(EntryCache cache, MemoryTrace trace)
    {
        public async Task SendAsync(Stream peer)
        {
            using var page = cache.CopyRange(1, 9);
            trace.Report(page);
            using var room = await trace.ReserveAsync(65536);
            var body = new MemoryStream();
            new BinaryWriter(body).Write(page[0].Data.Span);
            await peer.WriteAsync(body.GetBuffer()); // MT5001
        }
    }
}

// A helper sends and clears the writer in every iteration, so it holds one entry at a time.
namespace BufferWriterIsFlushedByAHelper.Correct
{
    using System.Buffers;

    public sealed class TileCache
    {
        private readonly Dictionary<(int X, int Y), byte[]> _tiles = [];

        public void Put(int x, int y, byte[] png) => _tiles[(x, y)] = png;

        [LendsMemory]
        public byte[]? Find(int x, int y) => _tiles.GetValueOrDefault((x, y));
    }

    public sealed class AtlasExport(TileCache tiles)
    {
        public void Export(int width, int height, Stream output)
        {
            var frame = new ArrayBufferWriter<byte>(4096);
            for (int y = 0; y < height; y++)
            {
                for (int x = 0; x < width; x++)
                {
                    if (tiles.Find(x, y) is not { } tile)
                        continue;
                    frame.Write("TILE"u8);
                    frame.Write<byte>(tile);
                    Flush(frame, output);
                }
            }
        }

        private static void Flush(ArrayBufferWriter<byte> frame, Stream output)
        {
            output.Write(frame.WrittenSpan);
            frame.ResetWrittenCount();
        }
    }
}

// The only buffer has a constant size that does not depend on the payload, and is drained whenever it is full.
namespace FixedWindowCarriesEveryPage.Correct
{
    public sealed class PageCache
    {
        private readonly List<byte[]> _pages = [];

        public int Count => _pages.Count;

        public void Append(byte[] page) => _pages.Add(page);

        [LendsMemory]
        public ReadOnlyMemory<byte> Page(int number) => _pages[number];
    }

    public sealed class Backup(PageCache pages)
    {
        private const int SectorSize = 512;

        public void CopyTo(Stream device)
        {
            var sector = new byte[SectorSize];
            int filled = 0;
            for (int number = 0; number < pages.Count; number++)
            {
                ReadOnlySpan<byte> rest = pages.Page(number).Span;
                while (!rest.IsEmpty)
                {
                    int taken = Math.Min(rest.Length, SectorSize - filled);
                    rest[..taken].CopyTo(sector.AsSpan(filled));
                    rest = rest[taken..];
                    filled += taken;
                    if (filled < SectorSize)
                        continue;
                    device.Write(sector);
                    filled = 0;
                }
            }
            device.Write(sector, 0, filled);
        }
    }
}

// Each part is added to the trace as it is gathered, and the sum is subtracted in a finally.
namespace GatheredBytesAreCountedAsTheyGrow.Correct
{
    public sealed class PartCache
    {
        private readonly Dictionary<string, byte[]> _parts = [];

        public void Put(string name, byte[] part) => _parts[name] = part;

        [LendsMemory]
        public byte[] Get(string name) => _parts[name];
    }

    public sealed class Bundler(PartCache parts, MemoryTrace trace)
    {
        public void Bundle(IReadOnlyList<string> names, Stream response)
        {
            long counted = 0;
            using var bundle = new MemoryStream();
            try
            {
                foreach (string name in names)
                {
                    byte[] part = parts.Get(name);
                    trace.Add(part.Length);
                    counted += part.Length;
                    bundle.Write(part, 0, part.Length);
                }
                response.Write(BitConverter.GetBytes(bundle.Length));
                bundle.WriteTo(response);
            }
            finally
            {
                trace.Subtract(counted);
            }
        }
    }
}

// The local writers only stand for the caller's stream or a file, so no buffer in memory gathers the entries.
namespace LocalWritersWrapTheCallersStream.Correct
{
    using System.IO.Compression;
    using System.Text;

    public sealed class DocumentCache
    {
        private readonly Dictionary<Guid, byte[]> _documents = [];

        public void Put(Guid id, byte[] body) => _documents[id] = body;

        public bool TryGet(Guid id, [LendsMemory] out ReadOnlyMemory<byte> body)
        {
            bool found = _documents.TryGetValue(id, out var stored);
            body = stored;
            return found;
        }
    }

    public sealed class Archiver(DocumentCache documents)
    {
        public void Archive(IEnumerable<Guid> ids, Stream destination)
        {
            using var zip = new GZipStream(destination, CompressionLevel.Fastest, leaveOpen: true);
            using var writer = new BinaryWriter(zip, Encoding.UTF8, leaveOpen: true);
            foreach (Guid id in ids)
            {
                if (!documents.TryGet(id, out var body))
                    continue;
                writer.Write(body.Length);
                writer.Write(body.Span);
            }
        }

        public void ArchiveToFile(IEnumerable<Guid> ids, string path)
        {
            using var file = File.Create(path);
            Archive(ids, file);
        }
    }
}

// The buffers that outlive the loop get keys, lengths and checksums, and the hash keeps no payload.
namespace ManifestGathersOnlyNumbersAndAHash.Correct
{
    using System.Security.Cryptography;
    using System.Text;

    public sealed class ChunkCache
    {
        private readonly Dictionary<string, byte[]> _chunks = [];

        public IEnumerable<string> Keys => _chunks.Keys;

        public void Put(string key, byte[] chunk) => _chunks[key] = chunk;

        [LendsMemory]
        public byte[] Get(string key) => _chunks[key];
    }

    public sealed class Manifests(ChunkCache chunks)
    {
        public void Write(Stream file, TextWriter log)
        {
            using var whole = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            using var manifest = new MemoryStream();
            using var writer = new BinaryWriter(manifest);
            var summary = new StringBuilder();
            foreach (string key in chunks.Keys)
            {
                byte[] chunk = chunks.Get(key);
                whole.AppendData(chunk);
                writer.Write(key);
                writer.Write(chunk.Length);
                writer.Write(Checksum(chunk));
                summary.Append(key).Append(' ').Append(chunk.Length).AppendLine();
            }
            writer.Write(whole.GetHashAndReset());
            writer.Flush();
            manifest.WriteTo(file);
            log.Write(summary);
        }

        private static uint Checksum(ReadOnlySpan<byte> bytes)
        {
            uint sum = 17;
            foreach (byte value in bytes)
                sum = (sum * 31) + value;
            return sum;
        }
    }
}

// Each buffer is filled by a loop over the pieces of one entry, and is replaced or cleared before the next entry.
namespace OneEntryIsEscapedInAnInnerLoop.Correct
{
    public sealed class PacketCache
    {
        private readonly Dictionary<int, byte[]> _packets = [];

        public void Put(int id, byte[] packet) => _packets[id] = packet;

        [LendsMemory]
        public byte[] Get(int id) => _packets[id];
    }

    public sealed class SerialLink(PacketCache packets, Stream port)
    {
        private const int PieceSize = 250;

        public void Resend(Queue<int> lost)
        {
            MemoryStream framed;
            while (lost.TryDequeue(out int id))
            {
                byte[] packet = packets.Get(id);
                framed = new MemoryStream();
                for (int at = 0; at < packet.Length; at += PieceSize)
                {
                    int length = Math.Min(PieceSize, packet.Length - at);
                    framed.WriteByte((byte)length);
                    framed.Write(packet, at, length);
                }
                framed.WriteTo(port);
            }
        }

        public void ResendRaw(int[] ids)
        {
            var line = new List<byte>();
            foreach (int id in ids)
            {
                try
                {
                    line.AddRange(packets.Get(id));
                    line.Add(0xC0);
                    port.Write(System.Runtime.InteropServices.CollectionsMarshal.AsSpan(line));
                }
                finally
                {
                    line.Clear();
                }
            }
        }
    }
}

// The scratch stream is emptied at the start of each iteration, so it never has more than one entry.
namespace ScratchStreamIsResetForEachRecord.Correct
{
    using System.Buffers.Binary;

    public sealed class RecordCache
    {
        private readonly SortedDictionary<long, byte[]> _records = [];

        public long[] Sequence() => [.. _records.Keys];

        public void Put(long sequence, byte[] record) => _records[sequence] = record;

        [LendsMemory]
        public ReadOnlyMemory<byte> Read(long sequence) => _records[sequence];
    }

    public sealed class SegmentWriter(RecordCache cache)
    {
        public long Write(Stream segment, long after)
        {
            long written = 0;
            using var scratch = new MemoryStream();
            Span<byte> header = stackalloc byte[8];
            foreach (long sequence in cache.Sequence())
            {
                if (sequence <= after)
                    continue;
                scratch.Position = 0;
                scratch.SetLength(0);
                BinaryPrimitives.WriteInt64LittleEndian(header, sequence);
                scratch.Write(header);
                scratch.Write(cache.Read(sequence).Span);
                scratch.WriteTo(segment);
                written++;
            }
            return written;
        }
    }
}

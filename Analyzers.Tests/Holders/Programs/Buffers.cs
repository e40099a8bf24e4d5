// The array grows by each payload.
namespace ArrayGrowsToFit.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Assembler(ICache<byte[]> cache)
    {
        private byte[] _buffer = []; // uncounted

        public void Append(string key)
        {
            Entry<byte[]> entry = cache.Get(key);
            int offset = _buffer.Length;
            Array.Resize(ref _buffer, offset + entry.Data.Length);
            Buffer.BlockCopy(entry.Data, 0, _buffer, offset, entry.Data.Length);
        }
    }
}

// The builder keeps the encoded payload.
namespace Base64GoesToStringBuilder.Faulty
{
    using System.Text;

    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Dump(ICache<byte[]> cache)
    {
        private readonly StringBuilder _text = new(); // uncounted

        public void Append(string key) =>
            _text.Append(key).Append('=').AppendLine(Convert.ToBase64String(cache.Get(key).Data));
    }
}

// The compressed copy has no count.
namespace CompressedCopyIsKept.Faulty
{
    using System.IO.Compression;

    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Archive(ICache cache)
    {
        private readonly Dictionary<string, byte[]> _packed = []; // uncounted

        public void Pack(string key) => _packed[key] = Compress(cache.Get(key).Data);

        private static byte[] Compress(byte[] data)
        {
            using var buffer = new MemoryStream();
            using (var zip = new GZipStream(buffer, CompressionLevel.Fastest))
            {
                zip.Write(data);
            }
            return buffer.ToArray();
        }
    }
}

// Each string is counted by its length.
namespace DecodedTextIsCounted.Correct
{
    using System.Text;

    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Texts(ICache cache)
    {
        private readonly Queue<string> _texts = new();

        [CountsMemory]
        private long _bytes;

        public void Add(string key)
        {
            string text = Encoding.UTF8.GetString(cache.Get(key).Data);
            _texts.Enqueue(text);
            _bytes += 2L * text.Length;
        }

        public void Drop() => _bytes -= 2L * _texts.Dequeue().Length;
    }
}

// The size of the scratch does not depend on payload.
namespace FixedScratchIsReused.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Sender(ICache cache)
    {
        private readonly byte[] _scratch = new byte[4096];

        public void Send(string key, Stream output)
        {
            Entry entry = cache.Get(key);
            int length = Math.Min(entry.Data.Length, _scratch.Length);
            entry.Data.Span[..length].CopyTo(_scratch);
            output.Write(_scratch, 0, length);
        }
    }
}

// The list is empty when the call ends.
namespace GatherListIsClearedInFinally.Correct
{
    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Gatherer(ICache cache)
    {
        private readonly List<byte[]> _parts = []; // undecided

        public void Send(string[] keys, Stream output)
        {
            try
            {
                foreach (string key in keys)
                {
                    _parts.Add(cache.Get(key).Data);
                }
                foreach (byte[] part in _parts)
                {
                    output.Write(part);
                }
            }
            finally
            {
                _parts.Clear();
            }
        }
    }
}

// The helper copies payload to the stored writer.
namespace HelperFramesIntoBufferWriter.Faulty
{
    using System.Buffers;

    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Framer(ICache cache)
    {
        private readonly ArrayBufferWriter<byte> _frames = new(); // uncounted

        public void Append(string key) => Frame(_frames, cache.Get(key));

        private static void Frame(IBufferWriter<byte> writer, Entry entry)
        {
            writer.Write(BitConverter.GetBytes(entry.Data.Length));
            writer.Write(entry.Data.Span);
        }
    }
}

// Only the compressed length is kept.
namespace LocalCompressionGivesNumber.Correct
{
    using System.IO.Compression;

    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Estimator(ICache cache)
    {
        private readonly Dictionary<string, long> _sizes = [];

        public void Estimate(string key)
        {
            using var buffer = new MemoryStream();
            using (var zip = new GZipStream(buffer, CompressionLevel.Fastest, leaveOpen: true))
            {
                zip.Write(cache.Get(key).Data);
            }
            _sizes[key] = buffer.Length;
        }
    }
}

// The text holds keys and lengths.
namespace LogTextHasOnlyMetadata.Correct
{
    using System.Text;

    public interface IEntry
    {
        string Key { get; }
        long Version { get; }
        ReadOnlyMemory<byte> Data { get; }
    }

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(string key);
    }

    public sealed class AccessLog(ICache cache)
    {
        private readonly StringBuilder _log = new();

        public void Record(string key)
        {
            IEntry entry = cache.Get(key);
            _log.AppendLine($"{entry.Key}: {entry.Data.Length} bytes");
        }
    }
}

// The lines add up to the whole payload.
namespace ReaderLinesAreKept.Faulty
{
    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Lines(ICache cache)
    {
        private readonly List<string> _lines = []; // uncounted

        public void Load(string key)
        {
            using var reader = new StreamReader(new MemoryStream(cache.Get(key).Data));
            while (reader.ReadLine() is string line)
            {
                _lines.Add(line);
            }
        }
    }
}

// The rented array goes back within the call.
namespace RentedScratchIsReturned.Correct
{
    using System.Buffers;

    public sealed class Entry(string key, long version, byte[] data)
    {
        public string Key { get; } = key;
        public long Version { get; } = version;
        public byte[] Data { get; } = data;
    }

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Sender(ICache cache)
    {
        public void Send(string key, Stream output)
        {
            Entry entry = cache.Get(key);
            byte[] scratch = ArrayPool<byte>.Shared.Rent(entry.Data.Length);
            try
            {
                entry.Data.CopyTo(scratch, 0);
                output.Write(scratch, 0, entry.Data.Length);
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(scratch);
            }
        }
    }
}

// The hash state has a constant size.
namespace RunningHashKeepsNoPayload.Correct
{
    using System.Security.Cryptography;

    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Digest(ICache cache) : IDisposable
    {
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

        public void Add(string key) => _hash.AppendData(cache.Get(key).Data.Span);

        public void Dispose() => _hash.Dispose();
    }
}

// The set keeps the decoded text in pieces.
namespace SplitWordsAreKept.Faulty
{
    using System.Text;

    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Vocabulary(ICache cache)
    {
        private readonly HashSet<string> _words = []; // uncounted

        public void Learn(string key)
        {
            string text = Encoding.UTF8.GetString(cache.Get(key).Data.Span);
            _words.UnionWith(text.Split(' '));
        }
    }
}

// The stream grows with every entry.
namespace StreamAccumulatesPayload.Faulty
{
    public interface IEntry
    {
        string Key { get; }
        long Version { get; }
        ReadOnlyMemory<byte> Data { get; }
    }

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(string key);
    }

    public sealed class Batcher(ICache cache)
    {
        private readonly MemoryStream _batch = new(); // uncounted

        public void Append(string key) => _batch.Write(cache.Get(key).Data.Span);
    }
}

// The growth of the stream is counted.
namespace StreamGrowthIsCounted.Correct
{
    public interface IEntry
    {
        string Key { get; }
        long Version { get; }
        ReadOnlyMemory<byte> Data { get; }
    }

    public interface ICache
    {
        [LendsMemory]
        IEntry Get(string key);
    }

    public sealed class Batcher(ICache cache)
    {
        private MemoryStream _batch = new();

        [CountsMemory]
        private long _bytes;

        public void Append(string key)
        {
            long before = _batch.Length;
            _batch.Write(cache.Get(key).Data.Span);
            _bytes += _batch.Length - before;
        }

        public void Flush(Stream output)
        {
            _batch.WriteTo(output);
            _batch = new MemoryStream();
            _bytes = 0;
        }
    }
}

// The bytes go to a file.
namespace WriterFieldWrapsFile.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Journal(ICache<byte[]> cache, string path) : IDisposable
    {
        private readonly BinaryWriter _writer = new(File.Create(path));

        public void Append(string key) => _writer.Write(cache.Get(key).Data);

        public void Dispose() => _writer.Dispose();
    }
}

// A reused builder and a rented buffer both keep their copy.
namespace ReusedAndRentedBuffers.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Writer(ICache cache)
    {
        private readonly System.Text.StringBuilder _text = new(); // uncounted
        private readonly List<System.Buffers.IMemoryOwner<byte>> _rented = []; // uncounted

        public void Encode(int id) => _text.Clear().Append(Convert.ToBase64String(cache.Get(id).Data));

        public void Capture(int id)
        {
            byte[] data = cache.Get(id).Data;
            var owner = System.Buffers.MemoryPool<byte>.Shared.Rent(data.Length);
            data.CopyTo(owner.Memory);
            _rented.Add(owner);
        }
    }
}

namespace OnlyAStreamWithoutAnArrayGrows.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Framer(ICache cache)
    {
        private readonly MemoryStream _frame = new(new byte[1500]);
        private readonly MemoryStream _log = new(1500); // uncounted

        public void Write(int id)
        {
            new BinaryWriter(_frame).Write(cache.Get(id).Data);
            _log.Write(cache.Get(id).Data);
        }
    }
}

// Neither buffer is a holder, but each passes the bytes on.
namespace CopyOutOfAScratchBuffer.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        private readonly byte[] _scratch = new byte[4096];
        private readonly List<byte[]> _images = []; // uncounted
        private readonly MemoryStream _tee = new(); // uncounted

        public void Snapshot()
        {
            Fill(_scratch);
            _images.Add(_scratch.ToArray());
        }

        public void Read(Span<byte> buffer)
        {
            Fill(buffer);
            _tee.Write(buffer);
        }

        private void Fill(Span<byte> target) => cache.Get(1).Data.CopyTo(target);
    }
}

// Each frame is as large without the bytes.
namespace NewObjectHasAFixedArray.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Frame
    {
        public byte[] Data { get; } = new byte[4096];
    }

    public sealed class Journal(ICache cache)
    {
        private readonly List<Frame> _frames = []; // uncounted

        public void Log()
        {
            var frame = new Frame();
            cache.Get(1).Data.CopyTo(frame.Data, 0);
            _frames.Add(frame);
        }
    }
}

// The helper seems to insert elements, but the array does not grow.
namespace GenericHelperCopiesIntoAScratchBuffer.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        private readonly byte[] _scratch = new byte[4096];

        public void Read() => Move<byte>(cache.Get(1).Data, _scratch);

        private static void Move<T>(Memory<T> from, Memory<T> to) => from.CopyTo(to);
    }
}

// Only a small constant makes the piece minor, and only if the helper takes it as it is.
namespace CallerChoosesTheLength.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Index(ICache cache)
    {
        private readonly List<byte[]> _keys = [];
        private readonly List<byte[]> _rows = []; // uncounted
        private readonly List<byte[]> _blocks = []; // uncounted

        public void Add()
        {
            var page = cache.Get(1);
            _keys.Add(Take(page, 16));
            _rows.Add(Take(page, 4096));
            _blocks.Add(TakeBlocks(page, 16));
        }

        private static byte[] Take(Page page, int count) => page.Data.AsSpan(0, count).ToArray();

        private static byte[] TakeBlocks(Page page, int count)
        {
            count *= 512;
            return page.Data[..count];
        }
    }
}

// The end is at most 32 bytes after the start.
namespace EndClampedByMin.Correct
{
    public sealed record Page(int Id, byte[] Data);

    public sealed class Cache
    {
        private readonly Dictionary<int, Page> _map = [];

        [CountsMemory]
        private long _bytes;

        [LendsMemory]
        public Page Get(int id) => _map[id];

        public void Load(int id, byte[] data)
        {
            var page = new Page(id, data);
            _map.Add(id, page);
            _bytes += page.Data.Length;
        }

        public void Evict(int id)
        {
            if (!_map.Remove(id, out var old))
                return;
            _bytes -= old.Data.Length;
        }
    }

    public sealed class KeyIndex(Cache cache)
    {
        private readonly List<byte[]> _keys = [];

        public void Add(int id)
        {
            byte[] data = cache.Get(id).Data;
            int start = Array.IndexOf(data, (byte)':') + 1;
            int end = Math.Min(data.Length, start + 32);
            _keys.Add(data.AsSpan(start, end - start).ToArray());
        }
    }
}

// The address of an element stands for its buffer. The key has only sixteen bytes.
namespace CopiesThroughAddresses.Faulty
{
    using System.Runtime.CompilerServices;
    using System.Runtime.InteropServices;

    public sealed unsafe class Frame(IntPtr address, int length)
    {
        public Span<byte> Data => new((void*)address, length);
    }

    public interface IPool
    {
        [LendsMemory]
        Frame Pin(int id);
    }

    public sealed unsafe class Reader(IPool pool)
    {
        private byte[]? _fixed; // uncounted
        private byte[]? _block; // uncounted
        private byte[]? _marshalled; // uncounted
        private byte[]? _viewed; // uncounted
        private byte[]? _key;

        public void Read(int size)
        {
            var page = pool.Pin(1).Data;
            var block = new byte[size];
            var marshalled = new byte[size];
            fixed (byte* start = &page[4])
            {
                _fixed = new Span<byte>(start, size).ToArray();
                Marshal.Copy((IntPtr)start, marshalled, 0, size);
            }
            Unsafe.CopyBlock(ref block[0], ref MemoryMarshal.GetReference(page), (uint)size);
            _block = block;
            _marshalled = marshalled;
            _viewed = MemoryMarshal.CreateSpan(ref page[0], size).ToArray();
            _key = MemoryMarshal.CreateSpan(ref page[0], 16).ToArray();
        }
    }
}

// Only one of the views is the whole block.
namespace NativeEntryHasASmallKey.Faulty
{
    public sealed unsafe class Block(IntPtr address, int length)
    {
        public Span<byte> Data => new(address.ToPointer(), length);
        public Span<byte> Key => new((void*)address, 16);
    }

    public interface IBlocks
    {
        [LendsMemory]
        Block Get(int id);
    }

    public sealed class Manifest(IBlocks cache)
    {
        private byte[]? _key;
        private byte[]? _data; // uncounted

        public void Load() => (_key, _data) = (cache.Get(1).Key.ToArray(), cache.Get(1).Data.ToArray());
    }
}

// Each result has nearly all the bytes.
namespace SmallCountIsWhatIsLeftOut.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        private byte[]? _body; // uncounted
        private string? _text; // uncounted
        private string[]? _halves; // uncounted

        public void Read()
        {
            var data = cache.Get(1).Data;
            _body = data.Skip(4).SkipLast(2).ToArray();
            _text = System.Text.Encoding.UTF8.GetString(data).Remove(0, 3);
            _halves = System.Text.Encoding.UTF8.GetString(data).Split(':', 2);
        }
    }
}

// The helper also copies the rest, and a short view keeps its whole copy.
namespace SmallLengthHoldsForOnlyOneWay.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        private byte[]? _joined; // uncounted
        private ReadOnlyMemory<byte> _head; // uncounted

        public void Read() => (_joined, _head) = (Join(cache.Get(1).Data, 16), Head(cache.Get(1).Data.ToArray(), 16));

        private static ReadOnlyMemory<byte> Head(byte[] data, int count) => data.AsMemory(0, count);

        private static byte[] Join(byte[] data, int count)
        {
            var all = new MemoryStream();
            all.Write(data, 0, count);
            all.Write(data, count, data.Length - count);
            return all.ToArray();
        }
    }
}

// Only eight bytes fit into it.
namespace ScratchBufferIsSmall.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache)
    {
        private readonly byte[] _tag = new byte[8];
        private readonly List<byte[]> _tags = [];

        public void Read()
        {
            Fill(_tag);
            _tags.Add(_tag.ToArray());
        }

        private void Fill(Span<byte> target) => cache.Get(1).Data.AsSpan(0, target.Length).CopyTo(target);
    }
}

// The start depends on the page size, but no small constant limits the length.
namespace RestOfAPageIsNoSmallPiece.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Reader(ICache cache, int pageSize)
    {
        private byte[]? _rest; // uncounted

        public void Read(int position, int count)
        {
            var offset = position % pageSize;
            _rest = cache.Get(1).Data.AsSpan(offset, Math.Min(count, pageSize - offset)).ToArray();
        }
    }
}

namespace FileContentIsNoCopyOfItsPath.Correct
{
    public interface ICache
    {
        [LendsMemory]
        byte[] Get(int id);
    }

    public sealed class Loader(ICache cache)
    {
        private readonly List<byte[]> _files = [];
        private readonly List<string> _texts = [];

        public void Load(int id)
        {
            var name = Convert.ToHexString(cache.Get(id));
            using var file = new FileStream(name, FileMode.Open);
            var content = new byte[file.Length];
            file.ReadExactly(content);
            _files.Add(content);
            using var reader = new StreamReader(name);
            _texts.Add(reader.ReadToEnd());
        }
    }
}

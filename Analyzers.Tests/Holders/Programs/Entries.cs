// Deconstruction hands the payload to the map.
namespace DeconstructedPayloadIsKept.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Versions(ICache cache)
    {
        private readonly SortedList<long, ReadOnlyMemory<byte>> _versions = []; // uncounted

        public void Save(string key)
        {
            var (_, version, data) = cache.Get(key);
            _versions[version] = data;
        }
    }
}

// The static map has no count.
namespace GenericValueGoesToStatic.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Assets(ICache<byte[]> cache)
    {
        private static readonly ConcurrentDictionary<string, byte[]> Loaded = new(); // uncounted

        public void Load(string key)
        {
            Loaded.TryAdd(key, cache.Get(key).Data);
        }
    }
}

// A hash has a small constant size.
namespace HashIsKeptAsTag.Correct
{
    using System.Security.Cryptography;

    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Tags(ICache cache)
    {
        private readonly Dictionary<string, string> _tags = [];

        public void Refresh(string key)
        {
            byte[] hash = SHA256.HashData(cache.Get(key).Data.Span);
            _tags[key] = Convert.ToHexString(hash);
        }
    }
}

// The slice keeps the payload alive.
namespace InterfacePayloadIsSliced.Faulty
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

    public sealed class Bodies(ICache cache)
    {
        private readonly Dictionary<string, ReadOnlyMemory<byte>> _bodies = []; // uncounted

        public void Load(string key)
        {
            _bodies[key] = cache.Get(key).Data[8..];
        }
    }
}

// Only the key of an entry is kept.
namespace KeysOfHitsAreKept.Correct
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

    public sealed class HotKeys(ICache cache)
    {
        private readonly HashSet<string> _keys = [];

        public void Touch(string key)
        {
            Entry entry = cache.Get(key);
            _keys.Add(entry.Key);
        }
    }
}

// The query ends in keys.
namespace LargestEntryGivesOnlyItsKey.Correct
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

    public sealed class Ranking(ICache cache)
    {
        public List<string> Largest { get; private set; } = [];

        public void Rank(string[] keys)
        {
            var sorted = keys.Select(cache.Get).OrderByDescending(entry => entry.Data.Length);
            Largest = sorted.Take(10).Select(entry => entry.Key).ToList();
        }
    }
}

// The property keeps the whole entry.
namespace LastEntryIsRemembered.Faulty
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

    public sealed class Reader(ICache cache)
    {
        public Entry? Last { get; private set; } // uncounted

        public int Read(string key)
        {
            Last = cache.Get(key);
            return Last.Data.Length;
        }
    }
}

// One piece of four bytes is minor.
namespace MagicBytesAreKept.Correct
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

    public sealed class Sniffer(ICache cache)
    {
        public byte[] Magic { get; private set; } = [];

        public void Sniff(string key)
        {
            Magic = cache.Get(key).Data.AsSpan(0, 4).ToArray();
        }
    }
}

// The record has a key and numbers only.
namespace MetadataIsCopiedToRecord.Correct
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

    public sealed record Info(string key, long Version, int Size);

    public sealed class Catalog(ICache cache)
    {
        private readonly List<Info> _rows = [];

        public void Index(string key)
        {
            IEntry entry = cache.Get(key);
            _rows.Add(new Info(entry.Key, entry.Version, entry.Data.Length));
        }
    }
}

// A deserialized object is minor.
namespace ParsedSettingsAreKept.Correct
{
    using System.Text.Json;

    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed record Settings(string Theme, string[] Features);

    public sealed class Loader(ICache<byte[]> cache)
    {
        public Settings? Current { get; private set; }

        public void Reload(string key)
        {
            Current = JsonSerializer.Deserialize<Settings>(cache.Get(key).Data);
        }
    }
}

// The method exposes the buffer of a cached blob.
namespace PayloadComesFromEntryMethod.Faulty
{
    public interface IBlob
    {
        ReadOnlyMemory<byte> GetContent();
    }

    public interface IBlobs
    {
        bool TryGet(string key, [LendsMemory] out IBlob blob);
    }

    public sealed class Undo(IBlobs cache)
    {
        private readonly Stack<ReadOnlyMemory<byte>> _states = new(); // uncounted

        public void Save(string key)
        {
            if (cache.TryGet(key, out IBlob blob))
            {
                _states.Push(blob.GetContent());
            }
        }
    }
}

// Each slot refers to cached bytes.
namespace StructEntriesFillRing.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class History(ICache cache)
    {
        private readonly Entry[] _ring = new Entry[64]; // uncounted

        private int _next;

        public void Visit(string key)
        {
            _ring[_next] = cache.Get(key);
            _next = (_next + 1) % _ring.Length;
        }
    }
}

// The text is the payload of an entry without buffers.
namespace TextEntryIsKept.Faulty
{
    public sealed record Template(string Text);

    public interface ITemplates
    {
        [LendsMemory]
        Template? Find(string key);
    }

    public sealed class Renderer(ITemplates cache)
    {
        private readonly List<string> _parts = []; // uncounted

        public void Include(string key)
        {
            if (cache.Find(key) is Template template)
            {
                _parts.Add(template.Text);
            }
        }
    }
}

// The new entry takes only metadata from the cached one.
namespace TombstoneHasNoPayload.Correct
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

    public sealed class Deletions(ICache cache)
    {
        private readonly List<Entry> _tombstones = [];

        public void Delete(string key)
        {
            Entry entry = cache.Get(key);
            _tombstones.Add(new Entry(entry.Key, entry.Version + 1, []));
        }
    }
}

// The stored entry comes from the caller.
namespace UncachedEntryOfSameTypeIsKept.Correct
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

    public sealed class Writes(ICache cache)
    {
        private readonly Queue<Entry> _pending = new();

        public void Write(Entry incoming)
        {
            Entry current = cache.Get(incoming.Key);
            if (!current.Data.SequenceEqual(incoming.Data))
            {
                _pending.Enqueue(incoming);
            }
        }
    }
}

// The payload is replaced before the struct is stored.
namespace WithExpressionDropsPayload.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Headers(ICache cache)
    {
        private readonly List<Entry> _headers = [];

        public void Remember(string key)
        {
            _headers.Add(cache.Get(key) with { Data = default });
        }
    }
}

// The renamed entry still has its bytes.
namespace WithExpressionKeepsPayload.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Renames(ICache cache)
    {
        private readonly List<Entry> _renamed = []; // uncounted

        public void Rename(string key, string target)
        {
            _renamed.Add(cache.Get(key) with { Key = target });
        }
    }
}

namespace NameIsParsedByAReader.Correct
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Catalog(ICache cache)
    {
        private readonly HashSet<string> _tables = [];

        public void Load(int id) => _tables.Add(ReadName(new(new MemoryStream(cache.Get(id).Data))));

        private static string ReadName(BinaryReader reader) =>
            System.Text.Encoding.UTF8.GetString(reader.ReadBytes(reader.ReadInt32()));
    }
}

namespace LibraryObjectBesideTheBuffer.Undecided
{
    public sealed record Chunk(byte[] Blocks, List<LogEntry> Notes);

    public interface ICache
    {
        [LendsMemory]
        Chunk Get(int id);
    }

    public sealed class Editor(ICache cache)
    {
        private readonly List<LogEntry> _seen = []; // undecided

        public void Read(int id) => _seen.Add(cache.Get(id).Notes[0]);

        public void Move(int from, int to) => cache.Get(to).Notes.Add(cache.Get(from).Notes[0]);
    }
}

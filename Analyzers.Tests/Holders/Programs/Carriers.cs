// Only the box with the key is stored.
namespace BoxTypeHasTwoUses.Correct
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

    public sealed record Box<T>(T Value);

    public sealed class Sender(ICache cache)
    {
        private readonly List<Box<string>> _sent = [];

        public void Send(string key, Stream output)
        {
            var body = new Box<byte[]>(cache.Get(key).Data);
            output.Write(body.Value);
            _sent.Add(new Box<string>(key));
        }
    }
}

// Boxing keeps the payload.
namespace BoxedEntryEntersPropertyBag.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Diagnostics(ICache cache)
    {
        public Dictionary<string, object> Properties { get; } = []; // uncounted

        public void Attach(string key) => Properties["entry"] = cache.Get(key);
    }
}

// The summary does not capture its parameter.
namespace ConstructorKeepsOnlyNumbers.Correct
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

    public sealed class Summary(IEntry entry)
    {
        public int Lines { get; } = entry.Data.Span.Count((byte)10);
    }

    public sealed class Report(ICache cache)
    {
        private readonly List<Summary> _rows = [];

        public void Add(string key) => _rows.Add(new Summary(cache.Get(key)));
    }
}

// The size of each envelope is counted.
namespace EnvelopeComputesItsSize.Correct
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

    public sealed record Envelope(string Peer, ReadOnlyMemory<byte> Body)
    {
        public long Size => Body.Length + 32;
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Envelope> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key, string peer)
        {
            var envelope = new Envelope(peer, cache.Get(key).Data);
            _queue.Enqueue(envelope);
            _bytes += envelope.Size;
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Size;
    }
}

// The new list replaces the field.
namespace ImmutableHistoryGrows.Faulty
{
    using System.Collections.Immutable;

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

    public sealed class History(ICache cache)
    {
        private ImmutableList<IEntry> _entries = []; // uncounted

        public void Record(string key) => _entries = _entries.Add(cache.Get(key));
    }
}

// The stored job has cached input.
namespace InitializerFillsStoredJob.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Job
    {
        public required byte[] Input { get; set; }
    }

    public sealed class Planner(ICache<byte[]> cache)
    {
        private readonly List<Job> _jobs = []; // uncounted

        public void Plan(string key) => _jobs.Add(new Job { Input = cache.Get(key).Data });
    }
}

// The local list belongs to the map.
namespace InnerListIsFilledThroughAlias.Faulty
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

    public sealed class Mailboxes(ICache cache)
    {
        private readonly Dictionary<int, List<Entry>> _byPeer = []; // uncounted

        public void Post(int peer, string key)
        {
            if (!_byPeer.TryGetValue(peer, out var list))
            {
                _byPeer[peer] = list = [];
            }
            list.Add(cache.Get(key));
        }
    }
}

// The builder is local.
namespace LocalBuilderEndsWithCall.Correct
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

    public sealed class Builder
    {
        private readonly List<byte[]> _parts = [];

        public Builder Add(byte[] part)
        {
            _parts.Add(part);
            return this;
        }

        public void WriteTo(Stream output) => _parts.ForEach(part => output.Write(part));
    }

    public sealed class Sender(ICache cache)
    {
        public void Send(string key, Stream output) => new Builder().Add(cache.Get(key).Data).WriteTo(output);
    }
}

// The built array outlives its builder.
namespace LocalBuilderResultIsStored.Faulty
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

    public sealed class Builder
    {
        private readonly List<byte[]> _parts = [];

        public void Add(byte[] part) => _parts.Add(part);

        public byte[][] Build() => [.. _parts];
    }

    public sealed class Bundler(ICache cache)
    {
        public byte[][] Bundle { get; private set; } = []; // uncounted

        public void Rebuild(string[] keys)
        {
            var builder = new Builder();
            foreach (string key in keys)
            {
                builder.Add(cache.Get(key).Data);
            }
            Bundle = builder.Build();
        }
    }
}

// The merger and its heap are local.
namespace LocalHeapMergesEntries.Correct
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

    public sealed class Merger
    {
        private readonly PriorityQueue<Entry, long> _heap = new();

        public void Add(Entry entry) => _heap.Enqueue(entry, entry.Version);

        public void Drain(Stream output)
        {
            while (_heap.Count > 0)
            {
                output.Write(_heap.Dequeue().Data);
            }
        }
    }

    public sealed class Compactor(ICache cache)
    {
        public void Compact(string[] keys, Stream output)
        {
            var merger = new Merger();
            foreach (string key in keys)
            {
                merger.Add(cache.Get(key));
            }
            merger.Drain(output);
        }
    }
}

// The reader dies with the call.
namespace LocalReaderAdvances.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Reader(ReadOnlyMemory<byte> data)
    {
        private ReadOnlyMemory<byte> _rest = data;

        public byte Next()
        {
            byte value = _rest.Span[0];
            _rest = _rest[1..];
            return value;
        }
    }

    public sealed class Parser(ICache cache)
    {
        public int Kind { get; private set; }

        public void Parse(string key) => Kind = new Reader(cache.Get(key).Data).Next();
    }
}

// The queue keeps payload two records deep.
namespace NestedRecordsAreQueued.Faulty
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

    public sealed record Body(byte[] Bytes);

    public sealed record Message(string Peer, Body Body);

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Message> _queue = new(); // uncounted

        public void Post(string key, string peer) => _queue.Enqueue(new Message(peer, new Body(cache.Get(key).Data)));
    }
}

// Each open reader captures payload.
namespace ReaderIsStored.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Reader(ReadOnlyMemory<byte> data)
    {
        public byte At(int offset) => data.Span[offset];
    }

    public sealed class Files(ICache cache)
    {
        private readonly Dictionary<int, Reader> _open = []; // uncounted

        public void Open(int handle, string key) => _open[handle] = new Reader(cache.Get(key).Data);
    }
}

// A ref struct stays on the stack.
namespace RefStructWrapsPayload.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public readonly ref struct Row(ReadOnlySpan<byte> data)
    {
        private readonly ReadOnlySpan<byte> _data = data;

        public Guid Id => new(_data[..16]);
    }

    public sealed class Scanner(ICache cache)
    {
        private readonly List<Guid> _ids = [];

        public void Scan(string key) => _ids.Add(new Row(cache.Get(key).Data.Span).Id);
    }
}

// Only the status outlives the context.
namespace RequestContextIsLocal.Correct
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

    public sealed class Context
    {
        public byte[] Body { get; set; } = [];
        public string Status { get; set; } = "new";
    }

    public sealed class Pipeline(ICache cache)
    {
        private readonly List<string> _statuses = [];

        private void Fill(Context context, string key)
        {
            context.Body = cache.Get(key).Data;
            context.Status = "hit";
        }

        public void Run(string key, Stream output)
        {
            var context = new Context();
            Fill(context, key);
            output.Write(context.Body);
            _statuses.Add(context.Status);
        }
    }
}

// The payload half of the tuple is transient.
namespace TupleGivesOnlyItsLabel.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Exporter(ICache<byte[]> cache)
    {
        private readonly List<string> _labels = [];

        private (string Label, byte[] Body) Load(string key) => (key.Trim(), cache.Get(key).Data);

        public void Export(string key, Stream output)
        {
            var (label, body) = Load(key);
            output.Write(body);
            _labels.Add(label);
        }
    }
}

// Retries keep their bodies uncounted.
namespace TupleWaitsInPriorityQueue.Faulty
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

    public sealed class Retries(ICache cache)
    {
        private readonly PriorityQueue<(int Attempt, ReadOnlyMemory<byte> Body), DateTime> _due = new(); // uncounted

        public void Schedule(string key, DateTime when) => _due.Enqueue((1, cache.Get(key).Data), when);
    }
}

// The context only carries the bytes to its creator, whose field keeps them.
namespace ContextIsFilledByAStage.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Context
    {
        public byte[]? Body { get; set; }
    }

    public sealed class Pipeline(ICache cache)
    {
        private byte[]? _last; // uncounted

        public void Load(Context context) => context.Body = cache.Get(1).Data;

        public void Run()
        {
            var context = new Context();
            Load(context);
            _last = context.Body;
        }
    }
}

// Any catch block may keep the exception.
namespace ExceptionCarriesTheEntry.Undecided
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class CorruptPageException(Page page) : Exception
    {
        public Page Page => page;
    }

    public sealed class Verifier(ICache cache)
    {
        public void Reject(int id) => throw new CorruptPageException(cache.Get(id)); // undecided
    }
}

// The records are copied from a field that the base class has set.
namespace ConstructorReadsBackThroughAMethod.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public abstract class Block(byte[] raw)
    {
        protected byte[] Raw { get; } = raw;
    }

    public sealed class Leaf : Block
    {
        public Leaf(byte[] raw)
            : base(raw) => Parse();

        public List<byte[]> Records { get; } = [];

        private void Parse() => Records.Add(Raw[8..]);
    }

    public sealed class Table(ICache cache)
    {
        private readonly List<byte[]> _rows = []; // uncounted

        public void Load() => _rows.AddRange(new Leaf(cache.Get(1).Data).Records);
    }
}

// The clone refers to the same array.
namespace MemberwiseCloneSharesThePayload.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Packet
    {
        public byte[]? Body { get; init; }

        public Packet Clone() => (Packet)MemberwiseClone();
    }

    public sealed class Bridge(ICache cache)
    {
        private readonly List<Packet> _sent = []; // uncounted

        public void Send() => _sent.Add(new Packet { Body = cache.Get(1).Data }.Clone());
    }
}

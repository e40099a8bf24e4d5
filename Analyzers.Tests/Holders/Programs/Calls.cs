// The audit trail keeps what passes through.
namespace AuditIsThreeCallsAway.Faulty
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

    public sealed class Audit
    {
        private readonly List<byte[]> _trail = []; // uncounted

        public void Record(byte[] body) => _trail.Add(body);
    }

    public sealed class Router(Audit audit)
    {
        public void Route(Entry entry) => Inspect(entry.Data);

        private void Inspect(byte[] body) => audit.Record(body);
    }

    public sealed class Gateway(ICache cache, Router router)
    {
        public void Serve(string key) => router.Route(cache.Get(key));
    }
}

// A helper counts the entry.
namespace CalleeCountsWhatCallerStores.Correct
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

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<IEntry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            IEntry entry = cache.Get(key);
            _queue.Enqueue(entry);
            Charge(entry);
        }

        private void Charge(IEntry entry) => _bytes += entry.Data.Length;

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// The only caller counts the entry.
namespace CallerCountsWhatHelperStores.Correct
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

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            _bytes += entry.Data.Length;
            Store(entry);
        }

        private void Store(Entry entry) => _queue.Enqueue(entry);

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// A limit on elements counts no bytes.
namespace ExtensionAddsToBoundedQueue.Faulty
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

    internal static class Queues
    {
        public static void Push<T>(this Queue<T> queue, T item, int limit)
        {
            queue.Enqueue(item);
            if (queue.Count > limit)
            {
                queue.Dequeue();
            }
        }
    }

    public sealed class Recent(ICache cache)
    {
        private readonly Queue<Entry> _queue = new(); // uncounted

        public void Visit(string key) => _queue.Push(cache.Get(key), 100);
    }
}

// The weight comes from the payload.
namespace ExtensionComputesWeight.Correct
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

    internal static class Weights
    {
        public static long Weight(this Entry entry) => 48L + entry.Data.Length;
    }

    public sealed class Outbox(ICache cache)
    {
        private readonly Queue<Entry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            _bytes += entry.Weight();
            _queue.Enqueue(entry);
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Weight();
    }
}

// The destination list is local to the caller.
namespace HelperFillsLocalList.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Totals(ICache<byte[]> cache)
    {
        private void Collect(string[] keys, List<byte[]> target)
        {
            foreach (string key in keys)
            {
                target.Add(cache.Get(key).Data);
            }
        }

        public long Measure(string[] keys)
        {
            List<byte[]> parts = [];
            Collect(keys, parts);
            return parts.Sum(part => part.LongLength);
        }
    }
}

// Only the caller's own bytes are stored.
namespace IdentityHelperHasTwoCallers.Correct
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

    public sealed class Signer(ICache cache)
    {
        public byte[] Salt { get; private set; } = [];

        private static T Require<T>(T? value)
            where T : class => value ?? throw new ArgumentNullException(nameof(value));

        public void Configure(byte[] salt) => Salt = Require(salt);

        public void Send(string key, Stream output) => output.Write(Require(cache.Get(key).Data));
    }
}

// The sink counts everything that it keeps.
namespace ImplementationCountsItsQueue.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public interface ISink
    {
        void Accept(Entry entry);
    }

    public sealed class Outbox : ISink
    {
        private readonly Queue<Entry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Accept(Entry entry)
        {
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }

    public sealed class Publisher(ICache cache, ISink sink)
    {
        public void Publish(string key) => sink.Accept(cache.Get(key));
    }
}

// The yielded entries stay in the list.
namespace IteratorFeedsStoredList.Faulty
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

    public sealed class Prefetcher(ICache cache)
    {
        private readonly List<IEntry> _ready = []; // uncounted

        public void Warm(string[] keys) => _ready.AddRange(Scan(keys));

        private IEnumerable<IEntry> Scan(string[] keys)
        {
            foreach (string key in keys)
            {
                yield return cache.Get(key);
            }
        }
    }
}

// Each chunk is written within the call.
namespace IteratorIsConsumedAtOnce.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Chunker(ICache cache)
    {
        private static IEnumerable<ReadOnlyMemory<byte>> Split(ReadOnlyMemory<byte> data)
        {
            for (int i = 0; i < data.Length; i += 512)
            {
                yield return data.Slice(i, Math.Min(512, data.Length - i));
            }
        }

        public void Send(string key, Stream output)
        {
            foreach (var chunk in Split(cache.Get(key).Data))
            {
                output.Write(chunk.Span);
            }
        }
    }
}

// The recording sink never gets cached bytes.
namespace KnownReceiverOnlyWrites.Correct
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

    public interface ISink
    {
        void Accept(Entry entry);
    }

    public sealed class Recorder : ISink
    {
        private readonly List<Entry> _seen = [];

        public void Accept(Entry entry) => _seen.Add(entry);
    }

    public sealed class Printer(Stream output) : ISink
    {
        public void Accept(Entry entry) => output.Write(entry.Data);
    }

    public sealed class Exporter(ICache cache)
    {
        public void Export(string key, Stream output)
        {
            ISink sink = new Printer(output);
            sink.Accept(cache.Get(key));
        }
    }
}

// The recorder has no count of its own.
namespace OneOfTwoSinksDoesNotCount.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public interface ISink
    {
        void Accept(Entry entry);
    }

    public sealed class Outbox : ISink
    {
        private readonly Queue<Entry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Accept(Entry entry)
        {
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }

    public sealed class Recorder : ISink
    {
        private readonly List<Entry> _seen = []; // uncounted

        public void Accept(Entry entry) => _seen.Add(entry);
    }

    public sealed class Publisher(ICache cache, ISink sink)
    {
        public void Publish(string key) => sink.Accept(cache.Get(key));
    }
}

// The helper writes payload to a field.
namespace OutParameterWritesField.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Viewer(ICache<byte[]> cache)
    {
        private byte[] _body = []; // uncounted

        public int Length => _body.Length;

        public void Open(string key) => Load(key, out _body);

        private void Load(string key, out byte[] body) => body = cache.Get(key).Data;
    }
}

// Only the name is written to a field.
namespace OutParametersStayApart.Correct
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
        private string _name = "";

        public string Name => _name;

        private void Load(string key, out string name, out byte[] body)
        {
            Entry entry = cache.Get(key);
            name = entry.Key;
            body = entry.Data;
        }

        public void Send(string key, Stream output)
        {
            Load(key, out _name, out byte[] body);
            output.Write(body);
        }
    }
}

// The override retains each entry.
namespace OverrideKeepsArgument.Faulty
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

    public abstract class Reader(ICache cache)
    {
        public void Read(string key) => OnRead(cache.Get(key));

        protected abstract void OnRead(IEntry entry);
    }

    public sealed class ReplayReader(ICache cache) : Reader(cache)
    {
        private readonly Queue<IEntry> _queue = new(); // uncounted

        protected override void OnRead(IEntry entry) => _queue.Enqueue(entry);
    }
}

// Every leaf is a view of the payload.
namespace RecursiveSplitKeepsLeaves.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Splitter(ICache cache)
    {
        private readonly List<ReadOnlyMemory<byte>> _leaves = []; // uncounted

        public void Add(string key, int depth) => Split(cache.Get(key).Data, depth);

        private void Split(ReadOnlyMemory<byte> data, int depth)
        {
            if (depth == 0)
            {
                _leaves.Add(data);
                return;
            }
            Split(data[..(data.Length / 2)], depth - 1);
            Split(data[(data.Length / 2)..], depth - 1);
        }
    }
}

// The repository passes on cached bytes.
namespace RepositoryResultIsKept.Faulty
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

    internal interface IRepository
    {
        byte[] Load(string key);
    }

    internal sealed class Repository(ICache cache) : IRepository
    {
        public byte[] Load(string key) => cache.Get(key).Data;
    }

    internal sealed class Editor(IRepository repository)
    {
        private readonly Stack<byte[]> _undo = new(); // uncounted

        public void Edit(string key) => _undo.Push(repository.Load(key));
    }
}

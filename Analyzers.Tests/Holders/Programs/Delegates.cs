// The subscriber counts its queue.
namespace EventHandlerCounts.Correct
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

    public sealed class Feed(ICache cache)
    {
        public event Action<Entry>? Served;

        public void Serve(string key) => Served?.Invoke(cache.Get(key));
    }

    public sealed class Mirror
    {
        private readonly Queue<Entry> _queue = new();

        [CountsMemory]
        private long _bytes;

        public void Watch(Feed feed) => feed.Served += OnServed;

        private void OnServed(Entry entry)
        {
            _bytes += entry.Data.Length;
            _queue.Enqueue(entry);
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// The subscriber keeps only metadata.
namespace EventHandlerKeepsVersions.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Feed(ICache cache)
    {
        public event Action<Entry>? Served;

        public void Serve(string key) => Served?.Invoke(cache.Get(key));
    }

    public sealed class Watcher
    {
        private readonly Dictionary<string, long> _versions = [];

        public void Watch(Feed feed) => feed.Served += entry => _versions[entry.Key] = entry.Version;
    }
}

// The map stores what its factory returns.
namespace FactoryFillsMemo.Faulty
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

    public sealed class Memo(ICache cache)
    {
        private readonly ConcurrentDictionary<string, Entry> _memo = new(); // uncounted

        public int Length(string key) => _memo.GetOrAdd(key, cache.Get).Data.Length;
    }
}

// A registered handler keeps the payload.
namespace HandlerTableReachesArchive.Faulty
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

    public sealed class Dispatcher(ICache cache)
    {
        private readonly Dictionary<string, Action<Entry>> _handlers = [];
        private readonly List<byte[]> _archive = []; // uncounted

        public void EnableArchive() => _handlers["archive"] = entry => _archive.Add(entry.Data);

        public void Dispatch(string verb, string key) => _handlers[verb](cache.Get(key));
    }
}

// The loader returns cached bytes to a long-lived viewer.
namespace InjectedLoaderFeedsField.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Viewer(Func<string, ReadOnlyMemory<byte>> load)
    {
        private readonly List<ReadOnlyMemory<byte>> _tabs = []; // uncounted

        public void Open(string key) => _tabs.Add(load(key));
    }

    public sealed class Desktop(ICache cache)
    {
        private readonly Viewer _viewer = new(key => cache.Get(key).Data);

        public void Open(string key) => _viewer.Open(key);
    }
}

// The factory keeps the bytes until it runs.
namespace LazyCapturesPayload.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Statistics(ICache<byte[]> cache)
    {
        public Lazy<int>? Lines { get; private set; } // uncounted

        public void Prepare(string key)
        {
            byte[] data = cache.Get(key).Data;
            Lines = new Lazy<int>(() => data.Count(value => value == 10));
        }
    }
}

// The local function counts the stored entry.
namespace LocalFunctionCountsCapturedEntry.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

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
            _queue.Enqueue(entry);
            Charge();
            void Charge() => _bytes += entry.Data.Length;
        }

        public void Acknowledge() => _bytes -= _queue.Dequeue().Data.Length;
    }
}

// The visitor is the Add method of a stored list.
namespace MethodGroupAddsToList.Faulty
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

    public sealed class Collector(ICache cache)
    {
        private readonly List<IEntry> _found = []; // uncounted

        public void Collect(string[] keys) => Visit(keys, _found.Add);

        private void Visit(string[] keys, Action<IEntry> visit)
        {
            foreach (string key in keys)
            {
                visit(cache.Get(key));
            }
        }
    }
}

// The deferred action keeps the entry.
namespace QueuedClosureCapturesEntry.Faulty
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

    public sealed class Scheduler(ICache cache)
    {
        private readonly Queue<Action> _work = new(); // uncounted

        public void Schedule(string key, Stream output)
        {
            Entry entry = cache.Get(key);
            _work.Enqueue(() => output.Write(entry.Data));
        }

        public void RunNext() => _work.Dequeue()();
    }
}

// The captured payload is counted until the action runs.
namespace QueuedClosureCarriesItsCost.Correct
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

    public sealed class Scheduler(ICache cache)
    {
        private readonly Queue<(Action Run, int Size)> _work = new();

        [CountsMemory]
        private long _bytes;

        public void Schedule(string key, Stream output)
        {
            Entry entry = cache.Get(key);
            int size = entry.Data.Length;
            _work.Enqueue((() => output.Write(entry.Data), size));
            _bytes += size;
        }

        public void RunNext()
        {
            var work = _work.Dequeue();
            try
            {
                work.Run();
            }
            finally
            {
                _bytes -= work.Size;
            }
        }
    }
}

// The closure is never stored.
namespace RetryHelperRunsClosureAtOnce.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Sender(ICache<byte[]> cache)
    {
        public void Send(string key, Stream output)
        {
            Entry<byte[]> entry = cache.Get(key);
            Retry(() => output.Write(entry.Data));
        }

        private static void Retry(Action action)
        {
            try
            {
                action();
            }
            catch (IOException)
            {
                action();
            }
        }
    }
}

// Only the result of the key selector is kept.
namespace SelectorsDoNotMix.Correct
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
        private readonly List<string> _names = [];

        private T Read<T>(string key, Func<Entry, T> select) => select(cache.Get(key));

        public void Note(string key) => _names.Add(Read(key, entry => entry.Key));

        public void Send(string key, Stream output) => output.Write(Read(key, entry => entry.Data));
    }
}

// The entry is fetched only when the action runs.
namespace StoredClosureCapturesKey.Correct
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

    public sealed class Scheduler(ICache cache)
    {
        private readonly Queue<Action<Stream>> _work = new();

        public void Schedule(string key) => _work.Enqueue(output => output.Write(cache.Get(key).Data));

        public void Run(Stream output) => _work.Dequeue()(output);
    }
}

// The closure has a number only.
namespace StoredClosureCapturesLength.Correct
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

    public sealed class Gauges(ICache cache)
    {
        private readonly List<Func<int>> _gauges = [];

        public void Register(string key)
        {
            IEntry entry = cache.Get(key);
            int length = entry.Data.Length;
            _gauges.Add(() => length);
        }
    }
}

// The event delivers entries to an uncounted queue.
namespace SubscriberKeepsEntries.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Feed(ICache cache)
    {
        public event Action<Entry>? Served;

        public void Serve(string key) => Served?.Invoke(cache.Get(key));
    }

    public sealed class Mirror
    {
        private readonly Queue<Entry> _queue = new(); // uncounted

        public void Watch(Feed feed) => feed.Served += entry => _queue.Enqueue(entry);
    }
}

// The closure counts the copy only when it runs.
namespace WaitingClosureCountsTooLate.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public sealed class Retries(ICache cache, MemoryTrace trace)
    {
        private readonly Queue<Action> _jobs = []; // uncounted

        public void Add(int id)
        {
            byte[] copy = cache.Get(id).Data.ToArray();
            _jobs.Enqueue(() => trace.Add(copy.Length));
        }
    }
}

namespace OnlyTheStoredQueryKeepsItsLambda.Undecided
{
    public interface ICache
    {
        [LendsMemory]
        string Get(int id);
    }

    public sealed class Review(ICache cache)
    {
        private readonly List<IEnumerable<string>> _queries = []; // undecided
        private readonly List<string> _found = [];

        public void Check(string[] words)
        {
            var text = cache.Get(1);
            var query = words.Where(word => text.Contains(word)).Distinct();
            _queries.Add(query);
            _found.AddRange(query);
        }
    }
}

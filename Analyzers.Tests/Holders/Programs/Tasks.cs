// The borrow is over before the next await.
namespace AsyncLookupIsUsedAtOnce.Correct
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        ValueTask<Entry> GetAsync(string key);
    }

    public sealed class Sender(ICache cache)
    {
        public async Task SendAsync(string[] keys, Stream output)
        {
            foreach (string key in keys)
            {
                Entry entry = await cache.GetAsync(key).ConfigureAwait(false);
                output.Write(entry.Data);
                await output.FlushAsync();
            }
        }
    }
}

// The bytes are counted until the task ends.
namespace BackgroundTaskEndsTheCount.Correct
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Sender(ICache<byte[]> cache, MemoryTrace trace)
    {
        public void Start(string key, Stream output)
        {
            byte[] copy = cache.Get(key).Data.ToArray();
            trace.Add(copy.Length);
            _ = Task.Run(() =>
            {
                try
                {
                    output.Write(copy);
                }
                finally
                {
                    trace.Subtract(copy.Length);
                }
            });
        }
    }
}

// The channel buffers entries uncounted.
namespace ChannelHasNoCount.Faulty
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        ValueTask<Entry> GetAsync(string key);
    }

    public sealed class Pump(ICache cache)
    {
        private readonly Channel<Entry> _channel = Channel.CreateUnbounded<Entry>(); // uncounted

        public async Task PostAsync(string key)
        {
            Entry entry = await cache.GetAsync(key);
            _channel.Writer.TryWrite(entry);
        }
    }
}

// The producer adds and the consumer subtracts.
namespace ChannelIsCountedUntilConsumed.Correct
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

    public sealed class Pump(ICache cache, MemoryTrace trace)
    {
        private readonly Channel<Entry> _channel = Channel.CreateUnbounded<Entry>();

        public void Post(string key)
        {
            Entry entry = cache.Get(key);
            trace.Add(entry.Data.Length);
            if (!_channel.Writer.TryWrite(entry))
            {
                trace.Subtract(entry.Data.Length);
            }
        }

        public async Task RunAsync(Stream output)
        {
            await foreach (Entry entry in _channel.Reader.ReadAllAsync())
            {
                try
                {
                    await output.WriteAsync(entry.Data);
                }
                finally
                {
                    trace.Subtract(entry.Data.Length);
                }
            }
        }
    }
}

// The completed source keeps the bytes.
namespace CompletionSourceKeepsResult.Faulty
{
    public sealed record Entry<T>(long Version, T Data);

    public interface ICache<T>
    {
        [LendsMemory]
        Entry<T> Get(string key);
    }

    public sealed class Startup(ICache<byte[]> cache)
    {
        private readonly TaskCompletionSource<byte[]> _ready = new(); // uncounted

        public bool IsReady => _ready.Task.IsCompleted;

        public void Complete(string key) => _ready.TrySetResult(cache.Get(key).Data);
    }
}

// The count spans the await.
namespace CopyIsCountedAcrossAwait.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Sender(ICache cache, MemoryTrace trace)
    {
        public async Task SendAsync(string key, Stream output)
        {
            byte[] copy = cache.Get(key).Data.ToArray();
            trace.Add(copy.Length);
            try
            {
                await output.WriteAsync(copy);
            }
            finally
            {
                trace.Subtract(copy.Length);
            }
        }
    }
}

// The copy waits uncounted.
namespace CopyWaitsForGate.Faulty
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Sender(ICache cache, SemaphoreSlim gate)
    {
        public async Task SendAsync(string key, Stream output)
        {
            byte[] copy = cache.Get(key).Data.ToArray();
            await gate.WaitAsync(); // uncounted
            output.Write(copy);
            gate.Release();
        }
    }
}

// The background task keeps the entry.
namespace DroppedTaskCapturesEntry.Faulty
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

    public sealed class Sender(ICache cache)
    {
        public void Start(string key, Stream output)
        {
            Entry entry = cache.Get(key);
            _ = Task.Run(() => output.Write(entry.Data)); // uncounted
        }
    }
}

// The entry is not used after its length is read.
namespace OnlyNumberCrossesAwait.Correct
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

    public sealed class Reporter(ICache cache)
    {
        public async Task ReportAsync(string key, TextWriter output)
        {
            int length = cache.Get(key).Data.Length;
            await output.WriteLineAsync(length.ToString());
        }
    }
}

// The loop is over when the call returns.
namespace ParallelLoopEndsWithinCall.Correct
{
    public readonly record struct Entry(string Key, long Version, ReadOnlyMemory<byte> Data);

    public interface ICache
    {
        [LendsMemory]
        Entry Get(string key);
    }

    public sealed class Scanner(ICache cache)
    {
        private readonly ConcurrentDictionary<string, int> _lines = new();

        public void Scan(string[] keys)
        {
            Entry[] entries = keys.Select(cache.Get).ToArray();
            Parallel.ForEach(entries, entry => _lines[entry.Key] = entry.Data.Span.Count((byte)10));
        }
    }
}

// Finished tasks keep their entries.
namespace PrefetchTasksAreStored.Faulty
{
    public sealed record Entry(string Key, long Version, byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        ValueTask<Entry> GetAsync(string key);
    }

    public sealed class Prefetcher(ICache cache)
    {
        private readonly Dictionary<string, Task<Entry>> _prefetched = []; // uncounted

        public void Prefetch(string key) => _prefetched[key] = cache.GetAsync(key).AsTask();
    }
}

// The copy is reserved while it is written.
namespace ReservationSpansAwait.Correct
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

    public sealed class Sender(ICache cache, MemoryTrace budget)
    {
        public async Task SendAsync(string key, Stream output)
        {
            byte[] copy = cache.Get(key).Data.ToArray();
            using var reservation = await budget.ReserveAsync(copy.Length);
            await output.WriteAsync(copy);
        }
    }
}

// The task captures only the key.
namespace TaskLooksUpItsOwnEntry.Correct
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

    public sealed class Sender(ICache cache)
    {
        private readonly List<Task> _running = [];

        public void Start(string key, Stream output) => _running.Add(Task.Run(() => output.Write(cache.Get(key).Data)));
    }
}

// The entry leaves the count before the task gets it.
namespace TaskStartsAfterSubtraction.Faulty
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
            _queue.Enqueue(entry);
            _bytes += entry.Data.Length;
        }

        public void Dispatch(Stream output)
        {
            Entry entry = _queue.Dequeue();
            _bytes -= entry.Data.Length;
            _ = Task.Run(() => output.Write(entry.Data)); // uncounted
        }
    }
}

// The work item keeps its state.
namespace ThreadPoolStateIsEntry.Faulty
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

    public sealed class Sender(ICache cache)
    {
        public void Start(string key, Stream output) => Dispatch(cache.Get(key), output);

        private static void Dispatch(IEntry entry, Stream output)
        {
            ThreadPool.QueueUserWorkItem(state => output.Write(state.Data.Span), entry, preferLocal: false); // uncounted
        }
    }
}

// The caller sees only a method without a result.
namespace AsyncVoidBehindAnInterface.Faulty
{
    public sealed record Page(byte[] Data);

    public interface ICache
    {
        [LendsMemory]
        Page Get(int id);
    }

    public interface IHandler
    {
        void Handle(Page page);
    }

    public sealed class Scanner(Stream peer) : IHandler
    {
        public async void Handle(Page page) => await peer.WriteAsync(page.Data); // uncounted
    }

    public sealed class Bus(ICache cache, IHandler handler)
    {
        public void Raise() => handler.Handle(cache.Get(1));
    }
}

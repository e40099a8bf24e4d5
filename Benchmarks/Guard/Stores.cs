using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Benchmarks;

internal enum Store
{
    Channel,
    ConcurrentDictionary,
    StaticDictionary,
    Cache,
}

/// <summary>The places where a flood ends. None has a limit.</summary>
internal sealed class Stores(IMemoryCache cache)
{
    private static readonly Dictionary<long, byte[]> s_dictionary = [];

    private readonly Channel<byte[]> _channel = Channel.CreateUnbounded<byte[]>();
    private readonly ConcurrentDictionary<long, byte[]> _concurrent = [];
    private long _lastKey;

    /// <summary>How many values one request stores. One for each would make a flood of small values take minutes.</summary>
    public static int BatchOf(int size) => Math.Clamp(100_000 / size, 1, 500);

    public void AddBatch(Store store, int size)
    {
        for (int count = 0; count < BatchOf(size); count++)
            Add(store, Interlocked.Increment(ref _lastKey), new byte[size]);
    }

    public void Clear()
    {
        while (_channel.Reader.TryRead(out _)) { }
        _concurrent.Clear();
        lock (s_dictionary)
            s_dictionary.Clear();
        ((MemoryCache)cache).Clear();
    }

    private void Add(Store store, long key, byte[] value)
    {
        switch (store)
        {
            case Store.Channel:
                _channel.Writer.TryWrite(value);
                break;
            case Store.ConcurrentDictionary:
                _concurrent[key] = value;
                break;
            case Store.StaticDictionary:
                lock (s_dictionary)
                    s_dictionary[key] = value;
                break;
            default:
                cache.Set(key, value);
                break;
        }
    }
}

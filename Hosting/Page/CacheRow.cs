namespace MemTrace.Hosting;

/// <summary>A <see cref="CacheStatus"/> for the page. Only the traced memory cache has numbers of entries.</summary>
internal sealed class CacheRow(CacheStatus cache, (long Entries, long UnsizedEntries, long EstimatedBytes)? memoryCache)
{
    public string[] Path => cache.Node.PathFromRoot();

    public bool IsRegistered => cache.IsRegistered;

    public long Bytes => cache.Bytes;

    public long EvictableBytes => cache.EvictableBytes;

    public long UnpersistedBytes => cache.UnpersistedBytes;

    public long SharedBytes => cache.SharedBytes;

    public long EvictionsForRequests => cache.EvictionsForRequests;

    public long EvictionsForPressure => cache.EvictionsForPressure;

    public long EvictedBytes => cache.EvictedBytes;

    public double? LastEvictionAgeSeconds => cache.LastEvictionAge?.TotalSeconds;

    public long? Entries => memoryCache?.Entries;

    public long? UnsizedEntries => memoryCache?.UnsizedEntries;

    public long? EstimatedBytes => memoryCache?.EstimatedBytes;
}

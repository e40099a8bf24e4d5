using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Primitives;

namespace MemTrace.Hosting.Tests;

public sealed class FailingTokenTests : CacheTest
{
    [Fact]
    public void TokenThatThrowsDuringAnEviction_LeavesNoUncountedEntry()
    {
        Services.AddTracedMemoryCache(WholeCost.IsArrayLength);
        Cache.Set("first", new byte[1000], new FailingToken());
        for (int key = 0; key < 40; key++)
            Cache.Set(key, new byte[1000]);

        Assert.Throws<NotSupportedException>(() => ((IEvictable)Cache).Evict(10_000));

        Assert.Equal(Cache.Count * 1000, Root.TotalBytes);
    }

    private sealed class FailingToken : IChangeToken, IDisposable
    {
        public bool HasChanged => false;

        public bool ActiveChangeCallbacks => true;

        public IDisposable RegisterChangeCallback(Action<object?> callback, object? state) => this;

        public void Dispose() => throw new NotSupportedException();
    }
}

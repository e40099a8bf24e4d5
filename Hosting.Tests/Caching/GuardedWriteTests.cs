using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class GuardedWriteTests : HostTest
{
    private readonly Source _source = new();

    public GuardedWriteTests() => Builder.Services.AddTracedMemoryCache().AddSingleton<IMemoryUsageSource>(_source);

    private MemoryCache Cache => (MemoryCache)App.Services.GetRequiredService<IMemoryCache>();

    [Fact]
    public async Task WriteThatPassesALimit_EvictsBeforeAnyCheck()
    {
        await StartAsync("CheckInterval=01:00:00");
        _source.ReadBytes = () => Root.TotalBytes;

        for (int key = 0; key < 10; key++)
            Cache.Set(key, new byte[2_100_000]);

        Assert.Equal(6, Cache.Count);
    }

    [Fact]
    public async Task WithoutRoomAfterThat_OnlyAPinnedEntryIsKept()
    {
        _source.ReadBytes = () => 30_000_000;
        await StartAsync("CheckInterval=01:00:00");

        Cache.Set("plain", 1);
        Cache.Set("pinned", 2, new MemoryCacheEntryOptions { Priority = CacheItemPriority.NeverRemove });

        Assert.Equal(["pinned"], Cache.Keys);
    }

    [Fact]
    public async Task SourceThatFails_FailsNoWrite()
    {
        await StartAsync("CheckInterval=01:00:00");
        _source.ReadBytes = () => throw new IOException();

        Assert.Same(Cache.Set("key", new byte[30_000_000]), Cache.Get("key"));
    }

    private sealed class Source : IMemoryUsageSource
    {
        public Func<long> ReadBytes { get; set; } = () => 0;

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => new(ReadBytes(), LimitBytes: 20_000_000);
    }
}

using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Hosting.Tests;

public sealed class EarlyCheckTests : HostTest
{
    private readonly Source _source = new();

    public EarlyCheckTests() => Builder.Services.AddTracedMemoryCache().AddSingleton<IMemoryUsageSource>(_source);

    private MemoryCache Cache => (MemoryCache)App.Services.GetRequiredService<IMemoryCache>();

    [Fact]
    public async Task WritesThatReachTheHighMark_StartACheck()
    {
        await StartAsync("CheckInterval=01:00:00");
        _source.ReadBytes = () => Root.TotalBytes;

        for (int key = 0; key < 9; key++)
            Cache.Set(key, new byte[2_000_000]);
        await UntilAsync(() => App.Services.GetRequiredService<MemoryPressure>().Evictions > 0);

        Assert.Equal(6, Cache.Count);
    }

    [Fact]
    public async Task SourceThatFails_FailsNoWrite()
    {
        await StartAsync("CheckInterval=01:00:00");
        _source.ReadBytes = () => throw new IOException();

        Assert.Same(Cache.Set("key", new byte[2_000_000]), Cache.Get("key"));
    }

    private sealed class Source : IMemoryUsageSource
    {
        public Func<long> ReadBytes { get; set; } = () => 0;

        public bool ShowsFreedBytesAtOnce => true;

        public MemoryUsage Read() => new(ReadBytes(), LimitBytes: 20_000_000);
    }
}

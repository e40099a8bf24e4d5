namespace MemTrace.Hosting.Tests;

public sealed class OptionsTests : HostTest
{
    [Fact]
    public async Task Code_OverridesTheConfiguration_AlsoIfMemTraceIsAddedAgain()
    {
        Builder.Services.AddMemTrace(options => options.LimitBytes *= 2);

        await StartAsync("Name=store LimitBytes=500");

        Assert.Equal(("store", 1000), (Root.Name, Root.LimitBytes));
    }

    [Theory]
    [InlineData("Name=", "Name")]
    [InlineData("LimitBytes=0", "LimitBytes")]
    [InlineData("LimitBytes=64MB", "LimitBytes")]
    [InlineData("LimitByte=64", "'LimitByte'")]
    [InlineData("HighMark=90", "MemTrace:HighMark")]
    [InlineData("HighMark=0.75", "MemTrace:NearHighMark")]
    [InlineData("LowMark=NaN", "MemTrace:LowMark")]
    [InlineData("CheckInterval=5", "CheckInterval")]
    [InlineData("SampleInterval=00:00:00", "SampleInterval")]
    [InlineData("LeakAge=-00:00:01", "LeakAge")]
    [InlineData("MetricsDepth=-1", "MetricsDepth")]
    [InlineData("MetricsMaxSeries=8", "MetricsMaxSeries")]
    [InlineData("StallAge=00:00:00", "StallAge")]
    [InlineData("TraceLimit=512M", "MemTrace:TraceLimit: '512M'")]
    [InlineData("TraceLimit=65535", "MemTrace:TraceLimit is '65535', but must be written with a unit")]
    [InlineData("ProcessLimit=512", "MemTrace:ProcessLimit")]
    [InlineData("TraceLimit=0GB", "MemTrace:TraceLimit")]
    [InlineData("ProcessLimit=120%", "MemTrace:ProcessLimit: '120%'")]
    [InlineData("Source=9", "Source")]
    [InlineData("Source=Heap", "Source")]
    [InlineData("Source=Process", "LimitBytes")]
    public async Task BadSetting_StopsTheStart_AndIsNamed(string setting, string named)
    {
        Exception failure = await Assert.ThrowsAnyAsync<Exception>(() => StartAsync(setting, map: _ => { }));

        Assert.Contains(named, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("TraceLimit=512MiB", 512L << 20, 512L << 20)]
    [InlineData("TraceLimit=65536", 65_536, 65_536)]
    [InlineData("TraceLimit=1KB LimitBytes=5", 1000, 1000)]
    [InlineData("TraceLimit=1KB ProcessLimit=2TB", 1000, 2_000_000_000_000)]
    [InlineData("LimitBytes=5 ProcessLimit=1TiB Source=GarbageCollector", 5, 1L << 40)]
    public async Task TraceAndProcess_HaveSeparateLimits(string settings, long trace, long measured)
    {
        await StartAsync(settings);

        Assert.Equal(
            (trace, measured),
            (Root.LimitBytes, App.Services.GetRequiredService<MemoryPressure>().LimitBytes)
        );
    }

    [Fact]
    public async Task BadValueAtAReload_IsIgnored()
    {
        await StartAsync("LimitBytes=500");
        Builder.Configuration["MemTrace:HighMark"] = "2";
        Builder.Configuration["MemTrace:LimitBytes"] = "much";

        ((IConfigurationRoot)Builder.Configuration).Reload();

        Assert.Equal(500, Root.LimitBytes);
    }

    [Theory]
    [InlineData(UsageSource.Trace, MemoryPressureLevel.Normal)]
    [InlineData(UsageSource.GarbageCollector, MemoryPressureLevel.High)]
    [InlineData(UsageSource.Process, MemoryPressureLevel.High)]
    public async Task Source_IsWhatTheLimitAppliesTo(UsageSource source, MemoryPressureLevel expected)
    {
        await StartAsync($"Source={source} LimitBytes=1000 RequestsCollections=false");

        Assert.Equal(expected, App.Services.GetRequiredService<MemoryPressure>().Level);
    }
}

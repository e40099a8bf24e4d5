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
    [InlineData("Source=9", "Source")]
    [InlineData("Source=Heap", "Source")]
    [InlineData("Source=Process", "LimitBytes")]
    public async Task BadSetting_StopsTheStart_AndIsNamed(string setting, string named)
    {
        Exception failure = await Assert.ThrowsAnyAsync<Exception>(() => StartAsync(setting, map: _ => { }));

        Assert.Contains(named, failure.Message, StringComparison.Ordinal);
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

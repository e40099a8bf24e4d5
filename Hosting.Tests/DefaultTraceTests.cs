using System.Text.Json.Nodes;

namespace MemTrace.Hosting.Tests;

/// <summary>The hosts of other tests would log the bytes of the default trace.</summary>
[CollectionDefinition(nameof(DefaultTraceTests), DisableParallelization = true)]
[Collection(nameof(DefaultTraceTests))]
public sealed class DefaultTraceTests : HostTest
{
    private int Warnings =>
        App.Services.GetFakeLogCollector().GetSnapshot().Count(line => line.Id.Name == "DefaultTraceUnused");

    [Fact]
    public async Task HostThatUsesIt_LimitsAndShowsItsBytes()
    {
        using IDisposable gauge = MemoryTrace.Default.Gauge(this, _ => 70);
        using IDisposable failing = MemoryTrace.Default.Child("a").Child("b").Child("c").Gauge(this, _ => -1);
        MemoryTrace.Default.Measure();

        await StartAsync("UsesDefaultTrace=true LimitBytes=100");

        JsonNode tree = (await ReportAsync())["tree"]!;
        Assert.Equal((70, true), ((long)tree["own"]!["measuredBytes"]!, (bool)tree["isIncomplete"]!));
        Assert.False(Root.TryAdd(31));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(200L)]
    public async Task HostThatEnds_TakesOnlyItsOwnSettingsOff(long? laterLimit)
    {
        await StartAsync("UsesDefaultTrace=true LimitBytes=100 LimitsWatchedBytes=false");
        MemoryTrace root = Root;
        root.LimitBytes = laterLimit ?? root.LimitBytes;

        await App.DisposeAsync();

        (long? left, root.LimitBytes) = (root.LimitBytes, null);
        Assert.Equal((laterLimit, true), (left, root.LimitsWatchedBytes));
    }

    [Fact]
    public async Task HostWithItsOwnRoot_LogsOnce_AndItsJsonHasNoNewFields()
    {
        await StartAsync("SampleInterval=00:00:00.01");
        using IDisposable gauge = MemoryTrace.Default.Gauge(this, _ => 70);
        MemoryTrace.Default.Measure();

        await UntilAsync(() => Warnings > 0);
        App.Services.GetRequiredService<RootTrace>().LogUnusedDefault();

        Assert.Equal(1, Warnings);
        Assert.DoesNotMatch("measuredBytes|isIncomplete", (await ReportAsync()).ToJsonString());
    }
}

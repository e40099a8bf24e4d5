using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace MemTrace.Hosting.Tests;

public sealed class IncompleteNodeTests : HostTest
{
    private long _bytes = -1;

    private string[] Warnings =>
        [
            .. App
                .Services.GetFakeLogCollector()
                .GetSnapshot()
                .Where(line => line.Id.Name == "NodeIncomplete")
                .Select(line => line.Message),
        ];

    [Fact]
    public async Task IncompleteNode_IsLoggedOnce()
    {
        await StartAsync("Name=store SampleInterval=00:00:00.01");
        AddGauges("first");
        await UntilAsync(() => Warnings.Length > 0);

        AddGauges("second");
        await UntilAsync(() => Warnings.Length > 1);

        Assert.Collection(
            Warnings,
            line => Assert.Matches("'store/first'.*The gauge is negative", line),
            line => Assert.Contains("'store/second'", line, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("a", "at 'store/a'.")]
    [InlineData("a b c d e", "at 'store/a', 'store/b', 'store/c' and 2 more.")]
    public async Task HealthCheck_NamesIncompleteNodes_AndKeepsItsStatus(string nodes, string ending)
    {
        await StartAsync("Name=store");
        AddGauges(nodes.Split(' '));

        HealthReportEntry health = await ReadHealthAsync();
        Assert.Equal(HealthStatus.Healthy, health.Status);
        Assert.EndsWith($"Measured bytes are incomplete {ending}", health.Description, StringComparison.Ordinal);

        _bytes = 1;
        Root.Measure();
        Assert.DoesNotContain("incomplete", (await ReadHealthAsync()).Description, StringComparison.Ordinal);
    }

    private void AddGauges(params string[] nodes)
    {
        foreach (string node in nodes)
            Root.Child(node).Gauge(this, static self => self._bytes);
        Root.Measure();
    }

    private async Task<HealthReportEntry> ReadHealthAsync() =>
        (await App.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Entries["memtrace"];
}

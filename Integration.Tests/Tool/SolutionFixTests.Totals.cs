using MemTrace.Analyzers.Tests.Rules;

namespace MemTrace.Tool.Tests;

/// <content>A cache that counts in several places gets into the trace once.</content>
public sealed partial class SolutionFixTests
{
    public static TheoryData<int> CacheSeeds => [.. LongTests.Thin(Enumerable.Range(0, 40))];

    [Theory]
    [MemberData(nameof(CacheSeeds))]
    public async Task FixedCache_IsInTheTraceOnce_WhereverItCounts(int seed)
    {
        var source = SeededCache.Of(seed);
        _solution.Add("App", source);
        AddRuntime("App");

        var result = await FixAsync(measurements: [Measurement((50, "Cache._entries"))]);

        var text = $"{Assert.Single(result.Files).After}";
        var program = await (await FixWorkspace.CreateAsync([text])).LoadAsync();
        var trace = new MemoryTrace("test");
        var owners = program.GetType("Host")!.GetMethod("Fill")!.Invoke(null, [trace]);
        trace.Measure();
        Assert.True(
            trace.TotalBytes / SeededCache.PageBytes == SeededCache.Pages,
            $"The trace has {trace.TotalBytes} bytes of:\n{text}"
        );
        GC.KeepAlive(owners);
    }
}

using MemTrace.Tests.Support;

namespace MemTrace.Tests.Growth;

[LongTest]
public sealed class SeededWorkloadTests
{
    [Fact]
    public void Assertion_ThrowsExactlyForALeakOrADrift_AndNamesIt()
    {
        int seeds = LongTests.AreEnabled ? 500 : 100;
        SeededWorkload[] all = [.. Enumerable.Range(0, seeds).Select(seed => new SeededWorkload(seed))];

        Assert.All(all, one =>
            Assert.True(
                IsJudgedRight(one),
                $"Seed {one.Seed}, {string.Join(", ", one.Leaks)} {one.Drift}: {one.Growth}"
            )
        );
        Assert.Contains(all, one => one is { Leaks: [], Drift: null });
        Assert.Contains(all, one => one is { Leaks: [_, _] });
        Assert.Contains(all, one => one is { Leaks: [], Drift.BytesPerRun: > 0 });
        Assert.Contains(all, one => one is { Leaks: [], Drift.BytesPerRun: < 0 });
    }

    private static bool IsJudgedRight(SeededWorkload workload)
    {
        MemoryGrowth growth = workload.Growth;
        string message = growth.Failure() ?? "";
        bool hasTheLeaks = growth.Holders.Select(row => row.Name).Order().SequenceEqual(workload.Leaks.Order());
        bool passesWithoutThem = growth.Without([.. workload.Leaks]).Failure() is null;
        return hasTheLeaks
            && workload switch
            {
                { Leaks: [], Drift: null } => message == "",
                { Leaks: [], Drift: var (path, bytes) } => growth.DriftBytesPerRun == bytes
                    && message.StartsWith($"The count of '{path}' ", StringComparison.Ordinal)
                    && message.EndsWith(bytes > 0 ? "lost." : "repeated.", StringComparison.Ordinal),

                // A leak may explain a count that rises.
                _ => workload.Leaks.All(row => message.Contains($"{row} grows by", StringComparison.Ordinal))
                    && (workload.Drift?.BytesPerRun > 0 || passesWithoutThem == workload.Drift is null),
            };
    }
}

namespace MemTrace.Tests.Sweeps;

/// <summary>Generated programs, with and without one lost or repeated release on an error path.</summary>
[LongTest]
public sealed class SeededSweepTests
{
    // All programs also count here at the same time.
    private readonly MemoryTrace _shared = new("shared");

    [Fact]
    public async Task Sweep_FailsExactlyTheFaultyPrograms_AndOnlyRepeatsTheFailure()
    {
        int[] seeds = [.. Enumerable.Range(0, LongTests.Scale(500))];
        foreach (int[] batch in seeds.Chunk(50))
            await Task.WhenAll(batch.Select(CheckAsync));
    }

    private async Task CheckAsync(int seed)
    {
        var correct = new CountedProgram(seed, isFaulty: false, _shared);
        var faulty = new CountedProgram(seed, isFaulty: true, _shared);

        string? ofCorrect = await Sweep.FailureOf(correct.RunAsync);
        string? failure = await Sweep.FailureOf(faulty.RunAsync);

        Assert.True(ofCorrect is null, $"Seed {seed}: {ofCorrect}");
        Assert.True(
            failure?.Contains(faulty.FaultyNode, StringComparison.Ordinal),
            $"Seed {seed}, {faulty}: {failure}"
        );
        string only = failure!.Split("only: \"")[1].Split('"')[0];
        string? repeated = await Sweep.FailureOf(faulty.RunAsync, only: only);
        Assert.Equal(failure.Split('\n')[0], repeated?.Split('\n')[0]);
        Assert.Contains(faulty.FaultyNode, repeated, StringComparison.Ordinal);
        Assert.EndsWith("1 of 1 runs failed.", repeated, StringComparison.Ordinal);
    }
}

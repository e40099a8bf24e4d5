namespace MemTrace.Tests.Eviction;

public sealed class WaitingSimulationTests
{
    [Fact]
    public void ThreePromisesAboutWaiting_HoldAfterEachStep()
    {
        (int runs, long evictions) = (LongTests.Scale(2000), 0);
        for (int seed = 0; seed < runs; seed++)
        {
            var simulation = new WaitingSimulation(seed);
            for (int step = 1; step <= 120; step++)
            {
                if (Record.Exception(simulation.Step) is { } failure)
                    Assert.Fail($"Seed {seed}, step {step}: {failure}");
            }

            evictions += simulation.Evictions;
        }

        Assert.InRange(evictions, 5 * runs, long.MaxValue);
    }
}

namespace MemTrace.Tests.Pressure;

[LongTest]
public sealed class GuardSimulationTests
{
    [Theory]
    [InlineData(SimulatedLimit.Heap, 1000)]
    [InlineData(SimulatedLimit.HeapAsSource, 1000)]
    [InlineData(SimulatedLimit.Container, 100)]
    [InlineData(SimulatedLimit.WatchedField, 240)]
    [InlineData(SimulatedLimit.WatchedRoots, 100)]
    [InlineData(SimulatedLimit.Reservations, 100)]
    public void LiveBytesStayUnderTheLimit_AndNothingIsRefusedWhileTheyLeaveRoom(SimulatedLimit limit, int longSeeds)
    {
        (int seeds, int refusing, int evicting) = (LongTests.Scale(longSeeds), 0, 0);
        for (int seed = 0; seed < seeds; seed++)
        {
            using var server = new GuardSimulation(limit, seed);
            Exception? failure = Record.Exception(() => server.Run(phases: 8));
            Assert.True(failure is null, $"Seed {seed}: {failure}");
            refusing += server.Refusals > 0 ? 1 : 0;
            evicting += server.Evictions > 0 ? 1 : 0;
        }

        // Servers that never reach their limit would show nothing.
        Assert.InRange(Math.Min(refusing, evicting), seeds / 2, seeds);
    }
}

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

    [Fact]
    public void FullHost_KeepsAtMostItsShare_AndServesWhatKeepsNothing()
    {
        (int seeds, int unspent, long served, long refused) = (LongTests.Scale(400), 0, 0, 0);
        for (int seed = 0; seed < seeds; seed++)
        {
            var host = new ReserveSimulation(seed);
            Exception? failure = Record.Exception(() => host.Run(seconds: 120));
            Assert.True(failure is null, $"Seed {seed}: {failure}");
            unspent += host.MayBeSpent ? 0 : 1;
            (served, refused) = (served + host.Harmless.Served, refused + host.Harmless.Refused);
        }

        // With a spent share, the promise of service would show nothing.
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{unspent} of {seeds} unspent, {served} served, {refused} refused"
        );
        Assert.InRange(unspent, seeds / 4, seeds);
        Assert.InRange(refused, 0, served / 2);
    }
}

namespace MemTrace.Hosting.Tests;

/// <summary>Compares a guarded host with an unguarded one.</summary>
public sealed class FloodTests
{
    public static MatrixTheoryData<Workload, int> Runs =>
        new(Enum.GetValues<Workload>(), Enumerable.Range(1, LongTests.Scale(25)));

    [Theory, MemberData(nameof(Runs))]
    public void GuardedHost_IsNeverWorseOff(Workload workload, int seed)
    {
        var unguarded = FloodRun.Of(workload, seed, isGuarded: false);
        var guarded = FloodRun.Of(workload, seed, isGuarded: true);

        Assert.Equal((false, false), (unguarded.HasDied, guarded.HasDied));
        Assert.All(guarded.LastStatuses, status => Assert.Equal(StatusCodes.Status200OK, status));

        // Each route that leaks gets a try, so many routes can still fill the heap.
        int failures = unguarded.Count(StatusCodes.Status500InternalServerError);
        int maxFailures = workload == Workload.NewRoutes ? failures / 10 : 0;
        Assert.InRange(guarded.Count(StatusCodes.Status500InternalServerError), 0, maxFailures);
        if (workload == Workload.SteadyCatalog)
            Assert.Equal(0, guarded.Count(StatusCodes.Status503ServiceUnavailable));
        else if (workload != Workload.BackgroundProducer)
            Assert.NotEqual(0, failures);
    }
}

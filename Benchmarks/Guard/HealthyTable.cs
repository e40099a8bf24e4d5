namespace MemTrace.Benchmarks;

/// <summary>Compares a server with much garbage with the same one without MemTrace. The two run by turns.</summary>
internal static class HealthyTable
{
    private const int Pairs = 3;
    private const int WarmUpRequests = 5000;
    private const int Requests = 30_000;
    private const int MaxSeconds = 30;

    /// <param name="percents">The shares of the heap that are alive.</param>
    /// <returns>Whether the guarded server has served every request.</returns>
    public static async Task<bool> PrintAsync(int[] percents)
    {
        Console.WriteLine(
            "| Collector | Live, % | Refused | Failed | Without MemTrace, µs of CPU | Median ratio | Range |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
        int notServed = 0;
        foreach (CollectorKind collector in Enum.GetValues<CollectorKind>())
        {
            foreach (int percent in percents is [] ? [50, 70, 85] : percents)
                notServed += await PrintRowAsync(collector, percent);
        }

        return notServed == 0;
    }

    private static async Task<int> PrintRowAsync(CollectorKind collector, int percent)
    {
        List<(Run Plain, Run Guarded)> pairs = [];
        for (int count = 0; count < Pairs; count++)
            pairs.Add(
                (
                    await RunAsync(collector, percent, isGuarded: false),
                    await RunAsync(collector, percent, isGuarded: true)
                )
            );

        double[] ratios = [.. pairs.Select(pair => pair.Guarded.Microseconds / pair.Plain.Microseconds).Order()];
        double plain = pairs.Average(pair => pair.Plain.Microseconds);
        (int refused, int failed) = (pairs.Sum(pair => pair.Guarded.Refused), pairs.Sum(pair => pair.Guarded.Failed));
        Console.WriteLine(
            $"| {collector} | {percent} | {refused} | {failed} | {plain:F0} | {ratios[Pairs / 2]:F2} | {ratios[0]:F2} to {ratios[^1]:F2} |"
        );
        return refused + failed;
    }

    private static async Task<Run> RunAsync(CollectorKind collector, int percent, bool isGuarded)
    {
        using var server = new ServerProcess(collector, isGuarded);
        await server.GetAsync($"/fill?percent={percent}");
        Answers first = await server.LoadAsync("/work", WarmUpRequests, MaxSeconds);
        ServerFigures before = await server.ReadFiguresAsync();
        Answers answers = await server.LoadAsync("/work", Requests, MaxSeconds);
        TimeSpan cpu = (await server.ReadFiguresAsync()).Cpu - before.Cpu;
        return new(
            cpu.TotalMicroseconds / answers.Served,
            first.Refused + answers.Refused,
            first.Failed + answers.Failed
        );
    }

    // The microseconds are the server's CPU time for each request that it has served.
    private sealed record Run(double Microseconds, int Refused, int Failed);
}

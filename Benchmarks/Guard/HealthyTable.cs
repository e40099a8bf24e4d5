namespace MemTrace.Benchmarks;

/// <summary>Compares a server with much garbage with the same one without MemTrace. The two run by turns.</summary>
internal static class HealthyTable
{
    private const int Pairs = 3;
    private const int WarmUpRequests = 5000;
    private const int Requests = 30_000;
    private const int MaxSeconds = 30;

    /// <returns>Whether the guarded server has served every request.</returns>
    public static async Task<bool> PrintAsync()
    {
        Console.WriteLine("| Collector | Live, % | Not served | Without MemTrace, µs of CPU | Median ratio | Range |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|");
        int notServed = 0;
        foreach (CollectorKind collector in Enum.GetValues<CollectorKind>())
        {
            foreach (int percent in (int[])[50, 70, 85])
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
        int notServed = pairs.Sum(pair => pair.Guarded.NotServed);
        Console.WriteLine(
            $"| {collector} | {percent} | {notServed} | {plain:F0} | {ratios[Pairs / 2]:F2} | {ratios[0]:F2} to {ratios[^1]:F2} |"
        );
        return notServed;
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
            first.Refused + first.Failed + answers.Refused + answers.Failed
        );
    }

    /// <param name="Microseconds">The server's CPU time for each request that it has served.</param>
    /// <param name="NotServed">The requests that were refused or have failed.</param>
    private sealed record Run(double Microseconds, int NotServed);
}

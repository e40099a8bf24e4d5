using System.Diagnostics;

namespace RaftStore;

/// <summary>Runs the same load in turns on clusters with and without MemTrace.</summary>
internal static class Comparison
{
    private const int Pairs = 4;

    public static async Task RunAsync(TimeSpan duration, long limitBytes, CancellationToken token)
    {
        List<double> ratios = [];
        for (int pair = 0; pair < Pairs; pair++)
        {
            bool isTracedFirst = pair % 2 == 0;
            double first = await MeasureAsync(duration, isTracedFirst ? limitBytes : null, token);
            double second = await MeasureAsync(duration, isTracedFirst ? null : limitBytes, token);
            ratios.Add(isTracedFirst ? first / second : second / first);
        }

        Console.WriteLine(
            $"Throughput with / without: mean {ratios.Average():F2}, from {ratios.Min():F2} to {ratios.Max():F2}."
        );
    }

    private static async Task<double> MeasureAsync(TimeSpan duration, long? limitBytes, CancellationToken token)
    {
        using var cluster = new LocalCluster();
        await cluster.StartAsync(limitBytes, token);
        var load = new ClientLoad(cluster);
        double rate = 0;
        await load.RunDuringAsync(async () =>
        {
            // The warm-up is as long as the measurement.
            await Task.Delay(duration, token);
            long before = load.Acknowledged;
            var clock = Stopwatch.StartNew();
            await Task.Delay(duration, token);
            rate = (load.Acknowledged - before) / clock.Elapsed.TotalSeconds;
        });
        string figures = Figures.Describe(await cluster.GetStatusAsync(token));
        Console.WriteLine($"{(limitBytes is null ? "Without" : "With"), -7} {rate, 6:N0} writes/s. {figures}");
        return rate;
    }
}

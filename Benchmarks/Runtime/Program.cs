using MemTrace;
using MemTrace.Benchmarks;

const int Runs = 5;
TimeSpan duration = TimeSpan.FromSeconds(0.6);
(string Name, Func<ILog> Create)[] logs =
[
    ("Plain", () => new PlainLog(removesLazily: false)),
    ("Lazy", () => new PlainLog(removesLazily: true)),
    ("Share", () => new TracedLog(PayloadPolicy.Share)),
    ("Copy", () => new TracedLog(PayloadPolicy.Copy)),
];

Console.WriteLine($"Batches of {ApplyLoop.Batch} entries with {ApplyLoop.PayloadBytes} fresh bytes each.");
Console.WriteLine($"Each cell: mean ns for each entry (best of {Runs} runs) / slowest call in ms (their median).\n");
Console.WriteLine($"| Window | Other thread | {string.Join(" | ", logs.Select(log => log.Name))} |");
Console.WriteLine($"|---:|---|{string.Concat(logs.Select(_ => "---:|"))}");
foreach (int window in (int[])[1_024, 200_000])
{
    foreach (int megabytesPerSecond in (int[])[0, 300])
    {
        using AllocatingThread? other = megabytesPerSecond == 0 ? null : new(megabytesPerSecond * 1_000_000L);

        // The logs take turns, so that a change in the machine's speed affects all of them.
        var runs = Enumerable.Range(0, Runs).Select(_ => logs.Select(log => Measure(log.Create(), window)).ToArray()).ToArray();
        var cells = logs.Select((_, log) =>
            $"{runs.Min(run => run[log].Mean):N0} / {Median(runs.Select(run => run[log].Slowest)):N1}");
        Console.WriteLine($"| {window:N0} | {(other is null ? "none" : $"{megabytesPerSecond} MB/s")} | {string.Join(" | ", cells)} |");
    }
}

(double Mean, double Slowest) Measure(ILog log, int window)
{
    GC.Collect();
    return new ApplyLoop(log, window).Measure(duration);
}

static double Median(IEnumerable<double> values) => values.Order().ElementAt(Runs / 2);

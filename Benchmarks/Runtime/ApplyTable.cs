namespace MemTrace.Benchmarks;

/// <summary>Each payload policy against a plain queue and counter.</summary>
internal static class ApplyTable
{
    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(0.4);

    // Null is the queue.
    private static readonly PayloadPolicy?[] s_logs =
    [
        null,
        PayloadPolicy.Own,
        PayloadPolicy.Share,
        PayloadPolicy.Copy,
    ];

    public static void Print()
    {
        Console.WriteLine($"Apply loop: {ApplyLoop.Batch} entries of {ApplyLoop.PayloadBytes} fresh bytes in a batch.");
        Console.WriteLine("Time against the queue. Targets: Own at most 1.0, Share at most 1.6.\n");
        Console.WriteLine(
            "| Window | Other thread | Queue, ns for each entry | Own | Share | Copy | Slowest batch, ms |"
        );
        Console.WriteLine("|---:|---|---:|---:|---:|---:|---:|");
        PrintRow(window: 1_024);
        PrintRow(window: 200_000);
        using (new AllocatingThread(bytesPerSecond: 300_000_000))
            PrintRow(window: 200_000, otherThread: "300 MB/s");
    }

    private static void PrintRow(int window, string otherThread = "none")
    {
        var rounds = Rounds.Run(s_logs, policy => new ApplyLoop(Create(policy, window), window).Measure(s_duration));
        IEnumerable<int> logs = Enumerable.Range(0, s_logs.Length);
        var ratios = logs.Skip(1)
            .Select(log => rounds.Ratio(round => round[log].NanosecondsPerEntry / round[0].NanosecondsPerEntry));
        var slowest = logs.Select(log => $"{rounds.Median(round => round[log].SlowestBatchMilliseconds):F1}");
        Console.WriteLine(
            $"| {window:N0} | {otherThread} | {rounds.Median(round => round[0].NanosecondsPerEntry):N0} "
                + $"| {string.Join(" | ", ratios)} | {string.Join(" / ", slowest)} |"
        );
    }

    private static ILog Create(PayloadPolicy? policy, int window) =>
        policy is null ? new QueueLog(window + ApplyLoop.Batch) : new TracedLog(policy.Value);
}

using System.Diagnostics;
using System.Net;

namespace MemTrace.Benchmarks;

/// <summary>Floods each store with up to twice the heap's limit, drains it, and waits until requests are served again.</summary>
internal static class FloodTable
{
    private const int MaxSeconds = 40;
    private const int MaxRefusals = 2000;
    private const int MaxSecondsToResume = 10;

    // So many requests in a row show that service has resumed. A single one can slip in at the limit.
    private const int RequestsAfterDrain = 20;

    private static readonly int[] s_sizes = [16, 1000, 100_000, 1_000_000];

    /// <param name="names">The stores to flood, or none for all.</param>
    /// <returns>Whether every server has survived, and has resumed in time.</returns>
    public static async Task<bool> PrintAsync(string[] names)
    {
        Store[] stores = names is [] ? Enum.GetValues<Store>() : [.. names.Select(Enum.Parse<Store>)];
        Console.WriteLine(
            "| Collector | Store | Bytes | Served | Refused | Failed | Out of memory | Resumes after, s |"
        );
        Console.WriteLine("|---|---|---:|---:|---:|---:|---:|---:|");
        bool holds = true;
        foreach (CollectorKind collector in Enum.GetValues<CollectorKind>())
        {
            foreach (Store store in stores)
            {
                foreach (int size in s_sizes)
                    holds &= await PrintRowAsync(collector, store, size);
            }
        }

        return holds;
    }

    private static async Task<bool> PrintRowAsync(CollectorKind collector, Store store, int size)
    {
        using var server = new ServerProcess(collector);
        string path = $"/store?store={store}&size={size}";
        long requests = 2 * ServerProcess.HeapLimitBytes / (Stores.BatchOf(size) * (long)size);
        Answers answers = await server.LoadAsync(path, requests, MaxSeconds, MaxRefusals);
        string row = $"| {collector} | {store} | {size:N0} | {answers.Served} | {answers.Refused} | {answers.Failed} |";
        if (await server.GetAsync("/drain") != HttpStatusCode.OK)
        {
            Console.WriteLine($"{row} | died |");
            return false;
        }

        double seconds = await WaitForServiceAsync(server, path);
        Console.WriteLine($"{row} {(await server.ReadFiguresAsync()).OutOfMemory} | {seconds:F1} |");
        return seconds < MaxSecondsToResume;
    }

    private static async Task<double> WaitForServiceAsync(ServerProcess server, string path)
    {
        var time = Stopwatch.StartNew();
        for (int served = 0; served < RequestsAfterDrain && time.Elapsed.TotalSeconds < MaxSecondsToResume; )
        {
            served = await server.GetAsync(path) == HttpStatusCode.OK ? served + 1 : 0;
            if (served == 0)
                await Task.Delay(50);
        }

        return time.Elapsed.TotalSeconds;
    }
}

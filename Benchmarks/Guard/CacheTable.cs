namespace MemTrace.Benchmarks;

/// <summary>The share of time in collector pauses, while a traced cache without a limit is flooded.</summary>
internal static class CacheTable
{
    private const int Seconds = 8;
    private const int MaxRequests = 1_000_000;

    public static async Task PrintAsync()
    {
        Console.WriteLine("| Collector | Bytes | Stored, MB | Not served | Out of memory | Paused, % |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|");
        foreach (CollectorKind collector in Enum.GetValues<CollectorKind>())
        {
            foreach (int size in (int[])[100, 10_000])
                await PrintRowAsync(collector, size);
        }
    }

    private static async Task PrintRowAsync(CollectorKind collector, int size)
    {
        using var server = new ServerProcess(collector);
        ServerFigures before = await server.ReadFiguresAsync();
        Answers answers = await server.LoadAsync($"/store?store={Store.Cache}&size={size}", MaxRequests, Seconds);
        ServerFigures after = await server.ReadFiguresAsync();
        double stored = (double)answers.Served * Stores.BatchOf(size) * size / 1e6;
        double paused = 100 * (after.Paused - before.Paused) / (after.Elapsed - before.Elapsed);
        Console.WriteLine(
            $"| {collector} | {size:N0} | {stored:N0} | {answers.Refused + answers.Failed} | {after.OutOfMemory} | {paused:F0} |"
        );
    }
}

using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>Two threads against one. Each has a group of its own, and reserves for every entry under the root's limit.</summary>
internal static class ThreadTable
{
    private const int Window = 1_024;

    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(0.4);

    public static void Print()
    {
        Console.WriteLine("Threads with a cache each: one entry a call, with a reservation for each.");
        Console.WriteLine("Throughput of two against one. Target under one limit: at least 1.5.\n");
        Console.WriteLine("| Groups | One thread, ns for each entry | Two threads |");
        Console.WriteLine("|---|---:|---:|");
        PrintRow("Under one limit", sharesRoot: true);
        PrintRow("In separate trees, which is the most that the machine allows", sharesRoot: false);
    }

    private static void PrintRow(string name, bool sharesRoot)
    {
        double[][] rounds = Rounds.Run([1, 2], threads => EntriesPerSecond(threads, sharesRoot));
        Console.WriteLine(
            $"| {name} | {rounds.Median(round => 1e9 / round[0]):N0} | {rounds.Ratio(round => round[1] / round[0])} |"
        );
    }

    private static double EntriesPerSecond(int threads, bool sharesRoot)
    {
        MemoryTrace shared = LimitedRoot();
        using var start = new Barrier(threads);
        Task<double>[] writers =
        [
            .. Enumerable
                .Range(0, threads)
                .Select(number =>
                    Task.Factory.StartNew(
                        () => Write((sharesRoot ? shared : LimitedRoot()).Child($"group-{number}"), start),
                        TaskCreationOptions.LongRunning
                    )
                ),
        ];
        return writers.Sum(writer => writer.Result);
    }

    private static MemoryTrace LimitedRoot() => new("store") { LimitBytes = 1 << 30 };

    private static double Write(MemoryTrace group, Barrier start)
    {
        using var cache = new EntryCache(group);
        start.SignalAndWait();
        Run(s_duration / 3);
        return Run(s_duration);

        double Run(TimeSpan duration)
        {
            long first = cache.LastIndex;
            var clock = Stopwatch.StartNew();
            while (clock.Elapsed < duration)
            {
                for (int step = 0; step < 256; step++)
                    Step(group, cache);
            }

            return (cache.LastIndex - first) / clock.Elapsed.TotalSeconds;
        }
    }

    private static void Step(MemoryTrace group, EntryCache cache)
    {
        long index = cache.LastIndex + 1;
        if (!group.TryReserve(ApplyLoop.PayloadBytes, out MemoryReservation? room))
            throw new InvalidOperationException("The limit is too low for the benchmark.");
        using (room)
            cache.Append([new LogEntry(index, term: 1, type: 0, new byte[ApplyLoop.PayloadBytes])]);

        cache.MarkPersisted(index);
        using (CachedEntries copy = cache.CopyRange(index, index + 1))
            group.Report(copy);
        cache.CompactTo(index - Window);
    }
}

using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>Two threads against one. Each has a group of its own, and reserves for every entry.</summary>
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
        PrintRow("Under one limit", root => Group(root, requests: null));
        PrintRow("Under one limit, reserving at the same node", root => Group(root, root.Child("requests")));
        PrintRow("In separate trees: the most that the machine allows", _ => Group(LimitedRoot(), requests: null));
    }

    private static void PrintRow(string name, Func<MemoryTrace, Writer> createWriter)
    {
        double[][] rounds = Rounds.Run([1, 2], threads => EntriesPerSecond(threads, createWriter));
        Console.WriteLine(
            $"| {name} | {rounds.Median(round => 1e9 / round[0]):N0} | {rounds.Ratio(round => round[1] / round[0])} |"
        );
    }

    private static double EntriesPerSecond(int threads, Func<MemoryTrace, Writer> createWriter)
    {
        MemoryTrace root = LimitedRoot();
        using var start = new Barrier(threads);
        Writer[] writers = [.. Enumerable.Range(0, threads).Select(_ => createWriter(root))];
        Task<double>[] runs = Array.ConvertAll(writers, writer =>
            Task.Factory.StartNew(() => Write(writer, start), TaskCreationOptions.LongRunning)
        );
        return runs.Sum(run => run.Result);
    }

    private static MemoryTrace LimitedRoot() => new("store") { LimitBytes = 1 << 30 };

    private static Writer Group(MemoryTrace root, MemoryTrace? requests)
    {
        MemoryTrace group = root.Child($"group-{root.GetChildren().Count}");
        return new Writer(new EntryCache(group), requests ?? group);
    }

    private static double Write(Writer writer, Barrier start)
    {
        using EntryCache cache = writer.Cache;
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
                    Step(cache, writer.Requests);
            }

            return (cache.LastIndex - first) / clock.Elapsed.TotalSeconds;
        }
    }

    private static void Step(EntryCache cache, MemoryTrace requests)
    {
        long index = cache.LastIndex + 1;
        if (!requests.TryReserve(ApplyLoop.PayloadBytes, out MemoryReservation? room))
            throw new InvalidOperationException("The limit is too low for the benchmark.");
        using (room)
            cache.Append([new LogEntry(index, term: 1, type: 0, new byte[ApplyLoop.PayloadBytes])]);

        cache.MarkPersisted(index);
        using (CachedEntries copy = cache.CopyRange(index, index + 1))
            cache.Trace.Report(copy);
        cache.CompactTo(index - Window);
    }

    private sealed record Writer(EntryCache Cache, MemoryTrace Requests);
}

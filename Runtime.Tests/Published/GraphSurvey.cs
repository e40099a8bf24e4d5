using System.Diagnostics.CodeAnalysis;

namespace MemTrace.Tests.Graphs;

/// <summary>Watches and recounts seeded graphs beside each kind of collection, and compares the bytes with a plain walk by identity.</summary>
/// <remarks>It uses only the public API, so that it also runs in a published program, and with another collector.</remarks>
[RequiresDynamicCode("Watches fields, and recounts.")]
internal static class GraphSurvey
{
    private const int ReadingsBesideACollection = 2;

    // Walks begin to mark by address at 32,768 objects.
    private static readonly int[] s_sizes = [3000, 32_700, 33_000, 150_000];

    private static readonly Dictionary<string, (Action Collect, int PauseMilliseconds)> s_collectors = new()
    {
        ["generation 0"] = (() => GC.Collect(0), 1),
        ["generation 1"] = (() => GC.Collect(1), 1),
        ["background"] = (() => GC.Collect(2, GCCollectionMode.Forced, blocking: false), 1),
        ["sweeping"] = (() => GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: false), 10),
        ["compacting"] = (() => GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: true), 10),
    };

    /// <returns>A line for each wrong reading.</returns>
    public static List<string> Run(int seeds)
    {
        List<string> faults = [];
        int seed = 0;

        // With a small generation 2, a request for a background collection gets a blocking one.
        byte[][] ballast = [.. Enumerable.Range(0, 200).Select(_ => new byte[80_000])];
        for (int repeat = 0; repeat < seeds; repeat++)
        {
            foreach (int size in s_sizes)
            {
                foreach (string collector in s_collectors.Keys)
                {
                    if (Compare(new SeededGraph(++seed, size), collector) is { } fault)
                        faults.Add($"Seed {seed}, {size} objects, {collector}: {fault}");
                }
            }
        }

        GC.KeepAlive(ballast);
        if (GC.GetGCMemoryInfo(GCKind.Background).Index == 0)
            faults.Add("No background collection has run.");
        return faults;
    }

    private static string? Compare(SeededGraph graph, string collector)
    {
        var root = new MemoryTrace("root");
        MemoryTrace[] nodes = Array.ConvertAll(SeededGraph.Kinds, kind => root.Child(kind.ToString()));
        IDisposable[] watches =
        [
            .. nodes.Select((node, at) => node.Watch(graph, self => self.Fields[at], SeededGraph.Kinds[at])),
        ];
        List<long[]> readings = [];
        using (new CollectingThread(s_collectors[collector].Collect, s_collectors[collector].PauseMilliseconds))
        {
            for (int disturbed = 0; disturbed < ReadingsBesideACollection; )
            {
                int collections = GC.CollectionCount(0);

                // It measures the watches first.
                long held = root.Recount(graph.Fields).HeldBytes;
                disturbed += GC.CollectionCount(0) == collections ? 0 : 1;
                readings.Add([.. nodes.Select(node => node.GetStatistics().IsIncomplete ? -1 : node.TotalBytes), held]);
            }
        }

        Array.ForEach(watches, watch => watch.Dispose());

        // This comes last, because its allocations would age the graph.
        long[] expected = [.. graph.WalkByIdentity(), graph.WalkByIdentity(chargesAll: true).Sum()];
        return readings.Find(reading => !reading.SequenceEqual(expected)) is { } wrong
            ? $"{string.Join(", ", wrong)} instead of {string.Join(", ", expected)}"
            : null;
    }
}

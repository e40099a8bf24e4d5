using System.Collections.Concurrent;
using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>A reading of a large watched collection, against the real heap and a full collection of the same objects.</summary>
internal static class WalkTable
{
    // An entry has an item, its array, and a key or a node.
    private const int ObjectsPerEntry = 3;

    private static readonly Dictionary<string, Func<int, object>> s_quiet = new()
    {
        ["`Dictionary`"] = count => Enumerable.Range(0, count).ToDictionary(key => $"k{key}", NewItem),
        ["Shuffled LRU list"] = NewShuffledList,
        ["`SortedDictionary`"] = count => new SortedDictionary<int, Item>(NewItems(count)),
    };

    public static void Print()
    {
        const int Entries = 9_000_000 / ObjectsPerEntry;
        PrintHeader(Entries);
        foreach ((string name, Func<int, object> create) in s_quiet)
            PrintRow(name, () => create(Entries), Rounds.Count);
        PrintRow(
            "`ConcurrentDictionary`, beside a writer",
            () => new ConcurrentDictionary<int, Item>(NewItems(Entries)),
            Rounds.Count
        );
    }

    /// <summary>Takes about 5 GB of memory.</summary>
    public static void PrintHuge()
    {
        const int Entries = 50_000_000 / ObjectsPerEntry + 1;
        PrintHeader(Entries);
        (string name, Func<int, object> create) = s_quiet.First();
        PrintRow(name, () => create(Entries), rounds: 1);
    }

    private static void PrintHeader(int entries)
    {
        Console.WriteLine(
            $"| {entries * ObjectsPerEntry:N0} objects | Heap, MiB | Bytes read ÷ heap | Incomplete | Reading, ms | Time ÷ a full collection | Scratch ÷ bytes read |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
    }

    private static void PrintRow(string name, Func<object> create, int rounds)
    {
        long before = ReadLiveBytes();
        object collection = create();
        long heap = ReadLiveBytes() - before;
        Round[] all = [.. Enumerable.Range(0, rounds).Select(_ => RunRound(collection))];
        Console.WriteLine(
            $"| {name} | {heap >> 20:N0} | {all.Min(round => round.Bytes) / (double)heap:P1} to {all.Max(round => round.Bytes) / (double)heap:P1} "
                + $"| {all.Count(round => round.IsIncomplete)} of {rounds} | {all.Median(round => round.Reading.TotalMilliseconds):N0} "
                + $"| {all.Ratio(round => round.Reading / round.Collection)} | {all.Max(round => (double)round.ScratchBytes / round.Bytes):P1} |"
        );
    }

    // A new tree has no tables from an earlier reading, so all scratch memory is counted.
    private static Round RunRound(object collection)
    {
        TimeSpan collecting = Time(GC.Collect);
        using var stop = new CancellationTokenSource();
        Task writer = collection is ConcurrentDictionary<int, Item> shared
            ? Task.Run(() => Overwrite(shared, stop.Token))
            : Task.CompletedTask;

        var root = new MemoryTrace("root");
        int thread = Environment.CurrentManagedThreadId;
        var hasMeasured = new TaskCompletionSource();
        using IDisposable watch = root.Watch(root, _ => ReadField());
        long allocated = GC.GetAllocatedBytesForCurrentThread();
        TimeSpan reading = Time(root.Measure);
        allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
        var round = new Round(collecting, reading, root.TotalBytes, root.GetStatistics().IsIncomplete, allocated);
        hasMeasured.SetResult();
        stop.Cancel();
        writer.Wait();
        return round;

        // The tree's timer must not walk beside this thread.
        object? ReadField()
        {
            if (Environment.CurrentManagedThreadId == thread)
                return collection;

            hasMeasured.Task.Wait();
            return null;
        }
    }

    private static void Overwrite(ConcurrentDictionary<int, Item> items, CancellationToken stop)
    {
        int count = items.Count;
        for (var random = new Random(2); !stop.IsCancellationRequested; )
            items[random.Next(count)] = NewItem(0);
    }

    private static Dictionary<int, LinkedListNode<Item>> NewShuffledList(int count)
    {
        LinkedList<Item> order = [];
        var index = Enumerable.Range(0, count).ToDictionary(key => key, key => order.AddLast(NewItem(key)));
        var random = new Random(1);
        for (int use = 0; use < count; use++)
        {
            LinkedListNode<Item> node = index[random.Next(count)];
            order.Remove(node);
            order.AddLast(node);
        }

        return index;
    }

    private static Dictionary<int, Item> NewItems(int count) =>
        Enumerable.Range(0, count).ToDictionary(key => key, NewItem);

    private static Item NewItem(int version) => new(version, new byte[100]);

    private static long ReadLiveBytes()
    {
        // A dropped tree is freed only after its finalizers.
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return GC.GetGCMemoryInfo(GCKind.FullBlocking).PromotedBytes;
    }

    private static TimeSpan Time(Action work)
    {
        long start = Stopwatch.GetTimestamp();
        work();
        return Stopwatch.GetElapsedTime(start);
    }

    private sealed record Item(long Version, byte[] Data);

    private sealed record Round(
        TimeSpan Collection,
        TimeSpan Reading,
        long Bytes,
        bool IsIncomplete,
        long ScratchBytes
    );
}

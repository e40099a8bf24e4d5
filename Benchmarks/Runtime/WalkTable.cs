using System.Collections.Concurrent;
using System.Diagnostics;

namespace MemTrace.Benchmarks;

/// <summary>A reading of a large collection, watched or recounted, against the real heap and a full collection of the same objects.</summary>
internal static class WalkTable
{
    // An entry has an item, its array, and a key or a node.
    private const int ObjectsPerEntry = 3;
    private const int Entries = 9_000_000 / ObjectsPerEntry;

    private static readonly Dictionary<string, Func<int, object>> s_quiet = new()
    {
        ["`Dictionary`"] = count => Enumerable.Range(0, count).ToDictionary(key => $"k{key}", NewItem),
        ["Shuffled LRU list"] = NewShuffledList,
        ["`SortedDictionary`"] = count => new SortedDictionary<int, Item>(NewItems(count)),
    };

    public static void Print()
    {
        PrintHeader(Entries);
        foreach ((string name, Func<int, object> create) in s_quiet)
            PrintRow(name, () => create(Entries), RunWatch, Rounds.Count);
        PrintRow(
            "`ConcurrentDictionary`, beside a writer",
            () => new ConcurrentDictionary<int, Item>(NewItems(Entries)),
            RunWatch,
            Rounds.Count
        );
    }

    /// <summary>The same collections in a field of a service, and of an annotated cache that a container has.</summary>
    public static void PrintRecounts()
    {
        PrintHeader(Entries);
        foreach ((string name, Func<int, object> create) in s_quiet)
            PrintRow(name, () => new Service(create(Entries)), RunRecount, Rounds.Count);
        foreach ((string name, Func<int, object> create) in s_quiet.Take(2))
            PrintRow($"{name} in a cache", () => new List<Cache> { new(create(Entries)) }, RunRecount, Rounds.Count);
    }

    /// <summary>Takes about 5 GB of memory.</summary>
    public static void PrintHuge()
    {
        const int HugeEntries = 50_000_000 / ObjectsPerEntry + 1;
        PrintHeader(HugeEntries);
        (string name, Func<int, object> create) = s_quiet.First();
        PrintRow(name, () => create(HugeEntries), RunWatch, rounds: 1);
    }

    private static void PrintHeader(int entries)
    {
        Console.WriteLine(
            $"| {entries * ObjectsPerEntry:N0} objects | Heap, MiB | Bytes read ÷ heap | Incomplete | Reading, ms | Time ÷ a full collection | Scratch ÷ bytes read |"
        );
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
    }

    private static void PrintRow(string name, Func<object> create, Func<object, Round> run, int rounds)
    {
        long before = ReadLiveBytes();
        object collection = create();
        long heap = ReadLiveBytes() - before;
        Round[] all = [.. Enumerable.Range(0, rounds).Select(_ => run(collection))];
        Console.WriteLine(
            $"| {name} | {heap >> 20:N0} | {all.Min(round => round.Bytes) / (double)heap:P1} to {all.Max(round => round.Bytes) / (double)heap:P1} "
                + $"| {all.Count(round => round.IsIncomplete)} of {rounds} | {all.Median(round => round.Reading.TotalMilliseconds):N0} "
                + $"| {all.Ratio(round => round.Reading / round.Collection)} | {all.Max(round => (double)round.ScratchBytes / round.Bytes):P1} |"
        );
    }

    private static Round RunRecount(object service)
    {
        TimeSpan collecting = Time(GC.Collect);
        (long allocated, long start) = (GC.GetAllocatedBytesForCurrentThread(), Stopwatch.GetTimestamp());
        MemoryRecount recount = new MemoryTrace("root").Recount(service);
        TimeSpan reading = Stopwatch.GetElapsedTime(start);
        allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;

        // Only the bytes that have the field's name count.
        long named = recount.Holders.Single(holder => holder.Name is "Service.Items" or "Cache.Items").Bytes;
        return new Round(collecting, reading, named, recount.IsIncomplete, allocated);
    }

    // A new tree has no tables from an earlier reading, so all scratch memory is counted.
    private static Round RunWatch(object collection)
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

    private sealed record Service(object Items);

    private sealed record Cache([property: LendsMemory] object Items);

    private sealed record Item(long Version, byte[] Data);

    private sealed record Round(
        TimeSpan Collection,
        TimeSpan Reading,
        long Bytes,
        bool IsIncomplete,
        long ScratchBytes
    );
}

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

    /// <summary>A reading of <c>WatchAll</c>, with the same collections in a field of a service, and of an annotated cache.</summary>
    public static void PrintRecounts()
    {
        PrintHeader(Entries);
        foreach ((string name, Func<int, object> create) in s_quiet)
            PrintRow(name, () => new Service(create(Entries)), RunWatchAll, Rounds.Count);
        foreach ((string name, Func<int, object> create) in s_quiet.Take(2))
            PrintRow($"{name} in a cache", () => new List<Cache> { new(create(Entries)) }, RunWatchAll, Rounds.Count);
        foreach ((string name, Func<int, object> create) in s_quiet.Take(2))
            PrintRow(
                $"{name}, beside full collections",
                () => new Service(create(Entries)),
                RunBesideCollections,
                Rounds.Count
            );
    }

    /// <summary>What rows and their types cost at most. A watch walks the same objects, and has neither.</summary>
    public static void PrintRowCosts()
    {
        Console.WriteLine($"| {Entries * ObjectsPerEntry:N0} objects | `WatchAll` ÷ `Watch` |");
        Console.WriteLine("|---|---:|");
        foreach ((string name, Func<int, object> create) in s_quiet)
        {
            var service = new Service(create(Entries));
            double[] ratios =
            [
                .. Enumerable
                    .Range(0, Rounds.Count)
                    .Select(_ => RunWatchAll(service).Reading / RunWatch(service).Reading),
            ];
            Console.WriteLine($"| {name} | {ratios.Ratio(ratio => ratio)} |");
        }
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
            $"| {entries * ObjectsPerEntry:N0} objects | Heap, MiB | Bytes read ÷ heap | Incomplete | Reading, ms | Time ÷ a full collection | Scratch ÷ heap |"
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
                + $"| {all.Ratio(round => round.Reading / round.Collection)} | {all.Max(round => (double)round.ScratchBytes / heap):P1} |"
        );
    }

    private static Round RunWatchAll(object service) => ReadAll(service, Time(GC.Collect));

    private static Round RunBesideCollections(object service)
    {
        TimeSpan collecting = Time(GC.Collect);
        return Beside(CollectOften, () => ReadAll(service, collecting));
    }

    private static Round RunWatch(object collection)
    {
        TimeSpan collecting = Time(GC.Collect);
        return collection is ConcurrentDictionary<int, Item> shared
            ? Beside(stop => Overwrite(shared, stop), Run)
            : Run();

        Round Run() => Read(root => root.Watch(root, _ => collection), root => root.TotalBytes, collecting);
    }

    // Only the bytes that have the field's name count.
    private static Round ReadAll(object service, TimeSpan collecting) =>
        Read(
            root => root.WatchAll(service),
            root =>
                root.LastRecount!.Holders.Where(row => row.Name is "Service.Items" or "Cache.Items")
                    .Sum(row => row.Bytes),
            collecting
        );

    // A new tree has no tables from an earlier reading, so all scratch memory is counted.
    private static Round Read(
        Func<MemoryTrace, IDisposable> register,
        Func<MemoryTrace, long> readBytes,
        TimeSpan collecting
    )
    {
        var root = new MemoryTrace("root");
        int thread = Environment.CurrentManagedThreadId;
        var hasMeasured = new TaskCompletionSource();

        // The tree's timer must not walk beside this thread.
        using IDisposable brake = root.Child("brake")
            .Watch(root, _ => Environment.CurrentManagedThreadId == thread ? null : Wait(hasMeasured.Task));
        Round round;
        using (register(root))
        {
            long allocated = GC.GetAllocatedBytesForCurrentThread();
            TimeSpan reading = Time(root.Measure);
            allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
            round = new Round(collecting, reading, readBytes(root), root.Snapshot().IsIncomplete, allocated);
        }

        hasMeasured.SetResult();
        return round;

        static object? Wait(Task task)
        {
            task.Wait();
            return null;
        }
    }

    private static Round Beside(Action<CancellationToken> disturb, Func<Round> run)
    {
        using var stop = new CancellationTokenSource();
        Task other = Task.Run(() => disturb(stop.Token));
        Round round = run();
        stop.Cancel();
        other.Wait();
        return round;
    }

    private static void CollectOften(CancellationToken stop)
    {
        while (!stop.WaitHandle.WaitOne(millisecondsTimeout: 100))
            GC.Collect();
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

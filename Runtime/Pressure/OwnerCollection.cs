namespace MemTrace;

/// <summary>Runs a full garbage collection and then reads trees again, which takes the bytes of dead owners out of them.</summary>
internal static class OwnerCollection
{
    private const int MaxWaitMilliseconds = 10_000;
    private const int PollMilliseconds = 2;

    /// <summary>Starts it on a thread of its own, because a reading calls user code, which may block.</summary>
    /// <returns>The bytes that the readings have found dead.</returns>
    public static Task<long> Start(TreeSamplers[] trees)
    {
        using (ExecutionContext.SuppressFlow())
            return Task.Factory.StartNew(
                () => Run(trees),
                default,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
    }

    private static long Run(TreeSamplers[] trees)
    {
        long before = SumDeadOwnerBytes(trees);
        CollectBetweenReadings(Array.ConvertAll(trees, static tree => tree.Watches.Timer));
        Array.ForEach(trees, static tree => tree.Measure());
        return SumDeadOwnerBytes(trees) - before;
    }

    // A reading of watched fields keeps all their owners alive, so none may run beside the collection.
    private static void CollectBetweenReadings(ReadingTimer[] timers)
    {
        Array.ForEach(timers, static timer => timer.Suspend());
        try
        {
            WaitUntil(() => !Array.Exists(timers, static timer => timer.IsReading));
            if (!TryCollect())
                TryCollect();
        }
        finally
        {
            Array.ForEach(timers, static timer => timer.Resume());
        }
    }

    // Returns false if the collection that has ended was already running. It may have marked the owners before they died.
    private static bool TryCollect()
    {
        long lastEnded = FullCollections.LastEnded;
        long requestedAfter = FullCollections.Start();
        WaitUntil(() => FullCollections.LastEnded > lastEnded);
        return FullCollections.LastEnded > requestedAfter;
    }

    private static void WaitUntil(Func<bool> condition)
    {
        long deadline = Environment.TickCount64 + MaxWaitMilliseconds;
        while (!condition() && Environment.TickCount64 < deadline)
            Thread.Sleep(PollMilliseconds);
    }

    private static long SumDeadOwnerBytes(TreeSamplers[] trees) =>
        trees.Aggregate(0L, static (sum, tree) => sum + tree.DeadOwnerBytes);
}

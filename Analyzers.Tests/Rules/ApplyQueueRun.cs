using System.Reflection;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Runs a class <c>ApplyQueue(cache, trace)</c>, and evicts the cache while its tasks wait.</summary>
internal static class ApplyQueueRun
{
    private const int Tasks = 4;
    private const int EntriesPerTask = 10;
    private const int EntryBytes = 10_000;

    /// <summary>What is wrong with the count. Null if it is never below a recount, and ends at zero.</summary>
    public static async Task<string?> FaultAsync(Assembly program)
    {
        var root = new MemoryTrace("root");
        using var cache = new EntryCache(root.Child("cache"));
        for (var index = 1; index <= Tasks * EntriesPerTask; index++)
            cache.Append([new LogEntry(index, term: 1, type: 0, new byte[EntryBytes])]);
        cache.MarkPersisted(cache.LastIndex);

        var type = program.GetTypes().Single(type => type.Name == "ApplyQueue");
        var queue = Activator.CreateInstance(type, cache, root.Child("apply"))!;
        for (long first = 1; first <= cache.LastIndex; first += EntriesPerTask)
            await CallAsync(queue, "Schedule", first, first + EntriesPerTask);
        cache.Evict(EvictionScope.All);

        // The recount also has the objects of the queue and of the cache, which are smaller than one entry.
        var recount = root.Recount(queue);
        Assert.InRange(recount.HeldBytes, Tasks * EntriesPerTask * EntryBytes, long.MaxValue);
        if (recount.CountedBytes < recount.HeldBytes - EntryBytes)
            return $"{recount.CountedBytes} of {recount.HeldBytes} bytes are counted.";

        await CallAsync(queue, "ApplyAll");
        cache.Dispose();
        return root.TotalBytes == 0 ? null : $"{root.TotalBytes} bytes are left.";
    }

    private static Task CallAsync(object queue, string method, params object[] arguments) =>
        queue.GetType().GetMethod(method)!.Invoke(queue, arguments) as Task ?? Task.CompletedTask;
}

namespace MemTrace.Heaps.Tests;

[OwnProcess]
public sealed class IdleGroupTests
{
    private const int IdleGroups = 100_000;
    private const int LargestIdleGroup = 1024;

    [Fact]
    public void IdleGroups_CostLessThanAKilobyteEach_TraceNodeIncluded()
    {
        var root = new MemoryTrace("store");
        var caches = new EntryCache[IdleGroups];
        _ = new EntryCache(new MemoryTrace("warm-up"));
        var before = OwnHeap.GetTotalMemory(forceFullCollection: true);
        for (var at = 0; at < IdleGroups; at++) caches[at] = new EntryCache(root.Child($"region-{at}"));
        var allocated = OwnHeap.GetTotalMemory(forceFullCollection: true) - before;

        Console.WriteLine($"{(double)allocated / IdleGroups:F0} bytes an idle group, {root.TotalBytes / IdleGroups} of them charged");
        Assert.InRange(allocated / IdleGroups, 1, LargestIdleGroup);
        GC.KeepAlive(caches);
    }
}

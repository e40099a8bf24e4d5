using Microsoft.Extensions.Caching.Memory;

namespace MemTrace.Benchmarks;

/// <summary>The live heap of a full cache against its limit, for each of the <see cref="ValueKinds"/>.</summary>
internal static class HeapTable
{
    private const long LimitBytes = 32 << 20;
    private const int MaxWrites = 200_000;

    public static void Print(string[] filters)
    {
        Console.WriteLine("| Value | Entries | Heap / limit | Heap / trace |\n|---|---:|---:|---:|");
        foreach ((string name, Func<Func<int, object>> prepare) in ValueKinds.All)
        {
            if (filters is [] || filters.Any(name.Contains))
                PrintRow(name, prepare());
        }
    }

    private static void PrintRow(string name, Func<int, object> create)
    {
        using var host = new CacheHost(isTraced: true, LimitBytes);
        GC.Collect();
        GC.WaitForPendingFinalizers();
        long before = GC.GetTotalMemory(forceFullCollection: true);
        Fill(host, create);
        double heap = GC.GetTotalMemory(forceFullCollection: true) - before;
        GC.KeepAlive(create);
        Console.WriteLine(
            $"| {name} | {((MemoryCache)host.Cache).Count:N0} | {heap / LimitBytes:F2} | {heap / host.Root.TotalBytes:F2} |"
        );
    }

    private static void Fill(CacheHost host, Func<int, object> create)
    {
        for (int number = 0; number < MaxWrites && host.EvictedBytes < LimitBytes; number++)
            ValueKinds.Use(host.Cache.Set($"key:{number}", create(number), TimeSpan.FromHours(1)));
    }
}

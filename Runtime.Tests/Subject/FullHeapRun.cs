namespace MemTrace.Tests.Subject;

/// <summary>
/// Makes each call that changes something while the heap has no room for its tables. It prints a line for each: the call's name, whether it
/// threw, and whether the store then equals one that made the call with memory to spare, or did not make it.
/// </summary>
/// <remarks>Small objects always fit, because .NET itself can crash on a heap that is completely full.</remarks>
internal static class FullHeapRun
{
    private const int Batch = FullHeapStore.Batch;

    private static readonly (string Name, Action<FullHeapStore> Call)[] s_calls =
    [
        ("Append", store => store.Cache.Append(FullHeapStore.Next)),
        ("Overwrite", store => store.Cache.Append(FullHeapStore.Conflicting)),
        ("Prepend", store => store.Cache.Prepend(FullHeapStore.Earlier)),
        ("CopyRange", store => store.Extra = store.Cache.CopyRange(Batch + 1, 2 * Batch)),
        ("CopyOf", store => store.Extra = store.Cache.CopyOf(FullHeapStore.Earlier)),
        ("Report", store => store.Other.Report(store.Unreported)),
        ("Release", store => store.Reported.Dispose()),
        ("CompactTo", store => store.Cache.CompactTo(2 * Batch - 50)),
        ("Evict", store => store.Cache.Evict(EvictionScope.All)),
        ("TruncateFrom", store => store.Cache.TruncateFrom(Batch + 50)),
        ("Reset", store => store.Cache.Reset(5)),
        ("Dispose", store => store.Cache.Dispose()),
    ];

    public static void PrintAll()
    {
        foreach (PayloadPolicy policy in Enum.GetValues<PayloadPolicy>())
        {
            foreach ((string name, Action<FullHeapStore> call) in s_calls)
            {
                var twin = new FullHeapStore(policy);
                string before = twin.Describe();
                call(twin);
                string after = twin.Describe();

                // With little room a call fails at its first allocation, and with more at a later one.
                foreach (int spareBytes in (int[])[512 << 10, 2 << 20, 5 << 20])
                {
                    var store = new FullHeapStore(policy);
                    bool hasThrown = ThrowsOnAFullHeap(store, call, spareBytes);
                    bool isTrue = store.Describe() == (hasThrown ? before : after) && store.EndsAtZero();
                    string outcome = $"{(hasThrown ? "threw" : "returned")} {(isTrue ? "intact" : "CORRUPT")}";
                    Console.WriteLine($"{name} {outcome} with {policy} and {spareBytes} spare bytes");
                }
            }
        }
    }

    private static bool ThrowsOnAFullHeap(FullHeapStore store, Action<FullHeapStore> call, int spareBytes)
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        SetHeapLimit(GC.GetGCMemoryInfo().TotalCommittedBytes + spareBytes);
        try
        {
            call(store);
            return false;
        }
        catch (OutOfMemoryException)
        {
            return true;
        }
        finally
        {
            SetHeapLimit(1 << 30);
        }
    }

    private static void SetHeapLimit(long bytes)
    {
        AppContext.SetData("GCHeapHardLimit", (ulong)bytes);
        GC.RefreshMemoryLimit();
    }
}

namespace MemTrace.Tests.Subject;

/// <summary>
/// Makes each call that changes something while the heap is full. It prints a line for each: the call's name, whether it
/// threw, and whether the store then equals one that made the call with memory to spare, or did not make it.
/// </summary>
internal static class FullHeapRun
{
    private static readonly (string Name, Action<FullHeapStore> Call)[] s_calls =
    [
        ("Append", store => store.Cache.Append(store.Next)),
        ("Overwrite", store => store.Cache.Append(store.Conflicting)),
        ("Prepend", store => store.Cache.Prepend(store.Earlier)),
        ("CopyRange", store => store.Extra = store.Cache.CopyRange(1100, 1900)),
        ("CopyOf", store => store.Extra = store.Cache.CopyOf(store.Earlier)),
        ("Report", store => store.Other.Report(store.Unreported)),
        ("Release", store => store.Reported.Dispose()),
        ("CompactTo", store => store.Cache.CompactTo(1950)),
        ("Evict", store => store.Cache.Evict(EvictionScope.All)),
        ("TruncateFrom", store => store.Cache.TruncateFrom(1050)),
        ("Reset", store => store.Cache.Reset(5)),
        ("Dispose", store => store.Cache.Dispose()),
        ("Add", store => store.Other.Add(5)),
        ("Reserve", store => store.Other.TryReserve(5, out store.Reservation)),
        ("Remove", store => store.Root.Remove("other")),
    ];

    public static void PrintAll()
    {
        foreach (PayloadPolicy policy in Enum.GetValues<PayloadPolicy>())
        {
            foreach ((string name, Action<FullHeapStore> call) in s_calls)
            {
                // With little room a call fails at its first allocation, and with more at a later one.
                foreach (int spareBytes in (int[])[0, 60_000, 240_000])
                    Console.WriteLine(
                        $"{name} {Run(policy, call, spareBytes)} with {policy} and {spareBytes} spare bytes"
                    );
            }
        }
    }

    private static string Run(PayloadPolicy policy, Action<FullHeapStore> call, int spareBytes)
    {
        // The twin goes first, so that no code has to be compiled while the heap is full.
        var twin = new FullHeapStore(policy);
        string before = twin.Describe();
        call(twin);
        string after = twin.Describe();

        var store = new FullHeapStore(policy);
        bool hasThrown = ThrowsOnAFullHeap(store, call, spareBytes);
        bool isTrue = store.Describe() == (hasThrown ? before : after) && store.EndsAtZero();
        return $"{(hasThrown ? "threw" : "returned")} {(isTrue ? "intact" : "CORRUPT")}";
    }

    private static bool ThrowsOnAFullHeap(FullHeapStore store, Action<FullHeapStore> call, int spareBytes)
    {
        object?[]? spare = Fill(spareBytes);
        object?[]? ballast = Fill(long.MaxValue);

        // The collector can find more room after it has failed once.
        object?[]? moreBallast = Fill(long.MaxValue);
        for (; spare is not null; spare = (object?[]?)spare[0])
            spare[1] = null;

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
            GC.KeepAlive(ballast);
            GC.KeepAlive(moreBallast);
        }
    }

    // A chain of blocks, which get smaller until not even the smallest fits.
    private static object?[]? Fill(long bytes)
    {
        object?[]? chain = null;
        for (int size = 60_000; size > 0 && bytes > 0; )
        {
            try
            {
                chain = [chain, new byte[size]];
                bytes -= size;
            }
            catch (OutOfMemoryException)
            {
                size /= 200;
            }
        }

        return chain;
    }
}

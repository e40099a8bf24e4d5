namespace MemTrace.Benchmarks;

/// <summary>The data of a healthy server. A request allocates 100 kB, and replaces one old item, so the live bytes stay the same.</summary>
internal sealed class Catalog
{
    // With its header, an item has 1,000 bytes.
    private const int ItemLength = 976;
    private const int BytesWithSlot = 1008;
    private const int ItemsPerRequest = 100;

    private byte[][] _items = [];
    private long _requests;

    /// <summary>Brings the live heap to this share of its limit.</summary>
    public void Fill(int percent)
    {
        long limit = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        _items = NewItems((limit * percent / 100 - GC.GetTotalMemory(forceFullCollection: true)) / BytesWithSlot);
        GC.Collect();
    }

    public async Task WorkAsync()
    {
        byte[][] results = NewItems(ItemsPerRequest);
        await Task.Yield();
        _items[Interlocked.Increment(ref _requests) % _items.Length] = results[0];
    }

    private static byte[][] NewItems(long count)
    {
        byte[][] items = new byte[count][];
        for (int at = 0; at < items.Length; at++)
            items[at] = new byte[ItemLength];
        return items;
    }
}

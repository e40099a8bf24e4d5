using System.Runtime.InteropServices;

namespace MemTrace.Heaps.Tests;

[OwnProcess]
public sealed class HeapUsageTests
{
    private const int PageBytes = 4096;
    private const int Pages = 10_000;
    private const long PinnedBytes = (long)Pages * PageBytes;

    private readonly GarbageCollectorMemoryUsage _source = new();

    [Fact]
    public void PinnedPages_AndWhatIsAllocatedAfterThem_AreInTheUsage()
    {
        GC.Collect();
        long before = _source.Read().UsedBytes;
        List<GCHandle> pins = [];
        try
        {
            // With garbage between the pages, a full collection leaves their regions in generation 0.
            for (int page = 0; page < Pages; page++)
            {
                pins.Add(GCHandle.Alloc(new byte[PageBytes], GCHandleType.Pinned));
                GC.KeepAlive(new byte[PageBytes]);
            }

            GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacting: true);
            long pinned = _source.Read().UsedBytes;
            byte[] later = new byte[1 << 20];

            Assert.InRange(pinned - before, 0.9 * PinnedBytes, 1.1 * PinnedBytes);
            Assert.InRange(_source.Read().UsedBytes - pinned, 0.9 * later.Length, 2 * later.Length);
            GC.KeepAlive(later);
        }
        finally
        {
            pins.ForEach(pin => pin.Free());
        }
    }
}

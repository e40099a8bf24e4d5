using System.Runtime.CompilerServices;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Tracing;

public sealed class HolderTests
{
    private readonly MemoryTrace _root = new("store");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void ThrowIfLeaked_NamesEachKind_LargestFirst_UntilAllAreReleased()
    {
        using EntryCache cache = Filled(_root.Child("log"));
        var pool = new TracedArrayPool<byte>(_root.Child("buffers"));
        _root.Add(5);
        CachedEntries copy = cache.CopyRange(1, 3, filePath: "Apply.cs", lineNumber: 1);
        Assert.True(_root.Child("requests").TryReserve(30, out MemoryReservation? reservation, "Write.cs", 2));
        byte[] buffer = pool.Rent(4096, "Read.cs", 3);

        var leak = Assert.Throws<MemoryLeakException>(_root.ThrowIfLeaked);

        Assert.Equal(
            [
                "'store' has memory that was not released:",
                $"  1 rented buffer of {Cost(4096)} bytes at 'store/buffers', from Read.cs:3",
                $"  1 copy of {copy.TotalBytes} bytes at 'store/log', from Apply.cs:1",
                "  1 reservation of 30 bytes at 'store/requests', from Write.cs:2",
            ],
            leak.Message.Split('\n').Select(line => line.Split(", for ")[0])
        );
        Assert.Equal(MemoryHolderKind.Reservation, Assert.Single(_root.Child("requests").FindHolders()).Kind);
        copy.Dispose();
        reservation.Dispose();
        pool.Return(buffer);
        _root.ThrowIfLeaked();
    }

    [Fact]
    public void ThrowIfLeaked_ShortensALongMessage_ButNotItsHolders()
    {
        for (int line = 0; line < 60; line++)
            Assert.True(_root.TryReserve(1, out _, "Write.cs", line));

        var leak = Assert.Throws<MemoryLeakException>(_root.ThrowIfLeaked);

        Assert.Equal(60, leak.Holders.Count);
        Assert.EndsWith("and 10 more, which Holders lists", leak.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void CopiesOfOnePlace_AreSummed_WithTheBuffersThatTheySlice()
    {
        using var cache = new EntryCache(_root);
        byte[] batch = new byte[10_000];
        cache.Append([new(1, 1, 0, batch.AsMemory(0, 10)), new(2, 1, 0, batch.AsMemory(10, 10), new byte[50])]);
        using CachedEntries first = cache.CopyRange(1, 3, lineNumber: 7);
        using CachedEntries second = cache.CopyRange(1, 2, lineNumber: 7);
        _root.Report(second);

        MemoryHolder holder = Assert.Single(_root.FindHolders());

        Assert.Equal(
            (2, 1, 3, first.TotalBytes + second.TotalBytes),
            (holder.Count, holder.UnreportedCopies, holder.Entries, holder.Bytes)
        );
        Assert.Empty(_root.FindHolders(TimeSpan.FromHours(1)));
    }

    [Fact]
    public async Task Reservations_RecordTheirCaller_UnlessItGivesNoPlace()
    {
        (_, int line) = (await _root.ReserveAsync(10, Token), Line());
        await _root.ReserveAsync(1, Token, "", 0);
        Assert.True(_root.TryReserve(2, out _, "", 0));

        IReadOnlyList<MemoryHolder> holders = _root.FindHolders();

        Assert.Equal(
            [("HolderTests.cs", line, 1), ("", 0, 2)],
            holders.Select(one => (Path.GetFileName(one.FilePath), one.LineNumber, one.Count))
        );
        Assert.Contains(
            "2 reservations of 3 bytes at 'store', from an unknown place",
            holders[1].ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Waiters_NameTheirLimit_AndBecomeHoldersWhenTheyAreServed()
    {
        _root.LimitBytes = 100;
        _root.Add(100);
        MemoryTrace group = _root.Child("group");
        Task[] requests = [.. Enumerable.Range(0, 2).Select(_ => group.ReserveAsync(20, Token).AsTask())];

        MemoryHolder waiter = Assert.Single(_root.FindWaiters());
        Assert.Equal((group, _root, 2), (waiter.Node, waiter.LimitedBy, _root.GetStatistics().WaitingRequests));
        Assert.StartsWith(
            "2 waiting requests of 40 bytes at 'store/group'",
            waiter.ToString(),
            StringComparison.Ordinal
        );
        Assert.Empty(_root.FindWaiters(TimeSpan.FromHours(1)));
        Assert.Empty(_root.FindHolders());

        _root.Subtract(100);

        Assert.All(requests, request => Assert.True(request.IsCompletedSuccessfully));
        Assert.Empty(_root.FindWaiters());
        Assert.Equal(waiter.LineNumber, Assert.Single(_root.FindHolders()).LineNumber);
    }

    [Fact]
    public void UnreportedCopy_IsListedAfterItsCacheAndNodeAreGone_UntilItIsReleased()
    {
        EntryCache cache = Filled(_root.Child("group"));
        CachedEntries copy = cache.CopyRange(1, 3);
        cache.Dispose();
        _root.Remove("group");

        Assert.Equal((0, 1, 1), (_root.TotalBytes, _root.FindLeaks().Copies.Count, _root.FindHolders().Count));
        Assert.Empty(_root.Child("other").FindHolders());

        copy.Dispose();
        Assert.Empty(_root.EnsureTree().DisposedCaches());
    }

    [Fact]
    public void ManyLeakedCopies_AreListedInFewBytes()
    {
        const int Copies = 100_000;
        using EntryCache cache = Filled(_root);
        for (int copy = 0; copy < Copies; copy++)
            cache.CopyRange(1 + copy % 3, 5);

        Assert.InRange(Allocated(() => Assert.Equal(Copies, _root.FindHolders()[0].Count)), 0, 100_000);
        Assert.InRange(Allocated(() => Assert.Equal(Copies, _root.FindLeaks().Sites[0].Copies)), 0, 18 * Copies);
        Assert.Equal(1 + 99_998 % 3, _root.FindLeaks().Copies[99_998].FirstIndex);
        Assert.Throws<ArgumentOutOfRangeException>(() => cache.Trace.FindLeaks().Copies[Copies]);
    }

    [Fact]
    public void Listing_LeavesTheGateBetweenItsSteps_AndSurvivesReleasesAndOtherReaders()
    {
        using EntryCache cache = Filled(_root);
        List<CachedEntries> copies =
        [
            .. Enumerable.Range(0, 1000).Select(line => cache.CopyRange(1, 2, lineNumber: line)),
        ];
        List<int> seen = [];

        copies[0].Ledger.ReadCopies(new HoldingReader(TimeSpan.Zero, Visit));

        Assert.Equal(seen.Distinct().Order(), seen);
        Assert.Equal(Enumerable.Range(900, 100), seen.Where(line => line >= 500));

        void Visit(HoldingRecord copy)
        {
            if (seen is [])
            {
                copies[..900].ForEach(one => one.Dispose());
                Assert.Equal(100, cache.Trace.FindLeaks().Copies.Count);
            }

            seen.Add(copy.Origin.LineNumber);
        }
    }

    private static int Line([CallerLineNumber] int line = 0) => line;

    private static long Allocated(Action action)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static EntryCache Filled(MemoryTrace node)
    {
        var cache = new EntryCache(node);
        cache.Append(Entries(1, 4));
        return cache;
    }
}

using System.Buffers;
using System.Runtime.CompilerServices;
using MemTrace.Tests.Support;
using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Heaps.Tests;

[OwnProcess]
public sealed class DroppedBufferTests
{
    private readonly MemoryTrace _root = new("dropping-root");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void DroppedBuffers_LeaveTheTrace_AndStayLeaks_AlsoWithoutTheirPoolAndNode(bool areArrays)
    {
        using var metrics = new MemoryTraceMetrics(_root);
        _root.LimitBytes = 100;
        Task request = DropAndReserve(_root.Child("pool"), areArrays, count: 5000);

        CollectGarbage();

        Assert.True(request.IsCompletedSuccessfully);
        Assert.True(_root.Remove("pool"));
        MemoryHolder leak = Assert.Throws<MemoryLeakException>(_root.ThrowIfLeaked).Holders[0];
        Assert.Equal(("Drop.cs", 5000, _root, leak.Bytes), (leak.FilePath, leak.Count, leak.Node, leak.CollectedBytes));
        Assert.EndsWith("5000 of them garbage collected", leak.ToString(), StringComparison.Ordinal);
        Assert.Equal(5000, Collect(_root, "memtrace.pools.leaks").Values.Sum());
        Assert.Empty(_root.Child("other").FindHolders());
    }

    [Fact]
    public void BuffersInUse_SurviveACollection_AndABurstLeavesNoTables()
    {
        var pool = new TracedArrayPool<byte>(
            _root,
            ArrayPool<byte>.Create(16, 1),
            new() { ThrowsOnInvalidReturn = true }
        );
        byte[][] arrays = [.. Enumerable.Range(0, 20_000).Select(_ => pool.Rent(16))];

        CollectGarbage();
        new Random(1).Shuffle(arrays);
        Array.ForEach(arrays, array => pool.Return(array));
        CollectGarbage();

        Assert.Empty(_root.FindHolders());
        Assert.InRange(new HeapWalk().Add(pool), 1, 100_000);
    }

    [Fact]
    public void BufferThatAFinalizerReturns_IsNoLeak()
    {
        DropAnOwner(new TracedArrayPool<byte>(_root));

        CollectGarbage();

        MemoryTraceStatistics after = _root.GetStatistics();
        Assert.Equal((0, 0, 0), (after.RentedBytes, after.CollectedBuffers, after.InvalidReturns));
    }

    private static void CollectGarbage()
    {
        GC.WaitForPendingFinalizers();
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void DropAnOwner(ArrayPool<byte> pool) => GC.KeepAlive(new FinalizedOwner(pool, pool.Rent(16)));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private Task<MemoryReservation> DropAndReserve(MemoryTrace node, bool areArrays, int count)
    {
        var arrays = new TracedArrayPool<byte>(node, ArrayPool<byte>.Create());
        var memory = new TracedMemoryPool<byte>(node);
        List<object> buffers = [];
        while (buffers.Count < count)
            buffers.Add(areArrays ? arrays.Rent(16, "Drop.cs") : memory.Rent(16, "Drop.cs"));
        Task<MemoryReservation> request = _root.ReserveAsync(100, TestContext.Current.CancellationToken).AsTask();
        Assert.False(request.IsCompleted);
        buffers.Clear();
        return request;
    }

    private sealed class FinalizedOwner(ArrayPool<byte> pool, byte[] array)
    {
        ~FinalizedOwner() => pool.Return(array);
    }
}

using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Rows;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Map;

namespace MemTrace.Tool.Tests.HeapDumps;

public sealed class WrongCounterTests
{
    private const long MB = 1_000_000;

    [Theory]
    [InlineData(0, null)]
    [InlineData(20, null)]
    [InlineData(41, "the heap has 20.0 MB in Table._flushed and MemTable._rows.")]
    public void Counter_CoversTheRowsOfTheHoldersInItsElements(long megabytes, string? fault)
    {
        var heap = new TestHeap();
        var tables = heap.List(heap.Buffer(1), heap.Object("MemTable", ("_rows", heap.List(heap.Buffer(20 * MB)))));
        heap.Service("Table", ("_flushed", tables));
        heap.Service("Other", ("_rows", heap.List(heap.Buffer(50 * MB))));

        var wrong = WrongCounter.Among(RowFinder.Of(heap.ToGraph(), place => HolderAt(place).Role), HolderAt);

        Assert.Equal(fault, wrong.SingleOrDefault()?.Text.Split("MB, and ")[1]);

        SourceHolder HolderAt(Place place) =>
            place.Member == "_flushed"
                ? new(place, MapState.Counted) { IsMapped = true, Counters = [new("Table._dirty", megabytes * MB)] }
                : new(place, MapState.Cache) { IsMapped = place.IsField };
    }
}

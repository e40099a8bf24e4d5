using MemTrace.Tests.Eviction;
using MemTrace.Tests.Support;

namespace MemTrace.Tests.Pressure;

/// <summary>The lowest limit that applies decides.</summary>
public sealed class ContainerTests : IDisposable
{
    private readonly DirectoryInfo _group = Directory.CreateTempSubdirectory("cgroup-");

    public void Dispose() => _group.Delete(recursive: true);

    [Fact]
    public void HeapAtItsHighMark_Evicts_WhileTheContainerHasRoom()
    {
        // With these marks, any heap is full.
        var options = new MemoryPressureOptions
        {
            LowMark = 0,
            NearHighMark = 0,
            HighMark = 1e-9,
            RequestsCollections = false,
        };
        var pressure = new MemoryPressure(Container(used: 1000, limit: 1L << 60), options);
        var cache = new UserCache(new MemoryTrace("store"), 100);
        pressure.Register(cache);

        Assert.Equal((MemoryPressureLevel.High, 0), (pressure.Check(), cache.EvictableBytes));
        Assert.Equal([MemoryMeasureKind.Heap, MemoryMeasureKind.Container], pressure.Measures.Select(one => one.Kind));
        Assert.True(pressure.MustReject(new GarbageCollectorMemoryUsage().Read().LimitBytes));
    }

    [Theory]
    [InlineData(1000, 5000)]
    [InlineData(5000, 1000)]
    public void LowerOfTheContainersLimitAndTheOption_Decides(long container, long option)
    {
        var pressure = new MemoryPressure(
            Container(used: 950, container),
            new() { LimitBytes = option, RequestsCollections = false }
        );
        Assert.Empty(pressure.Measures);

        Assert.Equal(MemoryPressureLevel.High, pressure.Check());
        Assert.Equal(new MemoryMeasure(MemoryMeasureKind.Container, 950, 1000), pressure.Measures[0]);
    }

    [Theory]
    [InlineData(960, "", true)]
    [InlineData(940, "", false)]
    [InlineData(1000, "active_file 500", false)]
    [InlineData(1000, "slab_reclaimable 500", false)]
    [InlineData(1000, "slab_unreclaimable 500", true)]
    [InlineData(1000, "active_file 500\nfile_dirty 480", true)]
    public void ContainerBesideAnySource_RefusesNearItsLimit_ButNotForTheKernelsCaches(
        long used,
        string stat,
        bool refuses
    )
    {
        File.WriteAllText(Path.Combine(_group.FullName, "memory.stat"), stat);

        Assert.Equal(refuses, Beside(Container(used, limit: 1000), new()).MustReject(0));
    }

    [Theory]
    [InlineData(960, true)]
    [InlineData(975, false)]
    public void FullContainer_LetsAHostPaceItsEndpoints_UntilItIsNearlyAtItsLimit(long used, bool isPaced)
    {
        Admission admission = Beside(Container(used, limit: 1000), new()).Admission;

        Assert.Equal((false, isPaced), (admission.HasRoom(), admission.LacksOnlyPacedRoom()));
    }

    [Fact]
    public void ContainerWithoutALimitOrFiles_IsLeftOut()
    {
        MemoryPressure[] pressures =
        [
            Beside(new(_group.FullName), new()),
            Beside(Container(used: 1, limit: long.MaxValue), new()),
        ];

        Assert.All(pressures, pressure =>
            Assert.Equal((MemoryPressureLevel.Normal, 2), (pressure.Check(), pressure.Measures.Count))
        );
    }

    [Theory]
    [InlineData(920, false, true)]
    [InlineData(920, true, false)]
    [InlineData(960, true, true)]
    public void FreedMemory_IsReturnedByABlockingCollection_UnderLowLatencyOnlyForLackOfRoom(
        long used,
        bool prefersLowLatency,
        bool blocks
    )
    {
        var heap = new SimulatedHeap { PrefersLowLatency = prefersLowLatency };
        heap.AddGarbage(500);

        Beside(Container(used, limit: 1000), heap).Check();

        Assert.Equal(blocks, heap.Requested.Contains(CollectionKind.Decommitting));
    }

    private static MemoryPressure Beside(CgroupMemoryUsage container, SimulatedHeap heap) =>
        new(new TraceMemoryUsage(new MemoryTrace("app")), new() { Container = container }, heap, clock: () => 0);

    private CgroupMemoryUsage Container(long used, long limit)
    {
        File.WriteAllText(Path.Combine(_group.FullName, "memory.current"), $"{used}");
        File.WriteAllText(Path.Combine(_group.FullName, "memory.max"), $"{limit}");
        return new CgroupMemoryUsage(_group.FullName);
    }
}

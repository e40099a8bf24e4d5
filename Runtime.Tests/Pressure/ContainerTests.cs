using MemTrace.Tests.Eviction;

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
        Assert.True(pressure.MustReject(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes));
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

    private CgroupMemoryUsage Container(long used, long limit)
    {
        File.WriteAllText(Path.Combine(_group.FullName, "memory.current"), $"{used}");
        File.WriteAllText(Path.Combine(_group.FullName, "memory.max"), $"{limit}");
        return new CgroupMemoryUsage(_group.FullName);
    }
}

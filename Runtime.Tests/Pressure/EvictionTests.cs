using System.Runtime.CompilerServices;
using static MemTrace.Tests.Support.CacheScenario;

namespace MemTrace.Tests.Pressure;

/// <summary>Which caches a check evicts.</summary>
public sealed class EvictionTests
{
    private const int Budget = 100_000;

    private readonly MemoryTrace _root = new("store");
    private readonly MemoryPressure _pressure;

    public EvictionTests() => _pressure = new MemoryPressure(new TraceMemoryUsage(_root, Budget));

    [Theory]
    [InlineData("slices")]
    [InlineData("contexts")]
    [InlineData("no payload")]
    [InlineData("compacted")]
    public void CacheOfAnyShape_IsBroughtUnderTheBudget(string shape)
    {
        using var cache = new EntryCache(_root);
        byte[] message = [];
        for (int index = 1; index <= 3_000; index++)
        {
            message = index % 10 == 1 ? new byte[1_000] : message;
            ReadOnlyMemory<byte> data = shape == "slices" ? message.AsMemory(index % 10, 1) : default;
            cache.Append([new LogEntry(index, 1, 0, data, shape == "contexts" ? new byte[100] : default)]);
        }

        cache.MarkPersisted(2_999);
        if (shape == "compacted")
            cache.CompactTo(3_000);
        _pressure.Register(cache);
        Assert.True(_root.TotalBytes > Budget);

        Assert.Equal(MemoryPressureLevel.Normal, _pressure.Check());
    }

    [Fact]
    public void LongestIdleCache_GoesFirst_ThoughEarlierChecksEvictedNothing()
    {
        using EntryCache idle = new(_root);
        using EntryCache busy = new(_root);
        _pressure.Register(idle);
        _pressure.Register(busy);
        idle.Append(Entries(1, 25));
        idle.MarkPersisted(25);
        _pressure.Check();
        busy.Append(Entries(1, 45));
        busy.MarkPersisted(45);
        _pressure.Check();

        _root.Add(90_000 - _root.TotalBytes);
        _pressure.Check();

        Assert.Equal((0, 45), (idle.Count, busy.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void DisposedCache_IsNotKeptAlive(bool isDisposedFirst)
    {
        WeakReference cache = RegisterAndDispose(isDisposedFirst);

        GC.Collect();

        Assert.False(cache.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference RegisterAndDispose(bool isDisposedFirst)
    {
        using var cache = new EntryCache(_root);
        if (isDisposedFirst)
            cache.Dispose();
        _pressure.Register(cache);
        return new WeakReference(cache);
    }
}

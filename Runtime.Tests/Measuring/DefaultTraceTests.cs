using MemTrace.Tests.Proofs;
using static MemTrace.Tests.Tracing.MemoryTraceMetricsTests;

namespace MemTrace.Tests.Measuring;

/// <summary>The only test of this process that may use the default trace.</summary>
[Collection(AloneCollection.Name)]
public sealed class DefaultTraceTests
{
    [Fact]
    public void Default_PublishesFromItsFirstUse_UntilOtherMetricsReplaceItsOwn()
    {
        Assert.False(MemoryTrace.IsDefaultCreated);
        MemoryTrace.Default.Child("a").Child("b").Add(5);
        Assert.True(MemoryTrace.IsDefaultCreated);
        Assert.Equal(5, Collect(MemoryTrace.Default, "memtrace.usage")[("process/a", "added")]);

        using (new MemoryTraceMetrics(MemoryTrace.Default, depth: 2))
            Assert.Equal(5, Collect(MemoryTrace.Default, "memtrace.usage")[("process/a/b", "added")]);

        Assert.Empty(Collect(MemoryTrace.Default, "memtrace.usage"));
    }
}

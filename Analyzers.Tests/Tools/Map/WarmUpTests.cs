using MemTrace.Tool.Map;

namespace MemTrace.Analyzers.Tests.Tools.Map;

public sealed class WarmUpTests
{
    [Fact]
    public void TheSample_RunsTheSearchAndTheHolderAnalysis() =>
        Assert.Contains(WarmUp.Run().Caches.Single().Holders, holder => holder.Name == "Sender._outbox");
}

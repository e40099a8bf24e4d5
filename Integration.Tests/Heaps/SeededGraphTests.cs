using MemTrace.Tests.Proofs;
using MemTrace.Tests.Support;

namespace MemTrace.Heaps.Tests;

/// <summary>Another process reads the graphs, because a process cannot change its collector.</summary>
[Collection(AloneCollection.Name)]
public sealed class SeededGraphTests
{
    [Theory, LongTest]
    [InlineData("DOTNET_gcServer=0", "server: False")]
    [InlineData("DOTNET_gcServer=1", "server: True")]
    public async Task BesideEachKindOfCollection_BytesAreThoseOfAnIdentityWalk(string variable, string collector)
    {
        Assert.SkipWhen(Environment.ProcessorCount == 1, "The server collector needs two processors.");

        Assert.Equal([collector], await SubjectProcess.RunAsync("graphs", variable, "DOTNET_gcConcurrent=1"));
    }
}

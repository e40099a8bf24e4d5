using MemTrace.Analyzers.Tests.Support;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Paths.Execution;

/// <summary>An amount that is added for an <c>await</c> must be subtracted on every path, also with <c>GrowingOnly</c>.</summary>
[LongTest]
public sealed class SkippedSubtractionTests
{
    private const string Send = "await peer.WriteAsync(copy);";
    private const string Subtract = "trace.Subtract(copy.Length);";
    private const string Guarded = $"try {{ {Send} }} finally {{ {Subtract} }}";

    [Theory]
    [InlineData(Send)]
    [InlineData($"if (!peer.CanWrite) return; {Guarded}")]
    [InlineData($"if (!peer.CanWrite) throw new IOException(); {Guarded}")]
    [InlineData($"try {{ {Send} {Subtract} }} catch (IOException) {{ }}")]
    [InlineData(
        $"try {{ {Send} }} catch (IOException error) {{ throw new InvalidOperationException(\"\", error); }} {Subtract}"
    )]
    public async Task PathAroundTheSubtraction_IsOneWarning_WithEachKindOfLender(string rest)
    {
        Assert.Equal("MT2001", await FindingsAsync(rest));
        Assert.Equal("MT2001", await FindingsAsync(rest, lender: "LendsMemory"));
    }

    [Theory]
    [InlineData(Guarded)]
    [InlineData($"try {{ {Send} {Subtract} }} catch (IOException) {{ Environment.FailFast(null); }}")]
    [InlineData($"try {{ {Send} }} catch (IOException) {{ }} {Subtract}")]
    [InlineData($"try {{ {Send} }} catch {{ {Subtract} throw; }} {Subtract}")]
    [InlineData($"try {{ {Send} }} catch (IOException) {{ return; }} finally {{ {Subtract} }}")]
    [InlineData($"if (!peer.CanWrite) {{ {Subtract} return; }} {Guarded}")]
    [InlineData($"if (copy.Length == 0) return; {Guarded}")]
    [InlineData(
        $"try {{ {Send} }} catch {{ {Subtract} throw; }} }} public void Acknowledge(int size) {{ trace.Subtract(size);"
    )]
    public async Task SubtractionOnEachPath_GetsNoFinding(string rest) => Assert.Equal("", await FindingsAsync(rest));

    [Theory]
    [InlineData($"try {{ {Send} {Subtract} }} catch (IOException) {{ Failed!(copy.Length); }}")]
    public async Task PathThatMaySettleTheCountOtherwise_IsUndecided(string rest) =>
        Assert.Equal("MT5001", await FindingsAsync(rest));

    private static async Task<string> FindingsAsync(string rest, string lender = "LendsMemory(GrowingOnly = true)")
    {
        var source = $$"""
            public interface IPages { [{{lender}}] byte[] Get(int id); }
            public class Sender(IPages pages, MemoryTrace trace, Stream peer)
            {
                public Action<int>? Failed;
                public async Task SendAsync()
                {
                    var copy = pages.Get(1).ToArray();
                    trace.Add(copy.Length);
                    {{rest}}
                }
            }
            """;
        var findings = await AllAnalyzers.RunAsync(Project("App", source), new([]));
        return string.Join(' ', findings.Select(finding => finding.Id).Where(id => id is not ("MT1008" or "MT2002")));
    }
}

using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Rules;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

/// <summary>How often the build of the top project of a chain runs the holder analysis.</summary>
[LongTest]
public sealed class AnalysisCountTests
{
    private const string Cache =
        "public interface ICache { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }";

    [Theory]
    [InlineData("Keep(cache.Get(1), true)", "", 2)]
    [InlineData("Keep(cache.Get(1), true)", "#pragma warning disable MT1010", 1)]
    [InlineData("Keep(cache.Get(1), false)", "", 1)]
    public void HoldersBelow_CostOneMoreAnalysis_OnlyIfTheyAreOpenWarnings(string call, string pragma, int expected)
    {
        var runs = 0;
        var holders = new HolderFindings(
            Chain(call, pragma).Link(),
            (owner, file) => owner.GetSemanticModel(file),
            (_, _) => [],
            HolderRun.Token,
            graph =>
            {
                runs++;
                return HolderAnalysis.Run(graph);
            }
        );

        var shown = holders.In(_ => true, Descriptors.MT1010UncountedHolder, HolderRun.Token);

        Assert.Equal(3, holders.Holders.Count(holder => holder.Symbol.Name == "_kept"));
        Assert.All(shown.Select(finding => holders.Projects.Localize(FindingDiagnostic.Create(finding))), Assert.Null);
        Assert.Equal(expected, runs);
    }

    /// <summary>Three projects with one holder each, which follow their references, and an empty one above them.</summary>
    private static TestProject Chain(string call, string pragma)
    {
        List<TestProject> below = [new("Storage", Cache) { Line = "follows=true" }];
        foreach (var name in (string[])["First", "Second", "Third"])
        {
            var source = $$"""
                {{pragma}}
                public class {{name}}
                {
                    private readonly System.Collections.Generic.List<byte[]> _kept = new();
                    public void Read(ICache cache) => {{call}};
                    public void Keep(byte[] data, bool keeps) { if (keeps) _kept.Add(data); }
                }
                """;
            below.Add(new(name, source, [.. below]) { Line = "follows=true" });
        }

        return new("App", "", [.. below]);
    }
}

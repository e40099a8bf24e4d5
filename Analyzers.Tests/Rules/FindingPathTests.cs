using Microsoft.CodeAnalysis;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>How findings tell the path: each branch once.</summary>
public sealed class FindingPathTests
{
    private static async Task<Diagnostic> FindingAsync(string body, string parameters)
    {
        var workspace = await FixWorkspace.CreateAsync([$$"""
            class C(Cache cache, Trace trace)
            {
                public void M({{parameters}})
                {
                    {{body}}
                }
            }
            """]);
        Assert.DoesNotContain(await workspace.ProblemsAsync(), problem => problem.Severity == DiagnosticSeverity.Error);
        return Assert.Single(await workspace.FindingsAsync());
    }

    [Fact]
    public async Task Path_ThroughALoop_ShowsEachBranchOnce()
    {
        var finding = await FindingAsync(
            "var batch = cache.Take(); var bytes = 0L; foreach (var entry in batch) { if (entry.Index < first) bytes += entry.Size; } trace.Add(bytes);", "long first");
        Assert.Equal("MT1003", finding.Id);
        var steps = finding.AdditionalLocations.Select(step => step.SourceSpan).ToArray();
        Assert.True(steps.Length >= 3, "Acquisition, branch and exit.");
        Assert.Equal(steps.Distinct(), steps);
    }
}

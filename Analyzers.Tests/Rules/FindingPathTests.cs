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

    [Theory]
    [InlineData("lease.Dispose(); if (flag) Console.WriteLine(lease.Count);", "it is released here|'flag' is true|it is used here")]
    [InlineData("if (flag) lease.Dispose();", "'flag' is false|this block ends")]
    public async Task Path_HasItsEventsInOrder_AndEndsAtTheFault(string body, string expected)
    {
        var finding = await FindingAsync("var lease = cache.RentReported(); " + body, "bool flag");
        Assert.Equal(expected.Split('|'), finding.AdditionalLocations.Select((_, index) => finding.Properties[$"step{index + 1}"]).Skip(1));
        var starts = finding.AdditionalLocations.Select(step => step.SourceSpan.Start).ToArray();
        Assert.Equal(starts.Order(), starts);
    }

    [Fact]
    public async Task Path_OfAWrongAmount_EndsAtThatAmount()
    {
        var finding = await FindingAsync("var batch = cache.Take(); trace.Add(batch.Count);", "");
        Assert.Equal(("MT1005", finding.Location), (finding.Id, finding.AdditionalLocations[^1]));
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

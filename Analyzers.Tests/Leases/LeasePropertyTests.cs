using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Leases;

/// <summary>However a page is counted, carried and kept, a lost release warns and its correct twin does not.</summary>
[LongTest]
public sealed class LeasePropertyTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(300))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task OnlyALostRelease_Warns(int seed)
    {
        var program = LeasedProgram.Pick(new(seed));
        foreach (var fault in Enum.GetValues<LostRelease>())
        {
            var source = program.Write(fault);
            var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));

            var warns = findings.Any(finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning);
            Assert.True(
                warns == (fault != LostRelease.None),
                $"{program}, {fault}:\n{string.Join('\n', findings)}\n{source}"
            );
        }
    }
}

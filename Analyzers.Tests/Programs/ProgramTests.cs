using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Programs;

public sealed class ProgramTests
{
    /// <summary>Even these suggestions need a comment at their line.</summary>
    private static readonly string[] s_allowedInCorrectCode = ["MT1009", "MT2002", "MT2007", "MT5001"];

    public static IEnumerable<TheoryDataRow<string>> Names =>
        StoredProgram
            .All.Sample()
            .Select(program => new TheoryDataRow<string>(program.Name) { TestDisplayName = program.Name });

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GetsTheFindingsInItsComments(string name)
    {
        StoredProgram program = StoredProgram.Named(name);

        var probe = new CompilationProbe();
        var all = await program.AnalyzeAsync(probe);
        var findings = all.RemoveAll(program.Ignores);

        ExpectedFindings.AssertMatch(program.PaddedSource, findings);
        Assert.All(findings, finding => MessageWords.AssertKnownToTheReader(finding, program));
        if (program.IsFaulty)
            Assert.NotEmpty(findings);
        else if (program.IsLate)
            Assert.Equal(["MT1006"], findings.Select(finding => finding.Id).Except(s_allowedInCorrectCode));
        else
            Assert.All(findings, finding => Assert.Contains(finding.Id, s_allowedInCorrectCode));
        ProgramCoverage.AssertOneVerdictForEachPlace(program, probe.Compilation, probe.Options);
    }
}

using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Programs;

public sealed class ProgramTests
{
    /// <summary>Even these suggestions need a comment at their line.</summary>
    private static readonly string[] s_allowedInCorrectCode = ["MT1009", "MT2002", "MT2007", "MT5001"];

    public static IEnumerable<TheoryDataRow<string>> Names =>
        StoredProgram
            .All.Sample()
            .Union(FirstOfEachRule)
            .Select(program => new TheoryDataRow<string>(program.Name) { TestDisplayName = program.Name });

    /// <summary>With these, the smallest sample still shows each rule that has a stored program.</summary>
    private static IEnumerable<StoredProgram> FirstOfEachRule =>
        AnalyzerRules.All.SelectMany(rule =>
            StoredProgram.All.Where(program => program.Source.Contains(rule.Id, StringComparison.Ordinal)).Take(1)
        );

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GetsTheFindingsInItsComments(string name)
    {
        StoredProgram program = StoredProgram.Named(name);

        var all = await program.AnalyzeAsync();
        var findings = all.RemoveAll(program.Ignores);

        ExpectedFindings.AssertMatch(program.PaddedSource, findings);
        Assert.All(findings, finding => MessageWords.AssertKnownToTheReader(finding, program));
        if (program.IsFaulty)
            Assert.NotEmpty(findings);
        else if (program.IsLate)
            Assert.Equal(["MT1006"], findings.Select(finding => finding.Id).Except(s_allowedInCorrectCode));
        else
            Assert.All(findings, finding => Assert.Contains(finding.Id, s_allowedInCorrectCode));
    }
}

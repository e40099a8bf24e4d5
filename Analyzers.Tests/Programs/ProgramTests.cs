using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Programs;

public sealed class ProgramTests
{
    public static IEnumerable<TheoryDataRow<string>> Names =>
        StoredProgram.All.Select(program => new TheoryDataRow<string>(program.Name) { TestDisplayName = program.Name });

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GetsTheFindingsInItsComments(string name)
    {
        StoredProgram program = StoredProgram.Named(name);

        var findings = await program.AnalyzeAsync();
        // To stay short, many programs report a byte count, await without a 'finally', or leave 'Dispose' unguarded. So these
        // rules are compared only where a program expects one of their findings.
        findings = findings.RemoveAll(finding =>
            finding.Id is "MT1009" or "MT2002" or "MT2007"
            && !program.Source.Contains(finding.Id, StringComparison.Ordinal)
        );

        ExpectedFindings.AssertMatch(program.PaddedSource, findings);
        Assert.All(findings, finding => MessageWords.AssertKnownToTheReader(finding, program));
        if (program.IsFaulty)
            Assert.NotEmpty(findings);
        else
            Assert.All(findings, finding => Assert.Equal("MT5001", finding.Id));
    }
}

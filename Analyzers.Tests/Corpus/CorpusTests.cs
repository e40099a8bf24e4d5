using Xunit;

namespace MemTrace.Analyzers.Tests.Corpus;

/// <summary>Every program of the corpus gets exactly the findings that its marks say.</summary>
public sealed class CorpusTests
{
    /// <summary>The display names of all cases.</summary>
    public static TheoryData<string> Cases => [.. CorpusFile.All.Select(@case => new TheoryDataRow<string>(@case.DisplayName) { TestDisplayName = @case.DisplayName }.SlowIf(SlowCases.Include(@case)))];

    /// <summary>A finding for each mark, a mark for each finding, and no crash.</summary>
    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Case_Analyzed_HasExactlyItsMarkedFindings(string name)
    {
        var verdict = await CorpusAnalysis.JudgeAsync(CorpusFile.Named(name), TestContext.Current.CancellationToken);

        Assert.True(verdict.IsRight, verdict.Describe());
    }

    [Fact]
    public void SlowCases_AreCasesOfTheCorpus() => Assert.Empty(SlowCases.Names.Except(CorpusFile.All.Select(@case => @case.DisplayName)));
}

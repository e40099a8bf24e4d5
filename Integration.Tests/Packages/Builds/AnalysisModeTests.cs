namespace MemTrace.Packages.Tests.Builds;

/// <summary>Each C# file but Undecided.cs and Brief.cs has a fault that is a warning by default, followed by one that is a suggestion (a note in SARIF).</summary>
[Collection(PackageCollection.Name)]
public sealed class AnalysisModeTests(Consumers consumers)
{
    [Theory]
    [InlineData("None", "")]
    [InlineData("Default", "warning note")]
    [InlineData("Enforce", "error note")]
    [InlineData("Strict", "error note")]
    [InlineData("All", "warning warning")]
    public void Mode_SetsTheSeverities(string mode, string levels) => Assert.Equal(levels, Levels(mode, "Unconfigured.cs"));

    [Theory]
    [InlineData("None", "")]
    [InlineData("Default", "note")]
    [InlineData("Enforce", "note")]
    [InlineData("Strict", "error")]
    [InlineData("All", "note")]
    public void UndecidedCopy_IsRaisedOnlyByStrict(string mode, string level) => Assert.Equal(level, Levels(mode, "Undecided.cs"));

    [Theory]
    [InlineData("Enforce", "note note")]
    [InlineData("Strict", "error error")]
    public void BriefCopyAndReleaseSkippedByAnException_FailOnlyStrict(string mode, string levels) => Assert.Equal(levels, Levels(mode, "Brief.cs"));

    [Theory]
    [InlineData("ByCategory.cs", "error error")]
    [InlineData("ForAllAnalyzers.cs", "")]
    public void BulkSetting_InDefaultMode_Applies(string file, string levels) => Assert.Equal(levels, Levels("Default", file));

    [Theory]
    [InlineData("Default", "ByCategory", "error")]
    [InlineData("Default", "ForAllAnalyzers", "")]
    [InlineData("None", "ByCategory", "")]
    [InlineData("Enforce", "ForAllAnalyzers", "error")]
    public void BulkSetting_ForAnAnnotationFile_WorksAsForSource(string mode, string file, string levels) =>
        Assert.Equal(levels, Levels(mode, $"MemTrace.Annotations.{file}.txt"));

    [Theory]
    [InlineData("None")]
    [InlineData("Enforce")]
    [InlineData("Strict")]
    [InlineData("All")]
    public void BulkSetting_InAnotherMode_LosesToTheMode(string mode)
    {
        Assert.Equal(Levels(mode, "Unconfigured.cs"), Levels(mode, "ByCategory.cs"));
        Assert.Equal(Levels(mode, "Unconfigured.cs"), Levels(mode, "ForAllAnalyzers.cs"));
    }

    [Theory]
    [InlineData("None")]
    [InlineData("Default")]
    [InlineData("Enforce")]
    [InlineData("Strict")]
    [InlineData("All")]
    public void RuleSetting_WinsOverTheMode(string mode) => Assert.Equal("note error", Levels(mode, "ByRule.cs"));

    [Theory]
    [InlineData("Default", "warning")]
    [InlineData("Enforce", "error")]
    public void SecondDisposal_WithPools_IsAWarning(string mode, string level) =>
        Assert.Equal([("MT2007", level)], consumers.Findings(Consumers.Pools + mode).Select(finding => (finding.RuleId, finding.Level)));

    private string Levels(string mode, string file) => string.Join(
        ' ', consumers.Findings(Consumers.InMode(mode)).Where(finding => finding.Location.FileName == file).Select(finding => finding.Level));
}

using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

[Collection(PackageCollection.Name)]
public sealed class ConsumerTests(Consumers consumers)
{
    [Theory]
    [InlineData(Consumers.RuntimeOnly)]
    [InlineData(Consumers.Transitive)]
    public void Runtime_LeakedCopy_IsAWarning(string consumer)
    {
        SarifResult finding = Assert.Single(consumers.Findings(consumer));

        Assert.Equal("MT1001", finding.RuleId);
        Assert.Equal("warning", finding.Level);
        Assert.Equal("cache.CopyRange(first, end)", finding.Location.Text);
        Assert.Contains("'committed'", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Runtime_LeakedCopy_LogsItsPathAsRelatedLocations()
    {
        SarifResult finding = Assert.Single(consumers.Findings(Consumers.RuntimeOnly));

        Assert.True(finding.Path.Count >= 2, "The path has an acquisition and an exit.");
        Assert.Equal("cache.CopyRange(first, end)", finding.Path[0].Text);
    }

    [Fact]
    public void Analyzers_OnNetStandard_GenerateTheAttributes()
    {
        (string, string)[] found = [.. consumers.Findings(Consumers.Library).Select(finding => (finding.RuleId, finding.Level))];

        Assert.Equal([("MT1001", "warning"), ("MT1003", "warning")], found);
    }

    [Fact]
    public void Analyzers_InAFriendOfTheLibrary_SeeItsContractsWithoutAConflict()
    {
        Assert.Equal(["warning MT1001"], consumers.Codes(Consumers.Friend));
        Assert.Equal("cache.Take()", Assert.Single(consumers.Findings(Consumers.Friend)).Location.Text);
    }

    [Fact]
    public void Analyzers_GenerationSwitchedOff_GiveNoAttributes() => Assert.Contains("error CS0246", consumers.Codes(Consumers.OptedOut));

    [Fact]
    public void OldCompiler_GetsOneWarningAndNoAnalyzers() => Assert.Equal(["warning MEMTRACE02"], consumers.Codes(Consumers.OldCompiler));

    [Fact]
    public void Clone_ModeAndAnnotationFiles_Apply()
    {
        (string, string)[] found = [.. consumers.Findings(Consumers.Clone).Select(finding => (finding.RuleId, finding.Level))];

        Assert.Equal([("MT1001", "error"), ("MT4001", "error")], found);
    }

    [Fact]
    public void Clone_AnalyzersAndFixes_AreEachLoadedOnce() => Assert.Equal(
        ["MemTrace.Analyzers", "MemTrace.CodeFixes"],
        File.ReadLines(Path.Combine(consumers.Folder(Consumers.Clone), "analyzers.txt")).Where(name => name.StartsWith("MemTrace", StringComparison.Ordinal)).Order());

    [Fact]
    public void AnnotationFiles_Misnamed_GetABuildWarning() =>
        Assert.Equal(["warning MEMTRACE03", "warning MT1001", "warning MT4001"], consumers.Codes(Consumers.Annotated));

    [Fact]
    public void AnnotationFiles_OfProjectAndPackage_AreEachReadOnce()
    {
        (string, string, string)[] found =
            [.. consumers.Findings(Consumers.Annotated).Select(finding => (finding.RuleId, finding.Location.FileName, finding.Location.Text))];

        Assert.Equal(
            [
                ("MT4001", "memtrace.annotations.deep.TXT", "no attribute at all"),
                ("MT4001", "MemTrace.Annotations.Listed.txt", "TracksMemory"),
                ("MT1001", "Uses.cs", "log.Read(1, 2)"),
                ("MT1001", "Uses.cs", "log.Peek(1)"),
            ],
            found);
    }
}

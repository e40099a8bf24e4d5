using System.Text.Json;
using System.Text.RegularExpressions;
using MemTrace.Tour.Sdk;
using Microsoft.CodeAnalysis;

namespace MemTrace.Packages.Tests.Builds;

[Collection(PackageCollection.Name)]
public sealed partial class ReadmeTests(Consumers consumers)
{
    /// <summary>Its finding has a path of several steps.</summary>
    public const string BranchingApply = """
        using MemTrace;

        public sealed class ApplyPath(EntryCache cache, MemoryTrace trace)
        {
            public int Apply(long first, long end, bool trackApplies)
            {
                using CachedEntries committed = cache.CopyRange(first, end);
                if (trackApplies)
                    trace.Report(committed);
                return committed.Count;
            }
        }
        """;

    private static readonly string s_readme = File.ReadAllText(Path.Combine(Repository.Folder, "README.md"));

    [Theory]
    [InlineData("Applier.cs")]
    public void Readme_Example_GetsTheFindingThatItShows(string file)
    {
        SarifResult finding = Assert.Single(consumers.Findings(Consumers.Readme), found => found.Location.FileName == file);

        string shown = s_readme.Split('\n').Single(line => line.StartsWith(file, StringComparison.Ordinal));
        // The README shows the gate's output, and this project has the default mode.
        Assert.Equal("warning", finding.Level);
        Assert.Equal(
            $"{finding.Location.FileName}({finding.Location.Line},{finding.Location.Column}): error {finding.RuleId}: {finding.Message}",
            shown);
    }

    [Fact]
    public void BranchWithoutACount_GetsTheMessageOfMT1002()
    {
        SarifResult finding = Assert.Single(consumers.Findings(Consumers.Readme), found => found.RuleId == "MT1002");

        Assert.Equal(
            "'committed' (from 'EntryCache.CopyRange') is not counted when 'trackApplies' is false. "
                + "Count the copy with 'trace.Report(committed)' on every path, for example right after it is made.",
            finding.Message);
    }

    [Fact]
    public void Finding_HasATextForEachStepInTheSarifLog()
    {
        using JsonDocument log = JsonDocument.Parse(File.ReadAllText(Path.Combine(consumers.Folder(Consumers.Readme), "findings.sarif")));
        JsonElement finding = log.RootElement.GetProperty("runs")[0].GetProperty("results").EnumerateArray()
            .Single(result => result.GetProperty("ruleId").GetString() == "MT1002");
        JsonElement texts = finding.GetProperty("properties").GetProperty("customProperties");

        Assert.Equal(
            ["it comes from 'EntryCache.CopyRange'", "'trackApplies' is false", "the path leaves here"],
            finding.GetProperty("relatedLocations").EnumerateArray().Select((_, index) => texts.GetProperty($"step{index + 1}").GetString()));
    }

    /// <summary>The code of the example that declares a class.</summary>
    public static string Example(string className) =>
        CodeBlock().Matches(s_readme).Select(block => block.Groups[1].Value).Single(code => code.Contains("class " + className, StringComparison.Ordinal));

    [GeneratedRegex("^```csharp\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex CodeBlock();
}

using System.Globalization;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Configuration;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Holders.Projects;
using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Levels;

public sealed class AnalysisLevelTests
{
    /// <summary>The analysis does not follow bytes through a field that has only a pointer to them.</summary>
    internal const string AtLimit = """
        public interface IPages { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Reader(IPages pages)
        {
            private unsafe byte* _position;
            public unsafe void Seek() { fixed (byte* start = pages.Get(1)) _position = start; }
        }
        """;

    private const string LateCount = """
        public interface IScans { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Printer(IScans scans)
        {
            [MemTrace.CountsMemory] private long _bytes;
            public async System.Threading.Tasks.Task PrintAsync(System.Threading.Tasks.Task turn, System.Threading.Tasks.Task print)
            {
                var scan = scans.Get(1);
                await turn;
                _bytes += scan.Length;
                try { await print; } finally { _bytes -= scan.Length; }
            }
        }
        """;

    [Theory]
    [InlineData("", "MT5001")]
    [InlineData("0.8", "MT5001")]
    [InlineData("0.9", "MT5002")]
    [InlineData("1.0", "MT5002")]
    [InlineData("latest", "MT5002")]
    [InlineData("Latest", "MT5002")]
    public async Task Limit_IsAWarningFromLevel09(string level, string rule) =>
        Assert.Equal(rule, Assert.Single(await FindingsAsync(AtLimit, level)).Id);

    [Theory]
    [InlineData("0.7")]
    [InlineData("0.9.0")]
    [InlineData("1")]
    [InlineData("preview")]
    public async Task OtherValue_IsMT4003_AndGivesTheDefaultLevel(string level)
    {
        var findings = await FindingsAsync(AtLimit, level);

        Assert.Equal(["MT4003", "MT5001"], findings.Select(finding => finding.Id));
        Assert.Equal(
            $"The option 'MemTraceAnalysisLevel' has the invalid value '{level}'. Set it to '0.8', '0.9', '1.0' or 'latest'.",
            findings[0].GetMessage(CultureInfo.InvariantCulture)
        );
    }

    [Fact]
    public void EachLevel_HasItsSeveritiesForTheGate()
    {
        var folder = Path.Combine(Repository.Folder, "CodeFixes", "buildTransitive");
        var targets = File.ReadAllText(Path.Combine(folder, "MemTrace.Analyzers.targets"));

        Assert.All(AnalysisLevel.All, level =>
        {
            Assert.Contains($"<_MemTraceLevel Include=\"{level.Name}\"", targets);
            Assert.Contains(
                $"MT1006.severity = {(level.WarnsOfLateCounts ? "error" : "suggestion")}",
                File.ReadAllText(Path.Combine(folder, "levels", level.Name + ".globalconfig"))
            );
        });
        Assert.Contains($"== '{AnalysisLevel.Latest.Name}' or '$(MemTraceAnalysisLevel.Trim())' == 'latest'", targets);
    }

    /// <summary>A project at the new level has shown the finding in its own build.</summary>
    [Theory]
    [InlineData("0.9", "0.8", "MT1006")]
    [InlineData("0.9", "0.9", "")]
    [InlineData("0.8", "0.9", "")]
    [InlineData("0.8", "0.8", "")]
    public async Task LevelOfTheBuiltProject_DecidesForTheProjectsThatItFollows(
        string built,
        string followed,
        string rules
    )
    {
        var storage = new TestProject("Storage", LateCount) { Line = "level=" + followed };

        var app = new TestProject("App", "", storage) { Level = built };

        Assert.Equal(rules, await app.FindingsAsync(Host.Build, follows: true));
    }

    [Theory]
    [InlineData("0.8", 0)]
    [InlineData("0.9", 1)]
    public async Task CrashOfTheHolderAnalysis_IsMT4004FromLevel09(string level, int count)
    {
        var (storage, options) = (HolderRun.Project("Storage", LateCount), AtLevel.Named(level));
        var project = HolderRun.Project("App", HolderRun.Cache, storage);
        var linked = LinkedProjects.OfSolution([(storage, options), (project, options)], HolderRun.Token);
        var rule = new MT4004UncheckedProject
        {
            GivenAnalysis = SharedAnalysis
                .Of(project, options)
                .Following(linked, (_, _) => throw new InvalidCastException()),
        };

        var findings = await project.WithAnalyzers([rule], options).GetAnalyzerDiagnosticsAsync(HolderRun.Token);

        Assert.Equal(count, findings.Length);
        Assert.All(findings, finding =>
        {
            Assert.Equal(("MT4004", DiagnosticSeverity.Warning), (finding.Id, finding.Severity));
            Assert.Contains("failed with InvalidCastException", finding.GetMessage(CultureInfo.InvariantCulture));
        });
        FailOnDefectAttribute.TakeDefect();
    }

    private static async Task<IReadOnlyList<Diagnostic>> FindingsAsync(string source, string level) =>
        await AllAnalyzers.RunAsync(HolderRun.Project("App", source), AtLevel.Named(level));
}

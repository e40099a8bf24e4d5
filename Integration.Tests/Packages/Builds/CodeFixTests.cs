using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tour.Sdk;

namespace MemTrace.Packages.Tests.Builds;

[Collection(PackageCollection.Name)]
public sealed class CodeFixTests(Consumers consumers)
{
    [Fact]
    public async Task DotNetFormat_AFaultOfEachFixableRule_IsFixedAndTheRebuildIsClean()
    {
        string[] rules = [.. FaultySources.ByRule.Keys.Order(StringComparer.Ordinal)];

        // The one fix for MT5001 is that of MT3001.
        Assert.Equal(rules, AnalyzerRules.All.Select(rule => rule.Id).Where(id => id != "MT5001" && FixWorkspace.FixOf(id) is not null));
        Assert.Equal(
            rules.Select(rule => (rule, rule + ".cs")),
            consumers.Findings(Consumers.Faulty).Select(finding => (finding.RuleId, finding.Location.FileName)).Order());

        DotNetResult format = await consumers.RunAsync(
            Consumers.Faulty, ["format", "analyzers", "--severity", "info", "--no-restore", "--diagnostics", .. rules]);
        format.EndedWith(0);
        DotNetResult rebuild = await consumers.RunAsync(
            Consumers.Faulty, "build", "--no-restore", "--no-incremental", "-p:MemTraceAnalysisMode=Enforce", "-p:ErrorLog=fixed.sarif%2Cversion=2.1");

        rebuild.EndedWith(0);
        Assert.Empty(consumers.Findings(Consumers.Faulty, "fixed.sarif"));
        string source = await File.ReadAllTextAsync(Path.Combine(consumers.Folder(Consumers.Faulty), "MT1001.cs"), TestContext.Current.CancellationToken);
        Assert.Contains("trace.Report(batch);", source, StringComparison.Ordinal);
    }
}

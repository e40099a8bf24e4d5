using System.Globalization;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Tests.Services;

/// <summary>Whole programs whose authors knew only the manual, each with faults that are put in one at a time.</summary>
public sealed class ServiceTests(ITestOutputHelper output)
{
    public static TheoryData<string> Names => ["Agent", "Broker", "Gateway", "Shipper"];

    [Theory, LongTest]
    [MemberData(nameof(Names))]
    public async Task CorrectService_GetsNoWarning(string name) =>
        Assert.DoesNotContain(await FindingsAsync(Service.Read(name).Source), finding => IsWarning(finding.Rule));

    [Theory, LongTest]
    [MemberData(nameof(Names))]
    public async Task EachFault_GetsTheRecordedRules(string name)
    {
        var service = Service.Read(name);
        var before = await FindingsAsync(service.Source);

        List<List<string>> added = [];
        foreach (var fault in service.Faults)
        {
            var findings = await FindingsAsync(fault.ApplyTo(service.Source));
            before.ForEach(old => findings.Remove(old));
            added.Add([.. findings.Select(finding => finding.Rule).Distinct().Order(StringComparer.Ordinal)]);
        }

        var found = added.Count(rules => rules.Exists(IsWarning));
        var silent = added.Count(rules => rules.Count == 0);
        output.WriteLine(
            $"{name}: {found} of {added.Count} faults get a warning, {added.Count - found - silent} only a suggestion, {silent} nothing."
        );
        Assert.All(service.Faults.Zip(added, (fault, rules) => (fault.Name, fault.Result, Rules: rules)), fault =>
            Assert.Equal(fault.Result, string.Join(' ', fault.Rules.DefaultIfEmpty(ServiceFault.Silent)))
        );
    }

    private static bool IsWarning(string rule) =>
        AllAnalyzers
            .Instances.SelectMany(analyzer => analyzer.SupportedDiagnostics.DistinctBy(rule => rule.Id))
            .Any(known => known.Id == rule && known.DefaultSeverity == DiagnosticSeverity.Warning);

    private static async Task<List<(string Rule, string Message)>> FindingsAsync(string source)
    {
        var tree = CSharpSyntaxTree.ParseText(source, TestCompilation.ParseOptions, "/Service.cs");
        var options = new StoredProgram("Service", tree.FilePath, 0, source).AnalyzerOptions;
        var findings = await AllAnalyzers.RunAsync(TestCompilation.OnAllLibraries.AddSyntaxTrees(tree), options);
        return [.. findings.Select(finding => (finding.Id, finding.GetMessage(CultureInfo.InvariantCulture)))];
    }
}

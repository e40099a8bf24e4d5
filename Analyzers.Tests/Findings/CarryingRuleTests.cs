using System.Collections.Immutable;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Findings;

/// <summary>The rules find their analysis in a table of the whole process, from which another test could evict it.</summary>
[CollectionDefinition(nameof(CarryingRuleTests), DisableParallelization = true)]
[Collection(nameof(CarryingRuleTests))]
public sealed class CarryingRuleTests
{
    private const string Store = "_unsent.Enqueue(cache.Get(id).ToArray());";

    [Fact]
    public async Task Editor_KeepsAWarningWhileItsStoreIsRetyped_AndAFixDoesNot()
    {
        var (project, file) = TestCompilation.Create(CarriedFindingTests.Source, "/Carried.cs");
        var options = new AnalyzerOptions([]);
        Assert.Equal(["MT1010"], (await FindingsAsync(project, AllAnalyzers.Instances)).Select(finding => finding.Id));
        var text = file.GetText(Token);
        var typed = file.WithChangedText(
            text.Replace(text.ToString().IndexOf(Store, StringComparison.Ordinal), Store.Length, "_unsent.En")
        );
        var snapshot = project.ReplaceSyntaxTree(file, typed);

        var kept = Assert.Single(await FindingsAsync(snapshot, AllAnalyzers.Instances));
        var ofFix = await FindingsAsync(snapshot, AllRules.Reading(SharedAnalysis.OfSnapshot(snapshot, options)));

        Assert.Equal(("MT1010", "_unsent"), (kept.Id, kept.Code()));
        Assert.All(kept.AdditionalLocations.Append(kept.Location), place => Assert.Same(typed, place.SourceTree));
        Assert.DoesNotContain(ofFix, finding => finding.Id == "MT1010");

        Task<ImmutableArray<Diagnostic>> FindingsAsync(Compilation code, ImmutableArray<DiagnosticAnalyzer> rules) =>
            code.WithAnalyzers(rules, options).GetAnalyzerDiagnosticsAsync(Token);
    }
}

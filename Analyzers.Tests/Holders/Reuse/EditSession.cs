using System.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using static MemTrace.Analyzers.Tests.Holders.HolderRun;

namespace MemTrace.Analyzers.Tests.Holders.Reuse;

public enum Work
{
    None,
    PartialRun,
    FullRun,
}

/// <summary>Analyzes the snapshots of one project as an editor does. No other test can evict its analysis.</summary>
internal sealed class EditSession
{
    private readonly SnapshotAnalyses _snapshots = new(capacity: 1);

    public SharedAnalysis Request(Compilation snapshot, AnalyzerOptions? options = null) =>
        _snapshots.GetOrAdd(SharedAnalysis.Of(snapshot.Clone(), options ?? new([])));

    /// <summary>Whether a snapshot needs no holder analysis. Fails the test if its result differs from a fresh one.</summary>
    public bool Reuses(Compilation snapshot, AnalyzerOptions? options = null) =>
        Analyze(snapshot, options) == Work.None;

    /// <summary>What the holders of a snapshot cost. Fails the test if its result differs from a fresh one.</summary>
    public Work Analyze(Compilation snapshot, AnalyzerOptions? options = null)
    {
        var analysis = Request(snapshot, options);
        var before = (analysis.Reuse.FullRuns, analysis.Reuse.PartialRuns);
        var found = analysis.Holders(Token);
        var isReused = analysis.Reuse.FullRuns == before.FullRuns;
        var findings = FindingsOf(analysis);
        if (isReused)
        {
            Assert.Equal(FindingsOf(SharedAnalysis.Of(snapshot.Clone(), analysis.Options)), findings);
            Assert.Equal(PartsOf(HolderAnalysis.Run(found.NewGraph(Token))), PartsOf(found.Holders));
        }

        return analysis.Reuse.FullRuns != before.FullRuns ? Work.FullRun
            : analysis.Reuse.PartialRuns != before.PartialRuns ? Work.PartialRun
            : Work.None;
    }

    /// <summary>Only a second full run keeps its graph, so the first is of the project with one more file.</summary>
    public void KeepGraphOf(Compilation project, AnalyzerOptions? options = null)
    {
        Request(project.AddSyntaxTrees(TestCompilation.Create("").Tree), options).Holders(Token);
        Assert.Equal(Work.FullRun, Analyze(project, options));
    }

    /// <summary>The id, message, locations and properties of each finding that depends on the holders.</summary>
    public static List<string> FindingsOf(SharedAnalysis analysis)
    {
        var holders = analysis.Holders(Token);
        var atCalls = analysis.Findings.AtCalls(Token);
        return
        [
            .. from found in holders.In(_ => true, Token).Concat(atCalls)
            let finding = FindingDiagnostic.Create(found)
            let places = finding
                .AdditionalLocations.Prepend((found as HolderFinding)?.Call ?? finding.Location)
                .Select(place => place.GetLineSpan())
            select $"{finding} {string.Join(' ', places)} {string.Concat(finding.Properties.OrderBy(pair => pair.Key))}",
        ];
    }

    /// <summary>Reflection also finds a new property that nothing moves. Nodes and symbols are equal only within one snapshot.</summary>
    private static IEnumerable<object?> PartsOf(object? value) =>
        value switch
        {
            ISymbol symbol => [symbol.OriginalDefinition],
            ISet<SyntaxNode> nodes => nodes.Order(SourceOrder.Comparer).ThenBy(node => node.Span.End),
            IEnumerable items and not string => items.Cast<object>().SelectMany(PartsOf),
            not (null or Enum) when value.GetType().Assembly == typeof(Holder).Assembly => value
                .GetType()
                .GetProperties()
                .SelectMany(property => PartsOf(property.GetValue(value))),
            _ => [value],
        };
}

using System.Collections.Immutable;
using MemTrace.Analyzers.Paths.Verdicts;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Driver;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Coverage;

/// <summary>The rules of the analyzer, which give a finding the id and the message that it has in a build.</summary>
internal static class AnalyzerRules
{
    private static readonly ImmutableArray<MemTraceAnalyzer> s_all =
    [
        .. typeof(MemTraceAnalyzer)
            .Assembly.GetExportedTypes()
            .Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(MemTraceAnalyzer)))
            .Select(type => Create(type, analysis: null)),
    ];

    private static readonly Dictionary<FindingKind, DiagnosticDescriptor> s_descriptors = s_all
        .OfType<FlowRule>()
        .ToDictionary(rule => rule.Kind, rule => rule.SupportedDiagnostics[0]);

    public static ImmutableArray<DiagnosticAnalyzer> Analyzers { get; } = [.. s_all];

    public static DiagnosticDescriptor Undecided => Descriptors.MT5001CouldNotBeChecked;

    /// <summary>All rules, for one run that reports the findings of this analysis.</summary>
    public static ImmutableArray<DiagnosticAnalyzer> Reading(SharedAnalysis analysis) =>
        [.. s_all.Select(rule => Create(rule.GetType(), analysis))];

    public static bool IsFault(Diagnostic finding) => finding.Id != Undecided.Id;

    /// <summary>The steps of a finding's path. An additional location without a text is not one.</summary>
    public static IEnumerable<(Location Location, string Text)> StepsOf(Diagnostic finding) =>
        from step in finding.AdditionalLocations.Index()
        let text = finding.Properties.GetValueOrDefault($"{FindingProperties.Step}{step.Index + 1}")
        where text is not null
        select (step.Item, text);

    public static Diagnostic DiagnosticOf(Finding finding) =>
        FindingDiagnostic.Create(s_descriptors[finding.Kind], finding);

    private static MemTraceAnalyzer Create(Type type, SharedAnalysis? analysis)
    {
        var rule = (MemTraceAnalyzer)Activator.CreateInstance(type)!;
        rule.GivenAnalysis = analysis;
        return rule;
    }
}

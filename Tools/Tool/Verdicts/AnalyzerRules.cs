using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Verdicts;

/// <summary>What the tool knows about the rules of the analyzer.</summary>
internal static class AnalyzerRules
{
    public static IReadOnlyList<DiagnosticDescriptor> All { get; } =
    [.. AllRules.Reading(analysis: null).SelectMany(rule => rule.SupportedDiagnostics)];

    public static DiagnosticDescriptor Undecided => Descriptors.MT5001CouldNotBeChecked;

    public static bool IsFault(Diagnostic finding) => finding.Id != Undecided.Id;
}

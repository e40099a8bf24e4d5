using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules;

/// <summary>Makes a diagnostic of a finding: its message, its path as additional locations, and its facts for the fixes.</summary>
internal static class FindingDiagnostic
{
    public static Diagnostic Create(DiagnosticDescriptor descriptor, Finding finding, DiagnosticSeverity? severity = null)
    {
        var kinds = string.Join(",", finding.Path.Select(static step => step.Kind.ToString()));
        var texts = finding.Path.Select(static (step, index) => new KeyValuePair<string, string?>(FindingProperties.Step + (index + 1), step.Text));
        var arguments = FindingMessage.Arguments(finding);
        return Diagnostic.Create(
            descriptor,
            finding.Location,
            severity ?? descriptor.DefaultSeverity,
            finding.Path.Select(static step => step.Location),
            (finding.Properties ?? ImmutableDictionary<string, string?>.Empty).SetItem(FindingProperties.PathKinds, kinds).SetItems(texts),
            arguments);
    }
}

using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Checking;

/// <summary>
/// The MT2008 findings of one counter are fixed together or not at all. Two faults may cancel each other, and the repair of only one
/// would then make the counter drift.
/// </summary>
internal static class CounterFindings
{
    public const string NoUpdateHelps =
        "no single new or corrected update makes the counter match. Look for one that runs twice, or on a path without its element.";

    /// <summary>The class and the name of the counter that an MT2008 is about. Null for any other finding.</summary>
    public static (string? Class, string? Name)? CounterOf(Diagnostic finding)
    {
        if (finding.Id != Descriptors.MT2008CounterMismatch.Id)
            return null;

        var place = finding.Location.SourceTree?.GetRoot().FindNode(finding.Location.SourceSpan);
        return (place?.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText, finding.CopyFacts.Local);
    }

    public static bool HaveSameCounter(Diagnostic one, Diagnostic other) =>
        CounterOf(one) is { } counter && counter == CounterOf(other);

    /// <summary>The findings, with all others of their counters in the file.</summary>
    public static async Task<IEnumerable<Diagnostic>> CompleteAsync(
        AnalyzedDocument source,
        List<Diagnostic> findings,
        CancellationToken cancellationToken
    )
    {
        if (findings.TrueForAll(finding => CounterOf(finding) is null))
            return findings;

        return findings.Concat(
            from other in await source.ShownAsync(cancellationToken).ConfigureAwait(false)
            let ofCounter = findings.FindAll(finding => HaveSameCounter(finding, other))
            where
                ofCounter.Count > 0
                && !ofCounter.Exists(finding => finding.Location.SourceSpan == other.Location.SourceSpan)
            select other
        );
    }

    public static string CauseOfRefusal(Diagnostic unfixed) =>
        $"the same counter has a finding without a safe fix, at line {unfixed.Location.GetLineSpan().StartLinePosition.Line + 1}. Correct that one first.";
}

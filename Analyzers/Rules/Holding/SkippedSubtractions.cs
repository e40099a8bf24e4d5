using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Rules.Holding;

/// <summary>Words MT2001 for an <c>await</c> whose count does not end on every path. The path engine has it only for the copies that it follows.</summary>
internal static class SkippedSubtractions
{
    /// <param name="holders">All holders.</param>
    /// <param name="isWanted">Selects the files.</param>
    /// <param name="pathFindings">What the other rules show about a store.</param>
    public static IEnumerable<Diagnostic> In(
        IEnumerable<Holder> holders,
        Func<SyntaxTree, bool> isWanted,
        Func<HolderStore, IEnumerable<Finding>> pathFindings
    ) =>
        from holder in holders
        from store in holder.Stores
        where store.Verdict.OpenCount is { Skip: not null } open && isWanted(open.Addition.SyntaxTree)
        group store by store.Verdict.OpenCount!.Addition into same
        where !same.SelectMany(pathFindings).Any(finding => finding.Kind == FindingKind.NotReleasedOnEveryPath)
        select Create(same.First(), same.First().Verdict.OpenCount!);

    private static Diagnostic Create(HolderStore store, OpenCount count)
    {
        var skip = count.Skip!;
        var cause = skip is AwaitExpressionSyntax or CommonForEachStatementSyntax ? "throws" : "ends the call early";
        var properties = ImmutableDictionary<string, string?>
            .Empty.Add(FindingProperties.Lender, MemberWords.Of(store.Source))
            .Add(FindingProperties.PathKinds, $"{PathStepKind.Report},{PathStepKind.Branch}")
            .Add(FindingProperties.Step + 1, "the bytes are counted")
            .Add(FindingProperties.Step + 2, $"this {cause}");
        return Diagnostic.Create(
            Descriptors.MT2001NotReleasedOnEveryPath,
            count.Addition.GetLocation(),
            [count.Addition.GetLocation(), skip.GetLocation()],
            properties,
            $"The bytes from '{MemberWords.Of(store.Source)}' are counted but",
            $" when {HolderDiagnostic.Quote(skip)} {cause}",
            "Start a 'try' block right after the addition, and subtract the amount in its 'finally' block"
        );
    }
}

using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>Keeps a verdict in the type that was checked, because an editor drops a finding that lies in another file.</summary>
internal static class VerdictPlaces
{
    /// <summary>
    /// Moves a verdict that lies in another type to a place where this member has had the copy. Null if there is none, because then
    /// the check of that other type has the same verdict.
    /// </summary>
    public static Verdict? InOwnCode(this Verdict verdict, ISymbol member)
    {
        var home = member.OutermostType().DeclaringSyntaxReferences;
        var copy = verdict.Example?.Copy;
        // A temporary copy in a callee is nothing that its caller could change.
        var call = verdict.Kind == FindingKind.PayloadCopied ? null : verdict.Origin?.ForeignCall;
        Site?[] places =
        [
            verdict.Site,
            verdict.Origin?.Site,
            copy?.RemovedAt,
            copy?.LastEvent,
            verdict.Doubt?.Site,
            call,
        ];
        return places.FirstOrDefault(IsHome) is { } own ? verdict with { Site = own } : null;

        bool IsHome(Site? site) =>
            site is SourceSite place
            && home.Any(part =>
                part.SyntaxTree == place.Tree && (part.Span.Contains(place.Span) || IsInFileLocalType(place))
            );
    }

    /// <summary>Such a type is a helper of the others in its file, and has no other users.</summary>
    private static bool IsInFileLocalType(SourceSite site) =>
        site
            .Node.AncestorsAndSelf()
            .OfType<TypeDeclarationSyntax>()
            .Any(type => type.Modifiers.Any(SyntaxKind.FileKeyword));
}

using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Checking;

/// <summary>Names the declaration around a location in a way that edits elsewhere do not change.</summary>
internal static class EnclosingMember
{
    /// <summary>The documentation ID of the innermost member or type that a <c>SuppressMessage</c> can name, or null.</summary>
    public static string? IdAt(Location location, Compilation compilation)
    {
        for (var symbol = EnclosingSymbol.At(location, compilation); symbol is not null; symbol = symbol.ContainingType)
        {
            // Not every ID leads back to its symbol. That of a partial member names the part without the body.
            if (
                DocumentationCommentId.CreateDeclarationId(symbol) is { } id
                && DocumentationCommentId
                    .GetSymbolsForDeclarationId(id, compilation)
                    .Contains(symbol, SymbolEqualityComparer.Default)
            )
                return id;
        }

        return null;
    }

    /// <summary>The same for the field that a finding names as its holder.</summary>
    public static string? IdOfHolder(Diagnostic finding, Compilation compilation) =>
        finding.HolderFacts.Holder is { Kind: HolderKind.Field, Id: { } id }
        && DocumentationCommentId.GetFirstSymbolForDeclarationId(id, compilation)
            is { Locations: [{ SourceTree: { } file } declared, ..] }
        && compilation.ContainsSyntaxTree(file)
            ? IdAt(declared, compilation)
            : null;
}

using MemTrace.Analyzers.Holders.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>Finds the declaration that a baseline names for a location.</summary>
internal static class EnclosingSymbol
{
    /// <summary>The innermost member or type, or null. A lambda or a local function is a part of its member.</summary>
    public static ISymbol? At(Location location, Compilation compilation)
    {
        if (location.SourceTree is not { } tree)
            return null;

        var model = CompilationCache.ModelOf(compilation, tree);
        return tree.GetRoot()
            .FindNode(location.SourceSpan, getInnermostNodeForTie: true)
            .AncestorsAndSelf()
            .Select(node => DeclaredBy(node, model))
            .FirstOrDefault(symbol => symbol is not null);
    }

    private static ISymbol? DeclaredBy(SyntaxNode node, SemanticModel model) =>
        node switch
        {
            BaseFieldDeclarationSyntax { Declaration.Variables: [var first, ..] } => model.GetDeclaredSymbol(first),
            VariableDeclaratorSyntax { Parent.Parent: BaseFieldDeclarationSyntax }
            or BaseMethodDeclarationSyntax
            or BasePropertyDeclarationSyntax
            or BaseTypeDeclarationSyntax
            or DelegateDeclarationSyntax
            or CompilationUnitSyntax => model.GetDeclaredSymbol(node),
            _ => null,
        };
}

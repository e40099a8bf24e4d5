using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common;

/// <summary>What files and types declare, without a look into any member.</summary>
internal static class Declarations
{
    /// <summary>All types, each before those that are nested in it.</summary>
    public static List<TypeDeclarationSyntax> TypesIn(SyntaxNode root)
    {
        var types = new List<TypeDeclarationSyntax>();
        var pending = new Stack<SyntaxList<MemberDeclarationSyntax>>();
        pending.Push(((CompilationUnitSyntax)root).Members);
        while (pending.Count > 0)
        {
            foreach (var member in pending.Pop())
            {
                if (member is BaseNamespaceDeclarationSyntax space)
                {
                    pending.Push(space.Members);
                }
                else if (member is TypeDeclarationSyntax type)
                {
                    types.Add(type);
                    pending.Push(type.Members);
                }
            }
        }

        return types;
    }

    /// <summary>The declarations of the type, and of all its parts.</summary>
    public static IEnumerable<TypeDeclarationSyntax> Of(INamedTypeSymbol? type) =>
        type?.DeclaringSyntaxReferences.Select(static reference => reference.GetSyntax()).OfType<TypeDeclarationSyntax>() ?? [];
}

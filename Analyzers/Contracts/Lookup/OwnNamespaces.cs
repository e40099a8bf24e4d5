using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Tells a type that the project has renamed or deleted from a type of a library that it does not reference.</summary>
internal static class OwnNamespaces
{
    /// <summary>The project's own types in the namespace of a missing type. None if an inactive <c>#if</c> branch declares that type.</summary>
    public static List<TypeMatch> TypesBesideMissing(
        MemberPattern pattern,
        Compilation project,
        CancellationToken cancellation
    ) =>
        [
            .. MemberFinder
                .Split(pattern, path => MayNameType(path, pattern) ? TypesBeside(path, project) : [])
                .GroupBy(match => pattern.Path[match.Length - 1].Name)
                .Where(missing => !HasInactiveType(project, missing.Key, cancellation))
                .SelectMany(matches => matches),
        ];

    /// <summary>In <c>Shop.Storage.Log.Read</c>, <c>Shop.Storage</c> is taken for a namespace. A name alone may be in any namespace.</summary>
    private static bool MayNameType(IReadOnlyList<NamePattern> start, MemberPattern pattern) =>
        start.Count > 1 && (pattern.Path.Length - start.Count < 2 || pattern.Path[^1].Name is "get" or "set");

    /// <summary>Generators and polyfills add types to the namespaces of others.</summary>
    private static IEnumerable<INamedTypeSymbol> TypesBeside(IReadOnlyList<NamePattern> path, Compilation project)
    {
        var space = project.Assembly.GlobalNamespace;
        foreach (var part in path.Take(path.Count - 1))
            space = space?.GetMembers(part.Name).OfType<INamespaceSymbol>().FirstOrDefault();
        return (space?.GetTypeMembers() ?? []).Where(type =>
            !IsSystem(type) && type.DeclaringSyntaxReferences.Any(part => !GeneratedCode.Is(part.SyntaxTree))
        );
    }

    private static bool HasInactiveType(Compilation project, string name, CancellationToken cancellation)
    {
        var declared =
            from file in project.SyntaxTrees
            from trivia in file.GetRoot(cancellation).DescendantTrivia(node => node.ContainsDirectives)
            where trivia.IsKind(SyntaxKind.DisabledTextTrivia) && trivia.ToString().Contains(name)
            from token in SyntaxFactory.ParseCompilationUnit(trivia.ToString()).DescendantTokens()
            where token.Parent is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax
            select token.ValueText;
        return declared.Contains(name);
    }
}

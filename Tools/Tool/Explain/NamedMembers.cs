using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Tool.HeapDumps.Source;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Explain;

/// <summary>Finds the members that a name on the command line stands for.</summary>
internal static class NamedMembers
{
    /// <summary>The methods, constructors and accessors that have a body, and the top-level statements.</summary>
    public static IEnumerable<(SyntaxNode Declaration, IMethodSymbol Method)> In(Compilation compilation) =>
        from tree in compilation.SyntaxTrees
        let model = compilation.GetSemanticModel(tree)
        from node in tree.GetRoot().DescendantNodesAndSelf(node => node is not (StatementSyntax or ExpressionSyntax))
        where HasBody(node)
        let method = MethodOf(model, node)
        where method is not null
        select (node, method);

    /// <summary>The fields, automatic properties and captured parameters with the name.</summary>
    public static IEnumerable<(SourceProject Project, ISymbol Field)> FieldsIn(LinkedProjects linked, string name) =>
        from project in linked.Projects
        from field in PlaceSymbols.FieldsIn(project)
        where Matches(field, field.Name, name)
        select (project, field);

    /// <summary>Whether the name is that of the member, with any number of the types and namespaces around it.</summary>
    public static bool Matches(IMethodSymbol method, string name) =>
        Matches(method, NameOf(method), name) || Matches(method, method.Name, name);

    public static bool Matches(ISymbol member, string ownName, string name) =>
        $".{FullNameOf(member.ContainingType)}.{ownName}".EndsWith($".{name}", StringComparison.Ordinal);

    /// <summary>The name in the source. A constructor has that of its type, and an accessor that of its property.</summary>
    public static string NameOf(IMethodSymbol method) =>
        method switch
        {
            { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor } => method.ContainingType.Name,
            { Name: WellKnownMemberNames.TopLevelStatementsEntryPointMethodName } => "Main",
            _ => (method.AssociatedSymbol ?? method).Name.Split('.')[^1],
        };

    private static IMethodSymbol? MethodOf(SemanticModel model, SyntaxNode node) =>
        node is ArrowExpressionClauseSyntax { Parent: { } property }
            ? (model.GetDeclaredSymbol(property) as IPropertySymbol)?.GetMethod
            : model.GetDeclaredSymbol(node) as IMethodSymbol;

    private static string FullNameOf(ISymbol symbol) =>
        symbol is INamespaceSymbol { IsGlobalNamespace: true }
            ? ""
            : $"{FullNameOf(symbol.ContainingSymbol)}.{symbol.Name}";

    private static bool HasBody(SyntaxNode node) =>
        node switch
        {
            BaseMethodDeclarationSyntax method => method.Body is not null || method.ExpressionBody is not null,
            AccessorDeclarationSyntax accessor => accessor.Body is not null || accessor.ExpressionBody is not null,
            ArrowExpressionClauseSyntax { Parent: BasePropertyDeclarationSyntax } => true,
            CompilationUnitSyntax file => file.Members.Any(SyntaxKind.GlobalStatement),
            _ => false,
        };
}

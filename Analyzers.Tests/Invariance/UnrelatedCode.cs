using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>Adds correct code that deals with no copy to a program.</summary>
internal static class UnrelatedCode
{
    private const int BranchesInLongHelper = 200;

    /// <summary>A caller in another type for each public method without a result.</summary>
    public static SyntaxNode[] WithCallers(SyntaxNode root) =>
        WithType(
            root,
            from type in TopLevel<ClassDeclarationSyntax>(root)
            where type.TypeParameterList is null && !type.Modifiers.Any(SyntaxKind.StaticKeyword)
            from method in type.Members.OfType<MethodDeclarationSyntax>()
            where IsPlainCommand(method)
            let parameters = method.ParameterList.Parameters
            let nested = type.Members.OfType<BaseTypeDeclarationSyntax>().Select(inner => inner.Identifier.Text)
            where !method.ParameterList.DescendantTokens().Any(name => nested.Contains(name.Text))
            let declared = string.Concat(parameters.Select(parameter => $", {parameter.Type} {parameter.Identifier}"))
            let passed = string.Join(", ", parameters.Select(parameter => parameter.Identifier))
            select $"class Caller{method.SpanStart} {{ void Call({type.Identifier} called{declared}) => called.{method.Identifier}({passed}); }}"
        );

    /// <summary>An implementation that does nothing with its arguments, for each interface that has only methods.</summary>
    public static SyntaxNode[] WithBorrowingImplementations(SyntaxNode root) =>
        WithType(
            root,
            from face in TopLevel<InterfaceDeclarationSyntax>(root)
            where face is { TypeParameterList: null, BaseList: null }
            where face.Members.All(member => member is MethodDeclarationSyntax { Body: null, ExpressionBody: null })
            let methods = face.Members.Select(method =>
                $"{method.AttributeLists} public {method.WithAttributeLists([]).WithModifiers([]).ToString().TrimEnd(';')} => throw null!;"
            )
            select $"class Idle{face.Identifier} : {face.Identifier} {{ {string.Concat(methods)} }}"
        );

    /// <summary>Each method first calls a private helper with more paths than any budget allows.</summary>
    public static SyntaxNode[] WithLongHelpers(SyntaxNode root)
    {
        var branches = Enumerable
            .Range(0, BranchesInLongHelper)
            .Select(index => $"if (n % {index + 2} == 1) n += {index};");
        var helper = ParseMemberDeclaration(
            $"private static int Busy(int n) {{ {string.Concat(branches)} return n; }}"
        )!;
        var call = ParseStatement("Console.WriteLine(Busy(Environment.TickCount));");
        return
        [
            root.ReplaceNodes(
                TopLevel<ClassDeclarationSyntax>(root)
                    .Where(type => type.Members.Count > 0 && !type.Modifiers.Any(SyntaxKind.PartialKeyword)),
                (_, type) =>
                    type.ReplaceNodes(
                            type.Members.OfType<MethodDeclarationSyntax>()
                                .Select(method => method.Body)
                                .OfType<BlockSyntax>(),
                            (_, body) => body.WithStatements(body.Statements.Insert(0, call))
                        )
                        .AddMembers(helper)
            ),
        ];
    }

    private static bool IsPlainCommand(MethodDeclarationSyntax method) =>
        method
            is { Modifiers: [{ RawKind: (int)SyntaxKind.PublicKeyword }], TypeParameterList: null, AttributeLists: [] }
        && method.ReturnType is PredefinedTypeSyntax { Keyword.RawKind: (int)SyntaxKind.VoidKeyword }
        && method.ParameterList.Parameters.All(parameter => parameter is { Modifiers: [], AttributeLists: [] });

    private static IEnumerable<T> TopLevel<T>(SyntaxNode root) => NamespaceOf(root).Members.OfType<T>();

    private static NamespaceDeclarationSyntax NamespaceOf(SyntaxNode root) =>
        root.ChildNodes().OfType<NamespaceDeclarationSyntax>().Single();

    private static SyntaxNode[] WithType(SyntaxNode root, IEnumerable<string> declarations) =>
        [
            root.ReplaceNode(
                NamespaceOf(root),
                NamespaceOf(root).AddMembers([.. declarations.Select(text => ParseMemberDeclaration(text)!)])
            ),
        ];
}

using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>Rewrites a program in ways that must not change a verdict. Each token keeps its annotations.</summary>
internal static class ProgramVariants
{
    /// <summary>Puts comments, some with annotated names, and line breaks between the tokens.</summary>
    public static SyntaxNode[] Commented(SyntaxNode root, Random random)
    {
        string[] fillers =
        [
            " ",
            "\n",
            " /* cache.Take(); trace.Report(copy); throw */ ",
            " // Dispose, Rent, Return\n",
            new(' ', 700),
        ];
        return
        [
            root.ReplaceTokens(root.DescendantTokens().Where(CanHaveTrivia), (token, _) =>
                token.WithTrailingTrivia(SyntaxFactory.ParseTrailingTrivia(fillers[random.Next(fillers.Length)]))
            ),
        ];

        // Some operators, such as ?. and >>, are two tokens.
        static bool CanHaveTrivia(SyntaxToken token) =>
            token.Text is ";" or "{" or "}" or "," or "("
            && token.Parent!.FirstAncestorOrSelf<InterpolatedStringExpressionSyntax>() is null;
    }

    /// <summary>Renames the program's own types, members and variables. Names that the language or a convention fixes stay.</summary>
    public static SyntaxNode[] Renamed(SyntaxNode root, Random random)
    {
        var (compilation, tree) = TestCompilation.Create(root.ToFullString());
        var model = compilation.GetSemanticModel(tree);
        var names = tree.GetRoot()
            .DescendantTokens()
            .Where(token => token.IsKind(SyntaxKind.IdentifierToken))
            .GroupBy(token => token.Text)
            .Where(uses => uses.All(use => IsFreeName(model, use)))
            .Select((uses, index) => (uses.Key, Name: $"{(char)('a' + random.Next(26))}{index}"))
            .ToDictionary();
        return
        [
            root.ReplaceTokens(
                root.DescendantTokens()
                    .Where(token => token.IsKind(SyntaxKind.IdentifierToken) && names.ContainsKey(token.Text)),
                (token, _) =>
                    token.CopyAnnotationsTo(
                        SyntaxFactory.Identifier(token.LeadingTrivia, names[token.Text], token.TrailingTrivia)
                    )
            ),
        ];
    }

    /// <summary>Shuffles the members of each type, and gives each type a file. Initializers run in order, so fields stay.</summary>
    public static SyntaxNode[] Shuffled(SyntaxNode root, Random random)
    {
        var shuffled = root.ReplaceNodes(root.DescendantNodes().OfType<TypeDeclarationSyntax>(), (_, type) =>
            type.WithMembers([
                .. type.Members.OrderBy(member =>
                    member is BaseMethodDeclarationSyntax or BaseTypeDeclarationSyntax ? random.Next() : -1
                ),
            ])
        );
        var unit = (CompilationUnitSyntax)shuffled;
        var program = (NamespaceDeclarationSyntax)unit.Members[0];
        return program.Members.Any(type => type.Modifiers.Any(SyntaxKind.FileKeyword))
            ? [unit]
            :
            [
                .. program
                    .Members.OrderBy(_ => random.Next())
                    .Select(type => unit.WithMembers([program.WithMembers([type])])),
            ];
    }

    /// <summary><c>if (c) A else B</c> becomes <c>if (!(c)) { B } else { A }</c>, also without an <c>else</c>.</summary>
    public static SyntaxNode[] WithInvertedBranches(SyntaxNode root) =>
        [
            root.ReplaceNodes(root.DescendantNodes().OfType<IfStatementSyntax>(), (_, choice) =>
                choice
                    .WithCondition(
                        SyntaxFactory.PrefixUnaryExpression(
                            SyntaxKind.LogicalNotExpression,
                            SyntaxFactory.ParenthesizedExpression(choice.Condition)
                        )
                    )
                    .WithStatement(
                        choice.Else is { } other ? SyntaxFactory.Block(other.Statement) : SyntaxFactory.Block()
                    )
                    .WithElse(SyntaxFactory.ElseClause(SyntaxFactory.Block(choice.Statement)))
            ),
        ];

    /// <summary>Makes the private methods internal, if they are called and not used as delegates.</summary>
    public static SyntaxNode[] WithInternalHelpers(SyntaxNode root)
    {
        var uses = root.DescendantNodes().OfType<SimpleNameSyntax>().ToLookup(name => name.Identifier.Text);

        // An internal method cannot have a private type in its signature.
        var hasNestedType = root.DescendantNodes()
            .Any(node =>
                node is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax && node.Parent is TypeDeclarationSyntax
            );
        if (hasNestedType)
            return [root];
        var helpers = root.DescendantNodes()
            .OfType<MethodDeclarationSyntax>()
            .Where(method => IsPrivate(method) && IsOnlyCalled(uses[method.Identifier.Text]));
        return
        [
            root.ReplaceNodes(helpers, (_, method) =>
                method.WithModifiers([
                    SyntaxFactory
                        .Token(SyntaxKind.InternalKeyword)
                        .WithLeadingTrivia(SyntaxFactory.Space)
                        .WithTrailingTrivia(SyntaxFactory.Space),
                    .. method.Modifiers.Where(modifier => !modifier.IsKind(SyntaxKind.PrivateKeyword)),
                ])
            ),
        ];

        static bool IsPrivate(MethodDeclarationSyntax method) =>
            method
                is {
                    AttributeLists: [],
                    ExplicitInterfaceSpecifier: null,
                    Parent: ClassDeclarationSyntax or StructDeclarationSyntax
                }
            && !method.Modifiers.Any(modifier => modifier.Text is "public" or "internal" or "protected" or "partial");

        static bool IsOnlyCalled(IEnumerable<SimpleNameSyntax> names) =>
            names.Any()
            && names.All(name =>
                (name.Parent is MemberAccessExpressionSyntax access ? access.Parent : name.Parent)
                is InvocationExpressionSyntax
            );
    }

    private static bool IsFreeName(SemanticModel model, SyntaxToken use)
    {
        var symbol = model.GetDeclaredSymbol(use.Parent!) ?? model.GetSymbolInfo(use.Parent!).Symbol;
        var isOwn =
            symbol is { Kind: not SymbolKind.Namespace, Locations: [{ IsInSource: true }, ..] } && use.Text != "var";

        // The use of an attribute leaves out the suffix of its name.
        var isAttribute =
            use.Parent!.Parent is AttributeSyntax || use.Text.EndsWith(nameof(Attribute), StringComparison.Ordinal);
        return isOwn
            && !isAttribute
            && !IsConvention(use.Text)
            && !symbol!.IsOverride
            && !ImplementsLibraryInterface(symbol);
    }

    /// <summary>The compiler looks for some of these names, and the analysis for the others.</summary>
    private static bool IsConvention(string name) =>
        name
            is "_"
                or "value"
                or "field"
                or "Deconstruct"
                or "GetEnumerator"
                or "GetAsyncEnumerator"
                or "MoveNext"
                or "Current"
                or "Add"
                or "Count"
                or "Length"
                or "IsEmpty"
        || name.StartsWith("Dispose", StringComparison.Ordinal)
        || name.StartsWith("Try", StringComparison.Ordinal)
        || name.StartsWith("ThrowIf", StringComparison.Ordinal);

    private static bool ImplementsLibraryInterface(ISymbol member) =>
        member.ContainingType?.AllInterfaces.Any(face =>
            !face.Locations[0].IsInSource && !face.GetMembers(member.Name).IsEmpty
        ) == true;
}

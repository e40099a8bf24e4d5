using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Common;

/// <summary>The members of a file that use or declare a name. Nothing is bound.</summary>
internal static class Mentions
{
    /// <summary>Stands for <c>this</c> where it is used as a value.</summary>
    public const string This = "this";

    /// <summary>Stands for <c>new(…)</c>.</summary>
    public const string UnnamedConstructor = "new";

    public static SyntaxToken[] TokensOf(SyntaxTree tree, string name) =>
        FileWords.Of(tree)[name == MemberNames.Indexer ? FileWords.Bracket : name];

    /// <summary>The same for a part of the file. Its cost does not grow with the other parts.</summary>
    public static IEnumerable<SyntaxToken> TokensIn(SyntaxTree tree, string name, TextSpan part)
    {
        var tokens = TokensOf(tree, name);
        return tokens is [] || part.Length == tree.Length ? tokens : Within(tokens, part);
    }

    /// <summary>The members that use a name, in a file or in a part of it. A type stands for its header.</summary>
    public static IEnumerable<MemberDeclarationSyntax> In(SyntaxTree tree, string name, TextSpan? part = null) =>
        (part is { } span ? TokensIn(tree, name, span) : TokensOf(tree, name))
            .Where(IsUse)
            .Select(MemberAround)
            .OfType<MemberDeclarationSyntax>()
            .Distinct();

    /// <summary>The methods, properties and indexers that have a name.</summary>
    public static IEnumerable<MemberDeclarationSyntax> DeclaredIn(SyntaxTree tree, string name) =>
        TokensOf(tree, name == MemberNames.Indexer ? This : name)
            .Select(token => token.Parent)
            .OfType<MemberDeclarationSyntax>()
            .Where(member => NameOf(member) == name);

    /// <summary>Null outside of all types and top-level statements.</summary>
    public static MemberDeclarationSyntax? MemberAround(SyntaxToken token) =>
        token.Parent?.FirstAncestorOrSelf<MemberDeclarationSyntax>(member =>
            member is not BaseNamespaceDeclarationSyntax
        );

    /// <summary>The name by which other members use a method, property or indexer.</summary>
    public static string? NameOf(MemberDeclarationSyntax member) =>
        member switch
        {
            MethodDeclarationSyntax method => method.Identifier.ValueText,
            PropertyDeclarationSyntax property => property.Identifier.ValueText,
            IndexerDeclarationSyntax => MemberNames.Indexer,
            _ => null,
        };

    /// <summary>The same for any kind of member. A constructor has the name of its type.</summary>
    public static IEnumerable<string> NamesOf(MemberDeclarationSyntax member) =>
        member switch
        {
            IndexerDeclarationSyntax => [MemberNames.Indexer],
            BaseFieldDeclarationSyntax fields => fields.Declaration.Variables.Select(field =>
                field.Identifier.ValueText
            ),
            _ => member
                .ChildTokens()
                .Where(token => token.IsKind(SyntaxKind.IdentifierToken))
                .Select(name => name.ValueText),
        };

    /// <summary>Whether a member that names a type may also call a constructor of it.</summary>
    public static bool MayConstruct(MemberDeclarationSyntax member, string type)
    {
        var creations = TokensIn(member.SyntaxTree, UnnamedConstructor, member.Span);
        return member is TypeDeclarationSyntax or ConstructorDeclarationSyntax || creations.Any(MayBeOfType);

        bool MayBeOfType(SyntaxToken word) =>
            word.Parent is ObjectCreationExpressionSyntax named
                ? named.Type.DescendantTokens().Any(name => name.ValueText == type)
                : word.Parent is ImplicitObjectCreationExpressionSyntax;
    }

    private static ArraySegment<SyntaxToken> Within(SyntaxToken[] tokens, TextSpan part)
    {
        var (first, end) = (FirstFrom(part.Start), FirstFrom(part.End));
        return new(tokens, first, end - first);

        int FirstFrom(int position) =>
            ~Array.BinarySearch(
                tokens,
                default,
                Comparer<SyntaxToken>.Create((token, _) => token.SpanStart < position ? -1 : 1)
            );
    }

    private static bool IsUse(SyntaxToken token) =>
        token.Parent switch
        {
            // The accessors of a property may use its backing field.
            SimpleNameSyntax or BracketedArgumentListSyntax or PropertyDeclarationSyntax => true,
            ThisExpressionSyntax self => self.Parent is not MemberAccessExpressionSyntax,
            ConstructorDeclarationSyntax caller => caller.Initializer.IsKind(SyntaxKind.ThisConstructorInitializer),
            // In a declaration and in a result, the member names the type itself.
            ImplicitObjectCreationExpressionSyntax creation => creation.Parent
                is not (EqualsValueClauseSyntax or ReturnStatementSyntax or ArrowExpressionClauseSyntax),
            _ => false,
        };
}

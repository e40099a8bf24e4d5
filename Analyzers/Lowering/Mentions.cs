using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Contracts.Gate;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Lowering;

/// <summary>
/// The names that the members of a type mention. It has no symbols, so compilations share it for the files that an edit has not
/// changed. Thread-safe.
/// </summary>
internal static class Mentions
{
    /// <summary>Stands for <c>this</c> where it is used as a value.</summary>
    public const string This = "this";

    /// <summary>Stands for <c>new(…)</c>.</summary>
    public const string UnnamedConstructor = "new";

    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, MemberDeclarationSyntax>> s_members =
        new();
    private static readonly ConditionalWeakTable<SyntaxTree, HashSet<int>> s_words = new();
    private static readonly ConditionalWeakTable<SyntaxTree, List<SyntaxNode>> s_parts = new();
    private static readonly ConditionalWeakTable<SyntaxTree, ILookup<string?, MemberDeclarationSyntax>> s_declared =
        new();

    /// <summary>The members of a type or a file, by the names in them. A type stands for its base list.</summary>
    public static ILookup<string, MemberDeclarationSyntax> In(SyntaxNode part) => s_members.GetValue(part, Read);

    /// <summary>The same for a whole file. Only the types of a file whose text has the word are read.</summary>
    public static IEnumerable<MemberDeclarationSyntax> In(SyntaxTree tree, string name) =>
        MayHave(tree, name) ? s_parts.GetValue(tree, ReadParts).SelectMany(part => In(part)[name]) : [];

    /// <summary>The methods, properties and indexers that the types of a file declare, by their names.</summary>
    public static ILookup<string?, MemberDeclarationSyntax> DeclaredIn(SyntaxTree tree) =>
        s_declared.GetValue(tree, file =>
            Declarations.TypesIn(file.GetRoot()).SelectMany(type => type.Members).ToLookup(NameOf)
        );

    /// <summary>False only if the file surely does not mention the name.</summary>
    public static bool MayHave(SyntaxTree tree, string name) =>
        name == MemberNames.Indexer || s_words.GetValue(tree, ReadWords).Contains(HashOf(name));

    /// <summary>The name by which other members use a method, property or indexer.</summary>
    public static string? NameOf(MemberDeclarationSyntax member) =>
        member switch
        {
            MethodDeclarationSyntax method => method.Identifier.ValueText,
            PropertyDeclarationSyntax property => property.Identifier.ValueText,
            IndexerDeclarationSyntax => MemberNames.Indexer,
            _ => null,
        };

    private static int HashOf(string name)
    {
        var hash = 0;
        foreach (var letter in name)
            hash = NameTable.AddToHash(hash, letter);
        return hash;
    }

    private static List<SyntaxNode> ReadParts(SyntaxTree tree) =>
        [
            .. tree.GetRoot()
                .DescendantNodes(node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax)
                .Where(node => node is TypeDeclarationSyntax or GlobalStatementSyntax),
        ];

    private static ILookup<string, MemberDeclarationSyntax> Read(SyntaxNode part) =>
        part.DescendantNodesAndSelf(node => node is TypeDeclarationSyntax)
            .OfType<MemberDeclarationSyntax>()
            .SelectMany(member =>
                NodesOf(member).Select(NameIn).OfType<string>().Distinct().Select(name => (name, member))
            )
            .ToLookup(mention => mention.name, mention => mention.member);

    private static IEnumerable<SyntaxNode> NodesOf(MemberDeclarationSyntax member) =>
        member is TypeDeclarationSyntax type ? type.BaseList?.DescendantNodes() ?? [] : member.DescendantNodesAndSelf();

    private static string? NameIn(SyntaxNode node) =>
        node switch
        {
            SimpleNameSyntax name => name.Identifier.ValueText,

            // Its accessors may use its backing field.
            PropertyDeclarationSyntax property => property.Identifier.ValueText,
            ThisExpressionSyntax { Parent: not MemberAccessExpressionSyntax } => This,
            ConstructorInitializerSyntax { Parent: ConstructorDeclarationSyntax constructor } chained => chained.IsKind(
                SyntaxKind.ThisConstructorInitializer
            )
                ? constructor.Identifier.ValueText
                : null,

            // In a declaration and in a result, the member names the type itself.
            ImplicitObjectCreationExpressionSyntax
            {
                Parent: not (EqualsValueClauseSyntax or ReturnStatementSyntax or ArrowExpressionClauseSyntax)
            } => UnnamedConstructor,
            ElementAccessExpressionSyntax or ElementBindingExpressionSyntax => MemberNames.Indexer,
            _ => null,
        };

    /// <summary>The hashes of all words, also those in comments and strings. That is much faster than reading the nodes.</summary>
    private static HashSet<int> ReadWords(SyntaxTree tree)
    {
        var words = new HashSet<int>();
        var text = tree.GetText();
        var buffer = new char[Math.Min(text.Length, 4096)];
        var hash = 0;
        for (var start = 0; start < text.Length; start += buffer.Length)
        {
            var count = Math.Min(buffer.Length, text.Length - start);
            text.CopyTo(start, buffer, 0, count);
            for (var i = 0; i < count; i++)
            {
                if (SyntaxFacts.IsIdentifierPartCharacter(buffer[i]))
                {
                    hash = NameTable.AddToHash(hash, buffer[i]);
                }
                else if (hash != 0)
                {
                    words.Add(hash);
                    hash = 0;
                }
            }
        }

        return words;
    }
}

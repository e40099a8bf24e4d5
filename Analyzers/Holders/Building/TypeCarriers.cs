using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts.Gate;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Finds the code that can have a value of a type in source. It reads only declarations, and binds nothing.</summary>
/// <remarks>Such a value starts at some declaration that names the type. So a body has one of the words, or lies in one of the scopes.</remarks>
internal sealed class TypeCarriers
{
    public TypeCarriers(string type, IReadOnlyList<SyntaxTree> files) =>
        Words.UnionWith(
            Graphs.Closure([type], name => files.SelectMany(file => Mentions.TokensOf(file, name)).SelectMany(Add))
        );

    /// <summary>The names of the type, and of the types, members and primary parameters that lead to it.</summary>
    public HashSet<string> Words { get; } = [];

    /// <summary>The types and members whose header has such a type. Their code needs no word, but only <c>this</c> or a parameter.</summary>
    public HashSet<MemberDeclarationSyntax> Scopes { get; } = [];

    /// <summary>Adds the declaration around the name of a type. Returns the names of further types that lead to it.</summary>
    private IEnumerable<string> Add(SyntaxToken type)
    {
        switch (type.Parent!.AncestorsAndSelf().FirstOrDefault(EndsSignature))
        {
            case UsingDirectiveSyntax { Alias.Name.Identifier.ValueText: var alias }:
                return [alias];
            case ParameterSyntax primary:
                Words.Add(primary.Identifier.ValueText);
                Words.UnionWith(Mentions.NamesOf((TypeDeclarationSyntax)primary.Parent!.Parent!));
                return primary.Parent.Parent is RecordDeclarationSyntax record ? Mentions.NamesOf(record) : [];
            case MemberDeclarationSyntax member and not BaseNamespaceDeclarationSyntax:
                var names = Mentions.NamesOf(member).ToList();
                Scopes.Add(member);
                Words.UnionWith(names.Where(name => name != MemberNames.Indexer));
                var needsNoName = names is [] || names.Exists(name => ImplicitUses.Of(name).Any());
                return member is TypeDeclarationSyntax or DelegateDeclarationSyntax ? names
                    : needsNoName && member.Parent is TypeDeclarationSyntax owner ? Mentions.NamesOf(owner)
                    : [];
            default:
                return [];
        }
    }

    private static bool EndsSignature(SyntaxNode node) =>
        node
            is StatementSyntax
                or ArrowExpressionClauseSyntax
                or EqualsValueClauseSyntax
                or UsingDirectiveSyntax
                or MemberDeclarationSyntax
                or ParameterSyntax { Parent.Parent: TypeDeclarationSyntax };
}

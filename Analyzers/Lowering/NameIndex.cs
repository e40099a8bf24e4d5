using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Which members of a type mention which names. It answers "may this call touch that field?" without binding.</summary>
internal sealed class NameIndex(ISymbol type)
{
    private static readonly ConditionalWeakTable<SyntaxNode, ILookup<string, MemberDeclarationSyntax>> s_parts = new();

    private readonly ILookup<string, MemberDeclarationSyntax>[] _parts =
    [
        .. type.DeclaringSyntaxReferences.Select(part => s_parts.GetValue(part.GetSyntax(), Read)),
    ];
    private readonly Dictionary<string, HashSet<SyntaxNode>> _reaching = [];

    public IEnumerable<MemberDeclarationSyntax> Mentioning(string name) => _parts.SelectMany(part => part[name]);

    /// <summary>Whether a member mentions the name, or mentions another member that does.</summary>
    public bool Reaches(SyntaxNode declaration, string name)
    {
        if (!_reaching.TryGetValue(name, out var members))
        {
            _reaching[name] = members = [];
            var pending = new Stack<string>([name]);
            while (pending.Count > 0)
            {
                foreach (var member in Mentioning(pending.Pop()).Where(members.Add))
                {
                    if (
                        (
                            (member as MethodDeclarationSyntax)?.Identifier
                            ?? (member as PropertyDeclarationSyntax)?.Identifier
                        ) is
                        { } own
                    )
                        pending.Push(own.ValueText);
                }
            }
        }

        return declaration is TypeDeclarationSyntax || declaration.AncestorsAndSelf().Any(members.Contains);
    }

    private static ILookup<string, MemberDeclarationSyntax> Read(SyntaxNode part) =>
        part.DescendantNodes(node => node is TypeDeclarationSyntax)
            .OfType<MemberDeclarationSyntax>()
            .Where(member => member is not TypeDeclarationSyntax)
            .SelectMany(member =>
                member
                    .DescendantNodes()
                    .OfType<SimpleNameSyntax>()
                    .Select(name => name.Identifier.ValueText)
                    .Concat(member is PropertyDeclarationSyntax property ? [property.Identifier.ValueText] : [])
                    .Distinct()
                    .Select(name => (name, member))
            )
            .ToLookup(mention => mention.name, mention => mention.member);
}

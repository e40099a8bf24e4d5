using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Common;

/// <summary>Which members of a type mention which names. It answers "may this call touch that field?" without binding.</summary>
internal sealed class NameIndex(ISymbol type)
{
    private readonly Dictionary<string, List<MemberDeclarationSyntax>> _users = [];

    private readonly Dictionary<string, HashSet<SyntaxNode>> _reaching = [];

    public IEnumerable<MemberDeclarationSyntax> Mentioning(string name) =>
        _users.TryGetValue(name, out var known)
            ? known
            : _users[name] = [
                .. InParts(file => Mentions.In(file, name)).Where(member => member is not TypeDeclarationSyntax),
            ];

    public IEnumerable<IdentifierNameSyntax> UsesOf(string name) =>
        InParts(file => Mentions.TokensOf(file, name).Select(token => token.Parent).OfType<IdentifierNameSyntax>());

    /// <summary>Whether a member mentions the name, or mentions another member that does.</summary>
    public bool Reaches(SyntaxNode declaration, string name)
    {
        if (!_reaching.TryGetValue(name, out var members))
        {
            _reaching[name] = members = [];
            var pending = new Stack<string>([name]);
            while (pending.Count > 0)
            {
                foreach (
                    var user in Mentioning(pending.Pop()).Where(members.Add).Select(Mentions.NameOf).OfType<string>()
                )
                    pending.Push(user);
            }
        }

        return declaration is TypeDeclarationSyntax
            || members.Contains(declaration.FirstAncestorOrSelf<MemberDeclarationSyntax>() ?? declaration);
    }

    private IEnumerable<T> InParts<T>(Func<SyntaxTree, IEnumerable<T>> find)
        where T : SyntaxNode =>
        type.DeclaringSyntaxReferences.SelectMany(part =>
            find(part.SyntaxTree).Where(node => part.Span.Contains(node.Span))
        );
}

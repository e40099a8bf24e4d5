using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Which members of a type mention which names. It answers "may this call touch that field?" without binding.</summary>
internal sealed class NameIndex(ISymbol type)
{
    private readonly ILookup<string, MemberDeclarationSyntax>[] _parts =
    [
        .. type.DeclaringSyntaxReferences.Select(part => Mentions.In(part.GetSyntax())),
    ];

    private readonly Dictionary<string, HashSet<SyntaxNode>> _reaching = [];

    public IEnumerable<MemberDeclarationSyntax> Mentioning(string name) =>
        _parts.SelectMany(part => part[name]).Where(member => member is not TypeDeclarationSyntax);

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

        return declaration is TypeDeclarationSyntax || declaration.AncestorsAndSelf().Any(members.Contains);
    }
}

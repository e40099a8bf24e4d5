using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a member names behind a place, itself or in the functions that it calls there: <c>if (!IsOld(page))</c> asks what <c>IsOld</c> asks.</summary>
/// <param name="Last">Where the member has each name for the last time.</param>
/// <param name="From">The place.</param>
internal readonly record struct LaterNames(Dictionary<string, int> Last, int From)
{
    public bool Contains(string name) => Last.TryGetValue(name, out var position) && position >= From;

    public bool Overlaps(IEnumerable<string> names) => names.Any(Contains);

    /// <summary>Goes through the member once, for all places in it.</summary>
    /// <param name="member">The member.</param>
    /// <param name="methods">Those of its type.</param>
    public static Dictionary<string, int> LastIn(SyntaxNode member, IEnumerable<MethodDeclarationSyntax> methods)
    {
        var own = new Dictionary<string, int>();
        foreach (var name in NamesIn(member))
            own[name.ValueText] = name.SpanStart;
        var last = new Dictionary<string, int>(own);
        var functions = member.DescendantNodes().OfType<LocalFunctionStatementSyntax>().Select(static function => (function.Identifier, Source: (SyntaxNode)function))
            .Concat(methods.Select(static method => (method.Identifier, Source: (SyntaxNode)method)));
        foreach (var (identifier, source) in functions.Where(function => own.ContainsKey(function.Identifier.ValueText) && (function.Source != member || own[function.Identifier.ValueText] != function.Identifier.SpanStart)))
        {
            foreach (var name in NamesIn(source))
                last[name.ValueText] = Math.Max(own[identifier.ValueText], last.TryGetValue(name.ValueText, out var known) ? known : 0);
        }

        return last;
    }

    private static IEnumerable<SyntaxToken> NamesIn(SyntaxNode source) => source.DescendantTokens().Where(static token => token.IsKind(SyntaxKind.IdentifierToken));
}

using System;
using System.Collections.Generic;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Symbols;

/// <summary>Finds a name by the text of a piece of source: to walk its syntax would make a node of everything in it.</summary>
internal static class Identifiers
{
    /// <summary>Where it is used, without where it is declared.</summary>
    public static IEnumerable<IdentifierNameSyntax> UsesIn(SyntaxNode source, string name) => In(source, name).Select(token => token.Parent).OfType<IdentifierNameSyntax>();

    public static IEnumerable<SyntaxToken> In(SyntaxNode source, string name)
    {
        var text = source.SyntaxTree.GetText().ToString(source.Span);
        for (var at = name.Length == 0 ? -1 : text.IndexOf(name, StringComparison.Ordinal); at >= 0; at = text.IndexOf(name, at + name.Length, StringComparison.Ordinal))
        {
            if (IsPart(at - 1) || IsPart(at + name.Length))
                continue;
            var token = source.FindToken(source.SpanStart + at);
            if (token.IsKind(SyntaxKind.IdentifierToken) && token.Span.Contains(source.SpanStart + at))
                yield return token;
        }

        bool IsPart(int index) => index >= 0 && index < text.Length && SyntaxFacts.IsIdentifierPartCharacter(text[index]);
    }
}

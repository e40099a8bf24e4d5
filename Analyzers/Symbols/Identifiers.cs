using System;
using System.Collections.Generic;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Analyzers.Symbols;

/// <summary>Finds a name by the text of a piece of source: to walk its syntax would make a node of everything in it.</summary>
internal static class Identifiers
{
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

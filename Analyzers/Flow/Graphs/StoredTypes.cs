using System.Collections.Generic;
using System.Linq;
using System.Threading;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What a private field of a wide type, <c>object? _state</c>, ever holds, told by all that its type stores there.</summary>
internal static class StoredTypes
{
    private const int MostKinds = 3;

    /// <returns>The types; none where there are many, or code stores there that is not seen.</returns>
    public static IReadOnlyList<ITypeSymbol> Of(ISymbol field, Graphs graphs, CancellationToken cancellationToken)
    {
        var kinds = new List<ITypeSymbol>();
        if (field.DeclaredAccessibility != Accessibility.Private)
            return kinds;
        foreach (var write in Writes.Of(field.ContainingType, field.Name, cancellationToken))
        {
            if ((write.Value ?? ExchangedFor(write.Node) ?? (write.Node as ArgumentSyntax)?.Expression) is not { } stored)
                return new List<ITypeSymbol>();
            foreach (var side in SidesOf(stored).Where(side => !side.IsKind(SyntaxKind.NullLiteralExpression)))
            {
                if (graphs.ModelOf(side.SyntaxTree).GetTypeInfo(side, cancellationToken).Type is not { } type)
                    return new List<ITypeSymbol>();
                if (!kinds.Contains(type, SymbolEqualityComparer.Default))
                    kinds.Add(type);
            }
        }

        return kinds.Count <= MostKinds ? kinds : new List<ITypeSymbol>();
    }

    /// <summary><c>size > 100 ? Rent(size) : cache.Take()</c>: either is stored.</summary>
    private static IEnumerable<ExpressionSyntax> SidesOf(ExpressionSyntax stored) => stored switch
    {
        ConditionalExpressionSyntax either => SidesOf(either.WhenTrue).Concat(SidesOf(either.WhenFalse)),
        ParenthesizedExpressionSyntax inner => SidesOf(inner.Expression),
        _ => new[] { stored },
    };

    /// <summary><c>Interlocked.Exchange(ref _state, next)</c>, and <c>CompareExchange</c> or <c>Volatile.Write</c> the same way.</summary>
    private static ExpressionSyntax? ExchangedFor(SyntaxNode write) =>
        write is ArgumentSyntax { Parent: ArgumentListSyntax { Arguments: [var place, { Expression: var next }, ..], Parent: InvocationExpressionSyntax call } } && place == write &&
        CalledMembers.NameOf(call.Expression) is "Exchange" or "CompareExchange" or "Write" ? next : null;
}

using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Contracts.Lookup;

/// <summary>Quotes text and symbols in messages about annotation files.</summary>
internal static class Quote
{
    private const int MaxLength = 300;

    public static string Text(string text) =>
        text.Length > MaxLength ? $"'{text.Substring(0, MaxLength)}...'" : $"'{text}'";

    /// <summary>The name that the compiler prints. An annotation file accepts it as it is.</summary>
    public static string Symbol(ISymbol symbol) =>
        $"'{symbol.ToDisplayString(SymbolDisplayFormat.CSharpErrorMessageFormat)}'";

    /// <summary>Joins quoted names: <c>'a', 'b' or 'c'</c>.</summary>
    public static string Alternatives(IEnumerable<string> quoted)
    {
        var all = quoted.ToList();
        return all.Count < 2
            ? string.Concat(all)
            : $"{string.Join(", ", all.Take(all.Count - 1))} or {all[all.Count - 1]}";
    }
}

using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Lowering;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counters;

/// <summary>The sizes of the .NET values that hold bytes or text.</summary>
internal static class PlainSizes
{
    private static readonly Dictionary<string, (string Member, bool CanChange)> s_types = new()
    {
        ["String"] = ("Length", false),
        ["Memory"] = ("Length", false),
        ["ReadOnlyMemory"] = ("Length", false),
        ["ReadOnlySequence"] = ("Length", false),
        ["ImmutableArray"] = ("Length", false),
        ["ArraySegment"] = ("Count", false),
        ["IReadOnlyList"] = ("Count", false),
        ["List"] = ("Count", true),
        ["IList"] = ("Count", true),
        ["MemoryStream"] = ("Length", true),
        ["ArrayBufferWriter"] = ("WrittenCount", true),
    };

    public static bool Has(ITypeSymbol type) => Of("", type) is not null;

    /// <summary>Whether a later read may give another size, or fail as it does for a closed stream.</summary>
    public static bool CanChange(ITypeSymbol type) => type is not IArrayTypeSymbol && RowOf(type) is not { CanChange: false };

    /// <summary>An expression for the bytes of a value. Null for any other type.</summary>
    public static string? Of(string value, ITypeSymbol type, bool mayBeNull = false)
    {
        if ((type is IArrayTypeSymbol ? "Length" : RowOf(type)?.Member) is not { } member)
            return null;
        var length = mayBeNull ? $"{value}?.{member} ?? 0" : $"{value}.{member}";
        return ((type as INamedTypeSymbol)?.TypeArguments.FirstOrDefault() ?? TypeShapes.SequenceElement(type)) switch
        {
            null or { SpecialType: SpecialType.System_Byte } => length,
            { SpecialType: >= SpecialType.System_Char and <= SpecialType.System_Double } element => $"{Expressions.AsOperand(length)} * sizeof({element})",
            _ => null,
        };
    }

    private static (string Member, bool CanChange)? RowOf(ITypeSymbol type) =>
        !type.IsInSource() && s_types.TryGetValue(type.Name, out var row) ? row : null;
}

using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Copies;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>The sizes of the .NET values that hold bytes or text.</summary>
internal static class PlainSizes
{
    private static readonly string[] s_lengths = ["Length", "Count", "WrittenCount"];

    public static bool Has(ITypeSymbol type) => Of("", type) is not null;

    /// <summary>Whether a later read may give another size, or fail as it does for a closed stream.</summary>
    public static bool CanChange(ITypeSymbol type) =>
        !Has(type) || type is INamedTypeSymbol { IsReferenceType: true, SpecialType: not SpecialType.System_String };

    /// <summary>Whether an amount reads a stream that its member closes, or passes to code that may. A later read would throw.</summary>
    public static bool MayBeOfClosedStream(Fault fault, ExpressionSyntax amount) =>
        amount
            .DescendantNodesAndSelf()
            .OfType<IdentifierNameSyntax>()
            .Select(fault.SymbolOf)
            .OfType<ILocalSymbol>()
            .Where(local =>
                BufferTypes.HasSizeAsLength(local.Type)
                && local.Type.IsReferenceType
                && CopyPlaces.IsDisposable(local.Type)
            )
            .SelectMany(stream => Substitution.UsesOf(fault, stream))
            .Any(use =>
                use.Parent
                    is not MemberAccessExpressionSyntax
                    {
                        Name.Identifier.ValueText: not ("Dispose" or "DisposeAsync" or "Close")
                    }
            );

    /// <summary>An expression for the bytes of a value. Null for any other type.</summary>
    public static string? Of(string value, ITypeSymbol type, bool mayBeNull = false)
    {
        // A stream that cannot seek throws when it is asked for its length.
        if (!BufferTypes.HasSizeAsLength(type) || type.Name == nameof(Stream) || LengthOf(type) is not { } member)
            return null;
        var length = mayBeNull ? $"{value}?.{member} ?? 0" : $"{value}.{member}";
        return ((type as INamedTypeSymbol)?.TypeArguments.FirstOrDefault() ?? TypeShapes.SequenceElement(type)) switch
        {
            { SpecialType: SpecialType.System_Byte } => length,
            null => type.Name == nameof(System.Text.StringBuilder)
                ? $"{Substitution.AsOperand(length)} * sizeof(char)"
                : length,
            { SpecialType: >= SpecialType.System_Char and <= SpecialType.System_Double } element =>
                $"{Substitution.AsOperand(length)} * sizeof({element})",
            _ => null,
        };
    }

    private static string? LengthOf(ITypeSymbol type) =>
        type is IArrayTypeSymbol
            ? "Length"
            : Array.Find(s_lengths, name =>
                type.AllInterfaces.Prepend(type).Any(part => !part.GetMembers(name).IsEmpty)
            );
}

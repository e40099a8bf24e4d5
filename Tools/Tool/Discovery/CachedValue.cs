using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Discovery;

/// <summary>What a cache returns.</summary>
/// <param name="Type">The type of the output.</param>
/// <param name="Payload">How large it seems to be.</param>
/// <param name="Evidence">The member that has its bytes, or else their type.</param>
internal sealed record CachedValue(ITypeSymbol Type, Payload Payload, ISymbol Evidence)
{
    public string Name => NameOf(ResultTypes.Awaited(Type) ?? Type);

    /// <summary>Such as <c>byte[] Page.Data</c>.</summary>
    public string PayloadName =>
        Evidence is ITypeSymbol type
            ? NameOf(type)
            : $"{NameOf(AccessSlot.TypeOf(Evidence)!)} {MemberWords.Of((Evidence as IFieldSymbol)?.AssociatedSymbol ?? Evidence)}";

    private static string NameOf(ITypeSymbol type) =>
        type.WithNullableAnnotation(NullableAnnotation.None)
            .ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
}

using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Common;

internal static class SerializedTypes
{
    /// <summary>Whether an attribute such as <c>[JsonIgnore]</c> lets a serializer leave out data of the type.</summary>
    public static bool MayOmitData(ITypeSymbol type) =>
        type.IsInSource()
        && type.GetMembers()
            .Append(type)
            .SelectMany(member => member.GetAttributes())
            .Any(attribute => ModelTable.Shipped.HasTag(ModelTag.Omits, attribute.AttributeClass?.Name ?? "", "*"));
}

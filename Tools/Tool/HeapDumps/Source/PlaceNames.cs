using System.Text.RegularExpressions;
using MemTrace.Tool.HeapDumps.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.HeapDumps.Source;

/// <summary>Names a place as a report does. It needs no symbol, because the source may have changed since the build.</summary>
internal static partial class PlaceNames
{
    /// <summary>Such as <c>Shop.Outer.Inner._items</c> or <c>await in Shop.Jobs.Send</c>.</summary>
    public static string Full(Place place) => Describe(place, TypeName(place.Type));

    /// <summary>The same without the namespace and the outer classes. A library's nested class keeps them, because its user knows only those.</summary>
    public static string Short(Place place) =>
        Describe(place, place.IsOnlyStep ? ShortTypeName(place.Type) : TypeName(place.Type).Split('.')[^1]);

    /// <summary>The full name that the place of a field has.</summary>
    public static string Full(ISymbol field) => $"{TypeName(field.ContainingType)}.{field.Name}";

    /// <summary>A type without any namespace, such as <c>List&lt;Order&gt;[]</c>.</summary>
    public static string ShortTypeName(string metadataName) =>
        Qualifier().Replace(ArityOrFilePrefix().Replace(metadataName, ""), "").Replace('+', '.');

    private static string TypeName(INamespaceOrTypeSymbol type) =>
        type.ContainingSymbol is INamespaceOrTypeSymbol outer and not INamespaceSymbol { IsGlobalNamespace: true }
            ? $"{TypeName(outer)}.{type.Name}"
            : type.Name;

    public static string TypeName(string metadataName) =>
        ArityOrFilePrefix().Replace(metadataName, "").Replace('+', '.');

    private static string Describe(Place place, string type)
    {
        var member = place.Member switch
        {
            "" or WellKnownMemberNames.TopLevelStatementsEntryPointMethodName => type,
            WellKnownMemberNames.InstanceConstructorName or WellKnownMemberNames.StaticConstructorName => $"new {type}",
            _ => $"{type}.{CompilerNames.MemberIn(place.Member).Split('.')[^1]}",
        };
        return place.Kind switch
        {
            PlaceKind.Await => $"await in {member}",
            PlaceKind.Capture => $"captured in {member}",
            PlaceKind.Local => place == Place.RunningThread ? "local of a running thread" : $"local of {member}",
            PlaceKind.Library when place.Member is "" => place.Type is "" ? "libraries" : $"libraries: {place.Type}",
            PlaceKind.Root => place.Member,
            _ => member,
        };
    }

    /// <summary><c>List`1</c>, and <c>&lt;File&gt;F0A1__Name</c> for a file-local class.</summary>
    [GeneratedRegex(@"`\d+|<[^<>]*>F[0-9A-F]+__")]
    private static partial Regex ArityOrFilePrefix();

    [GeneratedRegex(@"\b\w+\.")]
    private static partial Regex Qualifier();
}

namespace MemTrace;

/// <summary>The rule by which the fields of a class name rows. A recount reads its facts by reflection, and <c>memtrace measure</c> from a dump.</summary>
/// <remarks>No walk knows the age of an object. So the only object of a class is taken for long-lived, and so are a few that have a collection.</remarks>
/// <param name="HasCollection">Whether one of its fields is a collection.</param>
/// <param name="IsInner">Whether it is a part of what holds it. It then names a row only if no field above it can.</param>
internal sealed record ClassShape(bool HasCollection, bool IsInner)
{
    public const int MaxWithCollection = 16;

    /// <summary>With more objects, the class is data.</summary>
    public int MaxObjects => HasCollection ? MaxWithCollection : 1;

    /// <param name="type">The class.</param>
    /// <param name="fields">The declared types of its fields that have references.</param>
    public static ClassShape Of(TypeOutline type, IEnumerable<TypeOutline> fields)
    {
        TypeOutline[] contents = [.. fields.Where(field => !field.IsAccessory)];
        bool wrapsOneCollection = contents is [{ IsArray: true } or { IsCollection: true }];
        return new(
            Array.Exists(contents, field => field.IsCollection),
            wrapsOneCollection || type.IsNested || type.IsCollection
        );
    }
}

/// <summary>What <see cref="ClassShape"/> needs to know about a type.</summary>
/// <param name="Name">As in the metadata, such as <c>Shop.Outer`1+Inner</c>.</param>
internal sealed record TypeOutline(string Name)
{
    public bool IsArray { get; init; }

    public bool HasElementsWithReferences { get; init; }

    public bool IsEnumerable { get; init; }

    public bool IsDelegate { get; init; }

    public bool IsNested => Name.Contains('+', StringComparison.Ordinal);

    /// <summary>Whether it has any number of elements. A string or an array of numbers is one value.</summary>
    public bool IsCollection =>
        IsArray
            ? HasElementsWithReferences
            : (IsEnumerable && Name != "System.String")
                || Namespace is "System.Threading.Channels" or "System.IO.Pipelines";

    /// <summary>What a wrapper needs beside its collection: a lock, a name, a callback or a comparer.</summary>
    public bool IsAccessory =>
        IsDelegate
        || (Namespace == "System.Threading" && !IsArray)
        || Name
            is "System.Object"
                or "System.String"
                or "System.Collections.Generic.IComparer`1"
                or "System.Collections.Generic.IEqualityComparer`1";

    private string Namespace => Name[..Math.Max(0, Name.LastIndexOf('.'))];
}

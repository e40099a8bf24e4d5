namespace MemTrace;

/// <summary>The objects of one type in a <see cref="RecountedHolder"/>. Immutable.</summary>
public sealed class RecountedType
{
    internal RecountedType(string name, long count, long bytes) => (Name, Count, Bytes) = (name, count, bytes);

    /// <summary>The name without its namespace, as in <c>Byte[]</c> or <c>List&lt;Order&gt;</c>.</summary>
    public string Name { get; }

    /// <summary>How many objects the row has of this type.</summary>
    public long Count { get; }

    /// <summary>Their own heap bytes, without the objects that they refer to.</summary>
    public long Bytes { get; }

    /// <summary>The name, the count and the bytes.</summary>
    public override string ToString() => FormattableString.Invariant($"{Count:N0} {Name}: {Bytes:N0} bytes");
}

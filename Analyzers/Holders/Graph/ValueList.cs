namespace MemTrace.Analyzers.Holders.Graph;

/// <summary>A list that equals any other with the same items, so that it can be a part of a key.</summary>
internal readonly record struct ValueList<T>(IReadOnlyList<T> Items)
    where T : notnull
{
    public bool Equals(ValueList<T> other) => Items.SequenceEqual(other.Items);

    public override int GetHashCode() => Items.Aggregate(0, (hash, item) => hash * 31 + item.GetHashCode());
}

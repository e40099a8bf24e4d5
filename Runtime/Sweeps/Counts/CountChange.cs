namespace MemTrace;

/// <summary>A count that a run has not brought back to its start. Immutable.</summary>
/// <param name="Path">The path of its node.</param>
/// <param name="Text">A sentence for the message.</param>
internal sealed record CountChange(string Path, string Text)
{
    /// <summary>Whether more was released than the count had. No cache explains that.</summary>
    public bool IsInvalidRelease { get; init; }

    public bool MayBeACache { get; private init; }

    /// <summary>Null unless it is of copies, reservations or rented buffers.</summary>
    public MemoryHolder? Holder { get; private init; }

    /// <summary>The change of a number, from <c>Add</c> or in a gauge.</summary>
    public static CountChange OfBytes(MemoryTrace node, long bytes) =>
        bytes > 0
            ? Of(node, $"keeps {MismatchMessage.Format(bytes)} bytes.") with
            {
                MayBeACache = true,
            }
            : Of(node, $"released {MismatchMessage.Format(-bytes)} bytes too many.");

    public static CountChange Of(MemoryHolder holder) => new(holder.Node.Path, $"{holder}.") { Holder = holder };

    public static CountChange Of(MemoryTrace node, string predicate) => new(node.Path, $"'{node.Path}' {predicate}");

    public bool IsAtOrBelow(string node) => $"/{Path}/".Contains($"/{node}/", StringComparison.Ordinal);
}

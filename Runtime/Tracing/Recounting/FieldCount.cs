namespace MemTrace;

/// <summary>A count of a recount that may belong to one field: a gauge, or the bytes from <c>Add</c> on a node.</summary>
/// <param name="node">Its node.</param>
/// <param name="bytes">Its figure.</param>
/// <param name="ownField">The field that the node is named for, if there is one.</param>
internal class FieldCount(MemoryTrace node, long bytes, GaugedField? ownField)
{
    public MemoryTrace Node => node;

    public long Bytes => bytes;

    public GaugedField? Field => ownField;

    /// <summary>What its field has.</summary>
    public FieldContent Content { get; set; } = FieldContent.Unknown;

    /// <summary>The part of <see cref="Bytes"/> that covers only the buffers of its field.</summary>
    public long BytesForField => Math.Min(Bytes, Content.Buffers.Sum(buffer => buffer.Bytes));
}

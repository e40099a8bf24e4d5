namespace MemTrace;

/// <summary>What a recount has found out about the gauges, and about the bytes from <c>Add</c> that belong to a field. It refers to none of their owners.</summary>
/// <param name="AnyBufferBytes">What they have for any buffers.</param>
/// <param name="FieldBufferBytes">What they have only for the buffers of the fields that their nodes are named for.</param>
/// <param name="DroppedBytes">The buffers that such fields have lost during the recount. A busy field has others in their place.</param>
/// <param name="Largest">The largest gauge of such a field whose owner the roots reach.</param>
/// <param name="Faults">One sentence for each node with a gauge that is negative or cannot be read, if the roots reach its owner.</param>
internal sealed record GaugeFindings(
    long AnyBufferBytes,
    long FieldBufferBytes,
    long DroppedBytes,
    (string Path, long Bytes)? Largest,
    string[] Faults
)
{
    /// <summary>A reading compares only totals.</summary>
    public static GaugeFindings None { get; } = new(0, 0, 0, null, []);

    /// <summary>The bytes that the gauges cover in these rows.</summary>
    public long Cover(IEnumerable<RecountedHolder> rows) =>
        Saturating.Add(AnyBufferBytes, Math.Min(FieldBufferBytes, DroppedBytes + rows.Sum(row => row.Buffers.Gauged)));
}

namespace MemTrace.Hosting;

/// <param name="Bytes">What a full collection has left.</param>
/// <param name="OutsideBytes">The part of it that the roots did not hold then.</param>
internal sealed record LiveHeapRow(long Bytes, long OutsideBytes)
{
    public bool IsNoticeable => UnseenHeapMonitor.IsNoticeable(OutsideBytes, Bytes);

    public static LiveHeapRow? Of(MemoryRecount recount) =>
        recount is { LiveHeapBytes: { } live, OutsideBytes: { } outside } ? new(live, outside) : null;
}

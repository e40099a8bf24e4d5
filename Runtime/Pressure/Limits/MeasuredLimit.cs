namespace MemTrace;

/// <summary>A limit with bytes of gauges or watched fields under it, at one time.</summary>
/// <param name="Node">The node that has the limit.</param>
/// <param name="Usage">All bytes that count toward it.</param>
/// <param name="MeasuredBytes">The part of them that leaves if their owners are dead.</param>
/// <param name="NeededBytes">The size of a request that waits or was refused, or zero.</param>
internal sealed record MeasuredLimit(MemoryTrace Node, MemoryUsage Usage, long MeasuredBytes, long NeededBytes)
{
    private const int WorthwhileFraction = 16;

    /// <summary>So many bytes are worth a collection, even if they cannot end the pressure.</summary>
    public long WorthwhileBytes => Usage.LimitBytes / WorthwhileFraction;

    public bool HoldsUpARequest => NeededBytes > 0 && Explains(MissingBytes);

    // No collection helps a request that is larger than the limit.
    private long MissingBytes =>
        NeededBytes <= Usage.LimitBytes ? Saturating.Add(Usage.UsedBytes - Usage.LimitBytes, NeededBytes) : 0;

    /// <summary>Whether the limit is near or holds up a request, and the measured bytes are a reason for that.</summary>
    /// <remarks>A cache passes the marks before every eviction. A small gauge beside it must not cause a collection each time.</remarks>
    public bool IsStrained(MemoryPressureOptions options) =>
        Explains(ExcessOver(options.NearHighMark)) || Explains(ExcessOver(options.HighMark)) || Explains(MissingBytes);

    // Usage must fall below a mark to leave its level.
    private long ExcessOver(double mark) => Saturating.Add(Usage.UsedBytes - (long)(mark * Usage.LimitBytes), 1);

    private bool Explains(long excessBytes) =>
        excessBytes > 0 && MeasuredBytes >= Math.Min(excessBytes, WorthwhileBytes);
}

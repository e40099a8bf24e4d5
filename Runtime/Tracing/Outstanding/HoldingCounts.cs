namespace MemTrace;

/// <summary>A reading of the <see cref="NodeHoldings"/> of one node or several.</summary>
internal readonly record struct HoldingCounts(long Reserved, long Rented, long Waiting, long LongestWaitMilliseconds)
{
    /// <summary>The rented bytes that count toward no limit.</summary>
    public long ExemptRented { get; init; }

    public long Refused { get; init; }

    public long InvalidReturns { get; init; }

    public long Canceled { get; init; }

    public long CollectedBuffers { get; init; }

    /// <summary>The bytes of gauges and watched fields.</summary>
    public long Measured { get; init; }

    public bool IsIncomplete { get; init; }

    public TimeSpan LongestStall { get; init; }

    public static HoldingCounts operator +(HoldingCounts left, HoldingCounts right) =>
        new(
            Saturating.Add(left.Reserved, right.Reserved),
            Saturating.Add(left.Rented, right.Rented),
            left.Waiting + right.Waiting,
            Math.Max(left.LongestWaitMilliseconds, right.LongestWaitMilliseconds)
        )
        {
            ExemptRented = Saturating.Add(left.ExemptRented, right.ExemptRented),
            Refused = left.Refused + right.Refused,
            InvalidReturns = left.InvalidReturns + right.InvalidReturns,
            Canceled = left.Canceled + right.Canceled,
            CollectedBuffers = left.CollectedBuffers + right.CollectedBuffers,
            Measured = Saturating.Add(left.Measured, right.Measured),
            IsIncomplete = left.IsIncomplete || right.IsIncomplete,
            LongestStall = left.LongestStall > right.LongestStall ? left.LongestStall : right.LongestStall,
        };
}

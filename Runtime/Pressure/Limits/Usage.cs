namespace MemTrace;

/// <summary>One reading of a <see cref="Limit"/>.</summary>
/// <param name="UsedBytes">The most that can be alive. Requests are admitted by it.</param>
/// <param name="LimitBytes">The limit, or <see cref="long.MaxValue"/>. The marks are shares of it.</param>
internal readonly record struct Usage(long UsedBytes, long LimitBytes)
{
    private const int CeilingToMarginRatio = 40;

    /// <summary>The used bytes without those that are too new to tell from garbage. They set the level.</summary>
    public long KeptBytes { get; init; } = UsedBytes;

    /// <summary>Requests are admitted up to here. It is below a limit at which the process would fail.</summary>
    public long CeilingBytes { get; init; } = LimitBytes;

    /// <summary>Whether the used bytes can include garbage.</summary>
    public bool HasGarbage { get; init; }

    /// <summary>The least room that is worth a collection.</summary>
    public long MarginBytes => HasGarbage && LimitBytes != long.MaxValue ? CeilingBytes / CeilingToMarginRatio : 0;

    /// <summary>Whether requests may not use the margin.</summary>
    public bool KeepsMarginFree { get; init; }

    public long RoomBytes => KeepsMarginFree ? SpareBytes : CeilingBytes - UsedBytes;

    /// <summary>The room beyond the margin.</summary>
    public long SpareBytes => CeilingBytes - UsedBytes - MarginBytes;

    /// <summary>A usage under a limit that the collector or the kernel enforces. An option can only lower that.</summary>
    public static Usage UnderEnforced(MemoryUsage enforced, double ceilingShare, long? optionBytes) =>
        new(enforced.UsedBytes, Math.Min(enforced.LimitBytes, optionBytes ?? long.MaxValue))
        {
            CeilingBytes = Math.Min(ShareOf(enforced.LimitBytes, ceilingShare), optionBytes ?? long.MaxValue),
            HasGarbage = true,
        };

    public static long ShareOf(long limitBytes, double share) =>
        limitBytes == long.MaxValue ? long.MaxValue : (long)(share * limitBytes);

    /// <summary>The same limit with so many bytes in use.</summary>
    public Usage With(long bytes) => this with { UsedBytes = Math.Max(0, bytes), KeptBytes = Math.Max(0, bytes) };

    public Usage Without(long bytes) =>
        this with
        {
            UsedBytes = Math.Max(0, UsedBytes - bytes),
            KeptBytes = Math.Max(0, KeptBytes - bytes),
        };
}

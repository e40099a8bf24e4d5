namespace MemTrace;

/// <summary>The marks of the options, in bytes of a limit. Immutable.</summary>
internal sealed class Marks(MemoryPressureOptions options)
{
    /// <summary>For the limits that the user has not chosen. Marks that suit a budget would keep much of the heap empty.</summary>
    public static Marks Default { get; } = new(new MemoryPressureOptions());

    public long HighBytes(Usage usage) => Mark(options.HighMark, usage);

    public long NearHighBytes(Usage usage) => Mark(options.NearHighMark, usage);

    /// <summary>Requests can be refused within the margin, so that is high under any marks.</summary>
    public MemoryPressureLevel LevelOf(Usage usage) =>
        usage.KeptBytes >= Math.Min(HighBytes(usage), usage.CeilingBytes - usage.MarginBytes) ? MemoryPressureLevel.High
        : usage.KeptBytes >= NearHighBytes(usage) ? MemoryPressureLevel.NearHigh
        : MemoryPressureLevel.Normal;

    /// <summary>The usage at which an eviction stops: the low mark, or less if that leaves too little room for the bytes.</summary>
    public long EvictionTarget(Usage usage, long bytes) =>
        Math.Clamp(usage.CeilingBytes - 2 * usage.MarginBytes - bytes, 0, Mark(options.LowMark, usage));

    private static long Mark(double share, Usage usage) => Usage.ShareOf(usage.LimitBytes, share);
}

namespace MemTrace;

/// <summary>
/// What the cache knows about a copy. It refers to a copy only while its bytes are charged: one that is dropped unreported may be
/// collected, and its account stays behind to name it.
/// </summary>
internal sealed class CopyAccount
{
    public long FirstIndex { get; set; }

    public long EndIndex { get; set; }

    /// <summary>Where the copy's bytes are charged; null until it is reported.</summary>
    public PartCharges? Charges { get; set; }

    /// <summary>The copy itself, while it is reported.</summary>
    public CachedEntries? Copy { get; set; }

    /// <summary>The start of the copy's chain in the <see cref="HoldTable"/>, or zero.</summary>
    public int FirstHold { get; set; }

    /// <summary>The records that are kept with the account while it is in the <see cref="ReusePool"/>.</summary>
    public LogEntry[]? IdleRecords { get; set; }

    public CopyOrigin Origin { get; set; }

    /// <summary>The <see cref="Environment.TickCount64"/> when the copy was taken.</summary>
    public long TakenAt { get; set; }

    // Invariant: these two link the copies that are outstanding, in the order in which they were taken.
    public CopyAccount? Previous { get; set; }

    public CopyAccount? Next { get; set; }

    public OutstandingCopy Describe() => new(FirstIndex, EndIndex, Charges is not null, Origin.FilePath, Origin.LineNumber) { Stack = Origin.Stack };
}

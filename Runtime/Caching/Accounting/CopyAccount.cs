namespace MemTrace;

/// <summary>
/// What the cache knows about a copy. It refers to a copy only while its bytes are charged: one that is dropped unreported may be
/// collected, and its account stays behind to name it.
/// </summary>
internal sealed class CopyAccount : Holding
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

    /// <summary>The bytes of the copy's objects and payload, for <see cref="MemoryHolder.Bytes"/>.</summary>
    public long Bytes { get; set; }

    /// <summary>How many buffers the copy has at most.</summary>
    public int Buffers { get; set; }

    /// <summary>Whether it is in the list of <see cref="OwnedArrays"/>, which the next two link.</summary>
    public bool HoldsByIndex { get; set; }

    public CopyAccount? OlderByIndex { get; set; }

    public CopyAccount? NewerByIndex { get; set; }

    public override bool TryDescribe(MemoryTrace node, out HoldingRecord record)
    {
        record = new HoldingRecord(MemoryHolderKind.Copy, Charges?.Node ?? node, Origin, TakenAt, Bytes)
        {
            FirstIndex = FirstIndex,
            Entries = (int)(EndIndex - FirstIndex),
            IsUnreportedCopy = Charges is null,
        };
        return true;
    }
}

namespace MemTrace;

/// <summary>A part of a <see cref="Reserve"/>. Used under its lock.</summary>
internal sealed class ReserveAccount(long capacityBytes)
{
    public long CapacityBytes => capacityBytes;

    /// <summary>The growth of the live heap that it has paid for.</summary>
    public long KeptBytes { get; set; }

    /// <summary>What its requests have allocated that no collection has judged yet.</summary>
    public long UnsettledBytes { get; set; }

    /// <summary>What its running requests are expected to allocate.</summary>
    public long LentBytes { get; set; }

    public long LeftBytes => capacityBytes - KeptBytes;

    /// <summary>It risks only half of what is left. So one wrong guess leaves some for the other endpoints.</summary>
    public bool Covers(long bytes) => bytes <= LeftBytes / 2 - LentBytes - UnsettledBytes;

    /// <summary>Whether a collection could make <see cref="Covers"/> true.</summary>
    public bool MayCover(long bytes) => bytes <= LeftBytes / 2 - LentBytes;

    /// <summary>Whether it could once the running requests have ended.</summary>
    public bool MayCoverAlone(long bytes) => bytes <= LeftBytes / 2;

    /// <summary>A collection has shown that its requests have kept no more than this.</summary>
    public void LimitUnsettled(long bytes) => UnsettledBytes = Math.Min(UnsettledBytes, bytes);
}

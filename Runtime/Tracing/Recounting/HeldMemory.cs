namespace MemTrace;

/// <summary>What a walk has found behind some roots. It refers to none of their objects.</summary>
/// <param name="Roots">How many roots it had.</param>
/// <param name="Holders">Largest first.</param>
internal sealed record HeldMemory(int Roots, RecountedHolder[] Holders)
{
    public long Bytes => Holders.Sum(holder => holder.Bytes);

    public DateTimeOffset ReadAt { get; init; }

    /// <summary>The bytes that the roots reach without passing through an entry cache or one of its copies.</summary>
    public long BytesBesideEntryCaches { get; init; }

    public long UnreportedCopies { get; init; }

    public int SkippedObjects { get; init; }

    /// <inheritdoc cref="MemoryRecount.LacksStaticFields"/>
    public bool LacksStaticFields { get; init; }

    /// <summary>Only a reading has it.</summary>
    public LiveHeap? LiveHeap { get; init; }

    /// <summary>Why the walk has missed a part, as a sentence. Null if it has not.</summary>
    public string? Failure { get; init; }
}

namespace MemTrace;

/// <summary>What a cache knows about one payload buffer: an array or a memory manager.</summary>
internal struct BufferSlot
{
    /// <summary>The value of <see cref="Pins"/> for a buffer that must be left to the garbage collector.</summary>
    public const int NeverReuse = -1;

    /// <summary>The buffer, or null if the slot is free.</summary>
    public object? Buffer;

    public uint Hash;

    /// <summary>The next slot in the same bucket, or in the free list.</summary>
    public int Next;

    /// <summary>Measured once, because a memory manager may give another answer later.</summary>
    public uint Bytes;

    /// <summary>How many cached entries use the buffer.</summary>
    public int CacheReferences;

    /// <summary>The hold of the copy that was reported first, or zero. That copy pays while the buffer dangles.</summary>
    public int OldestHold;

    /// <summary>How many entries of unreported copies use the buffer. It may be reused only at zero.</summary>
    public int Pins;
}

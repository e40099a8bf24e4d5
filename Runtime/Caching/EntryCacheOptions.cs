namespace MemTrace;

/// <summary>How an <see cref="EntryCache"/> behaves. Its values are taken over when the cache is made.</summary>
public sealed class EntryCacheOptions
{
    /// <summary>What <see cref="MaxIdleBytes"/> is unless it is set.</summary>
    public const long DefaultMaxIdleBytes = 128 * 1024;

    /// <summary>
    /// How many bytes the cache may keep for reuse, so that a steady state allocates only the object of each copy; they are charged as
    /// idle. The records of a copy that is larger than this are not kept. Zero keeps nothing.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is negative.</exception>
    public long MaxIdleBytes
    {
        get;
        init
        {
            ArgumentOutOfRangeException.ThrowIfNegative(value, nameof(MaxIdleBytes));
            field = value;
        }
    } = DefaultMaxIdleBytes;

    /// <summary>What the cache does with the payload of entries that come in; unless it is set, payload is shared by reference.</summary>
    /// <remarks>
    /// With <see cref="PayloadPolicy.Copy"/>, <see cref="MaxIdleBytes"/> also bounds the payload buffers that are kept for reuse, and what
    /// an entry of a copy refers to may be overwritten once that copy is released: to keep payload longer, copy its bytes. The payload of
    /// an entry from <see cref="EntryCache.TryGetEntry"/> is never overwritten.
    /// </remarks>
    /// <exception cref="ArgumentOutOfRangeException">The value is none of those there are.</exception>
    public PayloadPolicy PayloadPolicy
    {
        get;
        init
        {
            if (value is not (PayloadPolicy.Share or PayloadPolicy.Copy or PayloadPolicy.Own))
                throw new ArgumentOutOfRangeException(nameof(value), value, "The policy is neither to share payload, nor to copy it, nor to own it.");
            field = value;
        }
    }

    /// <summary>
    /// Whether the stack is kept with each copy that is taken, to be shown while it is outstanding. For debugging only: it costs many
    /// times what the copy costs, and its text is not charged. Where a copy was taken, file and line, is known without it.
    /// </summary>
    public bool CapturesStacks { get; init; }
}

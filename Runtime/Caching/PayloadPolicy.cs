namespace MemTrace;

/// <summary>What an <see cref="EntryCache"/> does with the payload of entries that come in.</summary>
public enum PayloadPolicy
{
    /// <summary>
    /// Payload stays where it is, and is shared by reference: nothing is copied, and the whole buffer that it slices is charged. Its
    /// bytes must not change while a cache or a copy holds an entry.
    /// </summary>
    Share,

    /// <summary>
    /// Payload is copied into buffers of the cache's own, which are charged as large as they were rented and used again once nothing
    /// holds them. The caller's buffers are free when the call returns, and a small slice of a large buffer does not keep that alive.
    /// </summary>
    Copy,

    /// <summary>
    /// Like <see cref="Share"/>, and faster. You promise that an array which an entry's data or context covers entirely is in no other
    /// entry, so it needs no lookup by identity. Slices are counted as with <see cref="Share"/>. If the promise is broken, the array may
    /// be counted more than once, and the trace still ends at zero.
    /// </summary>
    Own,
}

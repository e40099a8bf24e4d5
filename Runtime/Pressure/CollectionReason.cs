namespace MemTrace;

/// <summary>Why a pressure check wants a full garbage collection.</summary>
internal enum CollectionReason
{
    /// <summary>Usage still shows bytes that the caches have dropped. See <see cref="UncollectedBytes"/>.</summary>
    DroppedBytes,

    /// <summary>High usage may be the application's garbage. See <see cref="GarbageCheck"/>.</summary>
    Garbage,

    /// <summary>Measured bytes may belong to dead owners. See <see cref="DeadOwnerCheck"/>.</summary>
    DeadOwners,
}

namespace MemTrace;

/// <summary>What a <see cref="MemoryHolder"/> holds or waits for.</summary>
public enum MemoryHolderKind
{
    /// <summary>Copies of cached entries, reported or not.</summary>
    Copy,

    /// <summary>Reservations that are not disposed.</summary>
    Reservation,

    /// <summary>Buffers from a <see cref="TracedArrayPool{T}"/> or a <see cref="TracedMemoryPool{T}"/>.</summary>
    RentedBuffer,

    /// <summary>Requests that wait for a reservation. They hold no bytes yet.</summary>
    WaitingRequest,
}

namespace MemTrace;

/// <summary>Bytes that count in a <see cref="MemoryTrace"/> node until the reservation is disposed.</summary>
/// <remarks>All members are safe from any thread.</remarks>
public sealed class MemoryReservation : IDisposable
{
    private readonly MemoryTrace _node;
    private readonly ReservationQueue _queue;

    // Written under the queue's lock.
    private long _bytes;
    private bool _isDisposed;

    internal MemoryReservation(MemoryTrace node, ReservationQueue queue, long bytes) =>
        (_node, _queue, _bytes) = (node, queue, bytes);

    /// <summary>How many bytes are reserved. Zero after <see cref="Dispose"/>.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>
    /// Changes the size. Shrinking always succeeds. Growing succeeds if <see cref="MemoryTrace.TryReserve"/> would for the
    /// difference.
    /// </summary>
    /// <param name="bytes">The new size in bytes.</param>
    /// <returns>Whether the reservation now has that size. If not, it is unchanged.</returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="bytes"/> is negative.</exception>
    /// <exception cref="ObjectDisposedException">The reservation is disposed.</exception>
    /// <exception cref="InvalidOperationException">The reservation was empty, and its node has been removed.</exception>
    public bool TryResize(long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        lock (_queue.Lock)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (bytes < _bytes)
                _node.AddReserved(bytes - _bytes);
            else if (bytes > _bytes && !_queue.TryReserve(_node, bytes - _bytes))
                return false;

            Volatile.Write(ref _bytes, bytes);
            return true;
        }
    }

    /// <summary>Releases the bytes, which may let waiting requests through. A second call does nothing.</summary>
    [ReleasesMemory]
    public void Dispose()
    {
        lock (_queue.Lock)
        {
            if (!_isDisposed)
                _isDisposed = TryResize(0);
        }
    }
}

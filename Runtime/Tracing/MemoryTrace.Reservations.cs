using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <content>Limits and reservations. <see cref="ReservationQueue"/> decides who gets the bytes.</content>
public sealed partial class MemoryTrace
{
    private static readonly Lock s_addingQuota = new();

    /// <summary>
    /// The limit for reservations on this node and below, in bytes, or null for none. A reservation is granted only if
    /// <see cref="TotalBytes"/> stays within the limit of its node and of every node above.
    /// </summary>
    /// <remarks>
    /// Caches, reported copies and <see cref="Add"/> count toward the limit but are never refused, because their memory
    /// already exists. A lower limit takes nothing away, but fails the waiting requests that can no longer fit. The first
    /// limit on a node takes time in proportion to its subtree.
    /// </remarks>
    /// <exception cref="ArgumentOutOfRangeException">The value is negative.</exception>
    public long? LimitBytes
    {
        get => _remembered?.Quota?.LimitBytes;
        set
        {
            ArgumentOutOfRangeException.ThrowIfNegative(value ?? 0, nameof(value));
            if ((value is null ? _remembered?.Quota : EnsureQuota()) is { } quota)
                quota.Queue.SetLimit(quota, value);
        }
    }

    /// <summary>How many requests wait to reserve here. Used under the queue's lock.</summary>
    internal ref int WaitingRequests => ref Remember().WaitingRequests;

    private ReservationQueue Reservations =>
        Parent?.Reservations ?? LazyInitializer.EnsureInitialized(ref Remember().Reservations, static () => new());

    /// <summary>Reserves bytes here if they fit now. It does not overtake requests that wait for the same limit.</summary>
    /// <param name="bytes">How many bytes to reserve.</param>
    /// <param name="reservation">The reservation, which the caller must dispose, or null.</param>
    /// <returns>Whether the bytes were reserved.</returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="bytes"/> is negative.</exception>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public bool TryReserve(
        long bytes,
        [TracksMemory(MemoryPortion.None), NotNullWhen(true)] out MemoryReservation? reservation
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        ReservationQueue queue = Reservations;
        reservation = queue.TryReserve(this, bytes) ? new MemoryReservation(this, queue, bytes) : null;
        return reservation is not null;
    }

    /// <summary>Reserves bytes here as soon as they fit. Requests that wait for the same limit are served in order.</summary>
    /// <param name="bytes">How many bytes to reserve.</param>
    /// <param name="cancellationToken">Ends the wait. A canceled request reserves nothing.</param>
    /// <returns>
    /// The reservation, which the caller must dispose. If the request is larger than a limit, the task fails at once with
    /// <see cref="InvalidOperationException"/>.
    /// </returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="bytes"/> is negative.</exception>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    [TracksMemory(MemoryPortion.None)]
    public ValueTask<MemoryReservation> ReserveAsync(long bytes, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bytes);
        return Reservations.ReserveAsync(this, bytes, cancellationToken);
    }

    /// <summary>Changes the reserved bytes. Called under the queue's lock.</summary>
    internal void AddReserved(long bytes)
    {
        Own.Gate.Enter();
        ChangeOwnAndExit(added: 0, reserved: bytes);
    }

    private Quota EnsureQuota()
    {
        lock (s_addingQuota)
        {
            if (Remember().Quota is { } known)
                return known;

            var quota = new Quota(this, Reservations);
            CountIn(quota);
            return Remember().Quota = quota;
        }
    }

    // Each counter joins the quota under the gate that its writers use, so no change is lost or counted twice. Children and
    // charges that are made meanwhile take the quota from their node.
    private void CountIn(Quota quota)
    {
        _gate.Enter();
        Own.Gate.Enter();
        Own.CountIn(quota);
        Own.Gate.Exit();
        _gate.Exit();

        (PartCharges[] charges, MemoryTrace[] children) = Contents();
        foreach (PartCharges one in charges)
        {
            using var inside = new GateScope(one.Ledger);
            one.CountIn(Own.Quotas);
        }

        foreach (MemoryTrace child in children)
            child.CountIn(quota);
    }
}

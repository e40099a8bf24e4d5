namespace MemTrace;

/// <summary>Grants the reservations of one tree. Thread-safe.</summary>
/// <remarks>
/// A request passes the limits above its node one by one, from the innermost, and each limit serves its waiters in order.
/// So a request that waits for its own group's limit does not hold up other groups, and a large request is not starved by
/// small ones. Locks are taken in this order: a cache's gate, this lock, the gates of nodes, a quota's gate.
/// </remarks>
internal sealed class ReservationQueue
{
    private readonly LinkedList<ReservationRequest> _requests = [];

    public Lock Lock { get; } = new();

    /// <summary>Reserves the bytes if every limit has room and nobody waits for it.</summary>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public bool TryReserve(MemoryTrace node, long bytes)
    {
        lock (Lock)
        {
            node.ThrowIfRemoved();
            if (bytes > long.MaxValue - node.Own.Reserved)
                return false;

            foreach (Quota quota in node.Own.Quotas)
            {
                if (bytes != 0 && (quota.Waiters.Count != 0 || !quota.HasRoomFor(bytes)))
                    return false;
            }

            node.AddReserved(bytes);
            return true;
        }
    }

    public ValueTask<MemoryReservation> ReserveAsync(MemoryTrace node, long bytes, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
            return ValueTask.FromCanceled<MemoryReservation>(cancellationToken);

        lock (Lock)
        {
            if (TryReserve(node, bytes))
                return new(new MemoryReservation(node, this, bytes));

            var request = new ReservationRequest(node, bytes);
            _requests.AddLast(request.InTree);
            node.WaitingRequests++;
            Start(request);
            if (!request.Task.IsCompleted)
                request.Cancellation = cancellationToken.UnsafeRegister((_, token) => Cancel(request, token), null);
            return new(request.Task);
        }
    }

    /// <summary>Changes a limit. All waiting requests start again, in their order, because their quotas may differ now.</summary>
    public void SetLimit(Quota quota, long? bytes)
    {
        lock (Lock)
        {
            quota.LimitBytes = bytes;
            Restart([.. _requests]);
        }
    }

    /// <summary>Lets the oldest waiters pass while there is room.</summary>
    public void Serve(Quota quota)
    {
        lock (Lock)
        {
            quota.HasWaiters = true;
            while (quota.Waiters.First?.Value is { } request && quota.HasRoomFor(request.Bytes))
            {
                quota.Waiters.RemoveFirst();
                quota.PromisedBytes += request.Bytes;
                request.Passed++;
                Advance(request);
            }

            quota.HasWaiters = quota.Waiters.Count != 0;
        }
    }

    // Takes the request out of its line, and ends the promises that it has.
    private static void Withdraw(ReservationRequest request)
    {
        request.AtQuota.List?.Remove(request.AtQuota);
        foreach (Quota quota in request.Quotas.AsSpan(0, request.Passed))
            quota.PromisedBytes -= request.Bytes;
        request.Passed = 0;
    }

    private void Restart(ReservationRequest[] requests)
    {
        foreach (ReservationRequest request in requests)
            Withdraw(request);
        foreach (ReservationRequest request in requests)
        {
            // Starting one request can restart the others.
            if (request.AtQuota.List is null && !request.Task.IsCompleted)
                Start(request);
        }
    }

    private void Start(ReservationRequest request)
    {
        request.Quotas = request.Node.Own.Quotas;
        Quota? tooSmall = Array.Find(request.Quotas, quota => quota.LimitBytes < request.Bytes);
        if (
            tooSmall is null
            && (request.Quotas.Length != 0 || request.Bytes <= long.MaxValue - request.Node.Own.Reserved)
        )
        {
            Advance(request);
            return;
        }

        Finish(request);
        request.SetException(
            new InvalidOperationException(
                $"A reservation of {request.Bytes} bytes at '{request.Node.Name}' can never fit: "
                    + (
                        tooSmall is null
                            ? "the node's reservations would exceed the largest number."
                            : $"the limit of '{tooSmall.Node.Name}' is {tooSmall.LimitBytes} bytes."
                    )
            )
        );
    }

    private void Advance(ReservationRequest request)
    {
        if (request.Passed < request.Quotas.Length)
        {
            Quota next = request.Quotas[request.Passed];
            next.Waiters.AddLast(request.AtQuota);
            Serve(next);
            return;
        }

        // Caches and numbers are never refused, so they can fill an inner limit while the request waits for an outer one.
        foreach (Quota passed in request.Quotas.AsSpan(0, Math.Max(0, request.Passed - 1)))
        {
            if (passed.UsedBytes > passed.LimitBytes - request.Bytes)
            {
                Restart([.. _requests.Where(waiting => waiting.Quotas.Contains(passed))]);
                return;
            }
        }

        request.Node.AddReserved(request.Bytes);
        Finish(request);
        request.SetResult(new MemoryReservation(request.Node, this, request.Bytes));
    }

    private void Cancel(ReservationRequest request, CancellationToken cancellationToken)
    {
        lock (Lock)
        {
            if (request.Task.IsCompleted)
                return;

            Finish(request);
            request.SetCanceled(cancellationToken);
            Quota.WakeAll(request.Quotas);
        }
    }

    private void Finish(ReservationRequest request)
    {
        Withdraw(request);
        _requests.Remove(request.InTree);
        request.Node.WaitingRequests--;
        request.Cancellation.Unregister();
    }
}

namespace MemTrace;

/// <summary>Serves the requests of one tree that did not fit at once. Thread-safe.</summary>
/// <remarks>
/// A request passes the limits above its node one by one, from the innermost, and each limit serves its waiters in order.
/// So a request that waits for its own group's limit does not hold up other groups, and a large request is not starved by
/// small ones. Whatever changes a line or its room makes that line due, and every call ends by serving the due lines, so
/// no wake-up is lost. Locks are taken in this order: a cache's gate, this lock, the gates of nodes, the gates of quotas.
/// </remarks>
internal sealed class ReservationQueue
{
    private readonly Lock _lock = new();
    private WaitingLine? _firstDue;
    private long _lastNumber;
    private volatile int _count;

    /// <summary>How many requests wait in the tree.</summary>
    public int Count => _count;

    /// <param name="reservation">An empty reservation, which the task gives once it has the bytes.</param>
    /// <param name="bytes">How many bytes it needs.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public Task<MemoryReservation> Enqueue(
        MemoryReservation reservation,
        long bytes,
        CancellationToken cancellationToken
    )
    {
        lock (_lock)
        {
            var request = new ReservationRequest(reservation, bytes, ++_lastNumber)
            {
                Origin = reservation.Claim.Origin,
            };
            reservation.Claims.AddWaiter(request);
            _count++;
            try
            {
                Start(request, cancellationToken);
            }
            catch (OutOfMemoryException) when (!request.Completion.Task.IsCompleted)
            {
                Finish(request, isGranted: false);
                throw;
            }
            finally
            {
                ServeDueLines();
            }

            return request.Completion.Task;
        }
    }

    /// <summary>Makes the requests that already wait at these nodes pass a new quota too.</summary>
    public void AddQuota(Quota quota, List<NodeClaims> nodes)
    {
        lock (_lock)
        {
            List<ReservationRequest> requests = [];
            foreach (NodeClaims node in nodes)
                node.CopyWaitersTo(requests);
            foreach (ReservationRequest request in requests.OrderBy(request => request.Number))
                request.AddLimit(quota);
        }
    }

    /// <summary>Changes a limit. It touches only the requests that it fails, sends back or serves.</summary>
    public void SetLimit(Quota quota, long? bytes)
    {
        lock (_lock)
        {
            quota.LimitBytes = bytes;
            if (quota.Line is not { } line)
                return;

            try
            {
                while (line.BySize.Max is { } largest && largest.Bytes > bytes)
                    Refuse(largest, quota);
            }
            finally
            {
                RevokeExcessPromises(line);
                MakeDue(line);
                ServeDueLines();
            }
        }
    }

    /// <summary>Lets the oldest waiters pass while there is room.</summary>
    public void Wake(Quota quota)
    {
        lock (_lock)
        {
            MakeDue(quota.Line!);
            ServeDueLines();
        }
    }

    /// <summary>The size of the request that holds up the others at a limit, or null if none waits.</summary>
    public long? OldestRequestBytes(Quota quota)
    {
        lock (_lock)
            return quota.Line?.Waiters.First?.Value.Bytes;
    }

    private void Start(ReservationRequest request, CancellationToken cancellationToken)
    {
        Quota[] quotas = request.Reservation.Claims.Node.Own.Quotas;
        Quota? tooSmall = Array.Find(quotas, quota => quota.LimitBytes < request.Bytes);
        if (tooSmall is not null || quotas.Length == 0)
        {
            Refuse(request, tooSmall);
            return;
        }

        foreach (Quota quota in quotas)
            request.AddLimit(quota);
        MakeDue(request.JoinNextLine());
        request.Cancellation = cancellationToken.UnsafeRegister((_, token) => Cancel(request, token), null);
    }

    private void MakeDue(WaitingLine line)
    {
        if (!line.IsDue)
            (line.IsDue, line.NextDue, _firstDue) = (true, _firstDue, line);
    }

    // The lines that it waits in or has passed.
    private void MakeLinesDue(ReservationRequest request)
    {
        for (int at = Math.Min(request.Passed, request.Route.Count - 1); at >= 0; at--)
            MakeDue(request.Route[at].Line);
    }

    private void ServeDueLines()
    {
        while (_firstDue is { } line)
        {
            (_firstDue, line.NextDue, line.IsDue) = (line.NextDue, null, false);
            Serve(line);
        }
    }

    private void Serve(WaitingLine line)
    {
        while (line.Waiters.First?.Value is { } request)
        {
            if (RevokeExcessPromises(request))
                continue;
            if (!line.Quota.Counter.TryPromise(request.Bytes))
                return;

            request.Pass();
            if (request.HasPassedAll)
            {
                Finish(request, isGranted: true);
                request.Completion.SetResult(request.Reservation);
            }
            else
            {
                MakeDue(request.JoinNextLine());
            }
        }

        line.Quota.Counter.EndWaiting();
    }

    // Caches and numbers are never refused, so they can fill an inner limit while the request waits for an outer one.
    // Returns whether that has sent the request back.
    private bool RevokeExcessPromises(ReservationRequest request)
    {
        int passed = request.Passed;
        for (int at = 0; at < request.Passed; at++)
            RevokeExcessPromises(request.Route[at].Line);
        return request.Passed != passed;
    }

    // The newest promises end first, which keeps the order of the line.
    private void RevokeExcessPromises(WaitingLine line)
    {
        while (line.Quota.Counter.IsOverPromised())
        {
            ReservationRequest newest = line.Passed.Last!.Value;
            MakeLinesDue(newest);
            newest.ReturnTo(line);
        }
    }

    private void Refuse(ReservationRequest request, Quota? tooSmall)
    {
        NodeClaims claims = request.Reservation.Claims;
        string reason = tooSmall is null
            ? "the node's reservations would exceed the largest number."
            : $"the limit of '{tooSmall.Node.Name}' is {tooSmall.LimitBytes} bytes.";
        var failure = new InvalidOperationException(
            $"A reservation of {request.Bytes} bytes at '{claims.Node.Name}' can never fit: {reason}"
        );
        claims.CountRefusal();
        Finish(request, isGranted: false);
        request.Completion.SetException(failure);
    }

    private void Cancel(ReservationRequest request, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (request.Completion.Task.IsCompleted)
                return;

            Finish(request, isGranted: false);
            ServeDueLines();
            request.Completion.SetCanceled(cancellationToken);
        }
    }

    // Granted bytes count before their promises end, so that nobody else can take the room in between.
    private void Finish(ReservationRequest request, bool isGranted)
    {
        request.Reservation.Claims.RemoveWaiter(request, isGranted ? request.Reservation.Claim : null);
        MakeLinesDue(request);
        request.Withdraw();
        request.Cancellation.Unregister();
        _count--;
    }
}

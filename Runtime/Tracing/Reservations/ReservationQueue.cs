namespace MemTrace;

/// <summary>Serves the requests of one tree that did not fit at once. Thread-safe.</summary>
/// <remarks>
/// A request passes the limits above its node one by one, from the innermost, and each limit serves its waiters in order.
/// So a request that waits for its own group's limit does not hold up other groups, and a large request is not starved by
/// small ones. Whatever changes a line or its room makes that line due, and every call ends by serving the due lines, so
/// no wake-up is lost. Locks are taken in this order: a cache's gate, this lock, the gates of nodes, the gates of quotas.
/// Tasks are completed after the lock is left. A line that stays blocked goes to the <see cref="Reclaimer"/>.
/// </remarks>
internal sealed class ReservationQueue
{
    private readonly Lock _lock = new();
    private WaitingLine? _firstDue;
    private long _lastNumber;
    private volatile int _count;

    // Whether the present call has added, moved or removed a request.
    private bool _hasMoved;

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
        long now = reservation.Holdings.Node.EnsureTree().Clock();
        var request = new ReservationRequest(reservation, bytes, now) { Origin = reservation.Holding.Origin };
        request.Cancellation = cancellationToken.UnsafeRegister((_, token) => Cancel(request, token), null);
        FinishedRequests finished = default;
        try
        {
            using (_lock.EnterUninterrupted())
                Add(request, ref finished);
        }
        catch
        {
            request.Cancellation.Unregister();
            throw;
        }
        finally
        {
            finished.Complete();
        }

        // The callback may have run before the request was in the queue.
        if (cancellationToken.IsCancellationRequested)
            Cancel(request, cancellationToken);
        return request.Completion.Task;
    }

    /// <summary>Makes the requests that already wait at these nodes pass a new quota too.</summary>
    public void AddQuota(Quota quota, List<NodeHoldings> nodes)
    {
        using (_lock.EnterUninterrupted())
        {
            List<ReservationRequest> requests = [];
            foreach (NodeHoldings node in nodes)
                node.CopyWaitersTo(requests);
            foreach (ReservationRequest request in requests.OrderBy(request => request.Number))
                request.AddLimit(quota);
        }
    }

    /// <summary>Changes a limit. It touches only the requests that it fails, sends back or serves.</summary>
    public void SetLimit(Quota quota, long? bytes)
    {
        FinishedRequests finished = default;
        try
        {
            using (_lock.EnterUninterrupted())
            {
                quota.LimitBytes = bytes;
                if (quota.Line is { } line)
                    ApplyLimit(line, ref finished);
            }
        }
        finally
        {
            finished.Complete();
        }
    }

    /// <summary>Changes <see cref="WaitingLine.Advance"/>, which may let requests pass or send them back.</summary>
    public void SetAdvance(WaitingLine line, long bytes)
    {
        FinishedRequests finished = default;
        using (_lock.EnterUninterrupted())
        {
            line.Advance = bytes;
            Reconsider(line, ref finished);
        }

        finished.Complete();
    }

    /// <summary>Lets the oldest waiters pass while there is room.</summary>
    public void Wake(Quota quota, ref FinishedRequests finished)
    {
        using (_lock.EnterUninterrupted())
        {
            MakeDue(quota.Line!);
            ServeDueLines(ref finished);
        }
    }

    private void Add(ReservationRequest request, ref FinishedRequests finished)
    {
        request.Number = ++_lastNumber;
        request.Reservation.Holdings.AddWaiter(request);
        (request.IsWaiting, _hasMoved) = (true, true);
        _count++;
        try
        {
            Start(request, ref finished);
        }
        catch (OutOfMemoryException) when (request.IsWaiting)
        {
            Finish(request, isGranted: false);
            throw;
        }
        finally
        {
            ServeDueLines(ref finished);
        }
    }

    private void Start(ReservationRequest request, ref FinishedRequests finished)
    {
        Quota[] quotas = request.Reservation.Holdings.Node.Own.Quotas;
        Quota? tooSmall = Array.Find(quotas, quota => quota.LimitBytes < request.Bytes);
        if (tooSmall is not null || quotas.Length == 0)
        {
            Refuse(request, tooSmall, ref finished);
            return;
        }

        foreach (Quota quota in quotas)
            request.AddLimit(quota);
        MakeDue(request.JoinNextLine());
    }

    private void ApplyLimit(WaitingLine line, ref FinishedRequests finished)
    {
        try
        {
            while (line.BySize.Max is { } largest && largest.Bytes > line.Quota.LimitBytes)
                Refuse(largest, line.Quota, ref finished);
        }
        finally
        {
            Reconsider(line, ref finished);
        }
    }

    private void Reconsider(WaitingLine line, ref FinishedRequests finished)
    {
        RevokeExcessPromises(line);
        MakeDue(line);
        ServeDueLines(ref finished);
    }

    private void MakeDue(WaitingLine line)
    {
        if (!line.IsDue)
            (line.IsDue, line.NextDue, _firstDue) = (true, _firstDue, line);
    }

    // The lines that it waits in or has passed.
    private void MakeLinesDue(ReservationRequest request)
    {
        _hasMoved = true;
        for (int at = Math.Min(request.Passed, request.Route.Count - 1); at >= 0; at--)
            MakeDue(request.Route[at].Line);
    }

    private void ServeDueLines(ref FinishedRequests finished)
    {
        while (_firstDue is { } line)
        {
            (_firstDue, line.NextDue, line.IsDue) = (line.NextDue, null, false);
            Serve(line, ref finished);
            line.EndUnusedAdvance();
            line.Quota.OldestRequest = line.Waiters.First?.Value;
            if (_hasMoved)
                line.Quota.Tree.Reclaimer.NoteBlocked(line.Quota);
            else
                line.Quota.Tree.Reclaimer.NoteChangedBytes(line.Quota);
        }

        _hasMoved = false;
    }

    private void Serve(WaitingLine line, ref FinishedRequests finished)
    {
        while (line.Waiters.First?.Value is { } request)
        {
            if (RevokeExcessPromises(request))
                continue;
            if (request.NeedsInnerEviction() || !line.Quota.HeapHasRoomFor(request.Bytes))
            {
                line.Quota.Counter.BeginWaiting();
                return;
            }

            // The last limit grants the request, so its room must exist.
            long advance = request.IsInLastLine ? 0 : line.Advance;
            if (!line.Quota.Counter.TryPromise(request.Bytes, advance))
                return;

            request.Pass();
            _hasMoved = true;
            if (request.HasPassedAll)
            {
                Finish(request, isGranted: true);
                finished.Add(request);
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
        while (line.Quota.Counter.IsOverPromised(line.Advance))
        {
            ReservationRequest newest = line.Passed.Last!.Value;
            MakeLinesDue(newest);
            newest.ReturnTo(line);
        }
    }

    private void Refuse(ReservationRequest request, Quota? tooSmall, ref FinishedRequests finished)
    {
        NodeHoldings holdings = request.Reservation.Holdings;
        string reason = tooSmall is null
            ? "the node's reservations would exceed the largest number."
            : $"the limit of '{tooSmall.Node.Name}' is {tooSmall.LimitBytes} bytes.";
        request.Refusal = new InvalidOperationException(
            $"A reservation of {request.Bytes} bytes at '{holdings.Node.Name}' can never fit: {reason}"
        );
        holdings.CountRefusal();
        tooSmall?.Progress.NoteFailure(request.StartedAt, request.Bytes, request.Origin);
        Finish(request, isGranted: false);
        finished.Add(request);
    }

    private void Cancel(ReservationRequest request, CancellationToken cancellationToken)
    {
        FinishedRequests finished = default;
        using (_lock.EnterUninterrupted())
        {
            if (!request.IsWaiting)
                return;

            request.CanceledBy = cancellationToken;
            request.Reservation.Holdings.CountCancellation();
            request.Line!.Quota.Progress.NoteCancellation(request);
            Finish(request, isGranted: false);
            ServeDueLines(ref finished);
            finished.Add(request);
        }

        finished.Complete();
    }

    // Granted bytes count before their promises end, so that nobody else can take the room in between.
    private void Finish(ReservationRequest request, bool isGranted)
    {
        request.IsWaiting = false;
        request.Reservation.Holdings.RemoveWaiter(request, isGranted ? request.Reservation.Holding : null);
        MakeLinesDue(request);
        request.Withdraw();
        _count--;
    }
}

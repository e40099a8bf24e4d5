namespace MemTrace;

/// <summary>A request that waits for a reservation. Used under the lock of its queue.</summary>
/// <remarks>It has all objects that serving it needs, because the call that frees memory must not run out of it.</remarks>
internal sealed class ReservationRequest(MemoryReservation reservation, long bytes, long startedAt) : Holding
{
    public MemoryReservation Reservation => reservation;

    public long Bytes => bytes;

    /// <summary>Requests of one tree in the order of their arrival.</summary>
    public long Number { get; set; }

    /// <summary>When it arrived, by <see cref="TreeState.Clock"/>.</summary>
    public long StartedAt => startedAt;

    /// <summary>Whether it is in the queue. May be read without the lock.</summary>
    public bool IsWaiting
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Why it was refused, if it was.</summary>
    public Exception? Refusal { get; set; }

    /// <summary>The token that ended the wait, if one did.</summary>
    public CancellationToken CanceledBy { get; set; }

    /// <summary>The link of <see cref="FinishedRequests"/>.</summary>
    public ReservationRequest? NextFinished { get; set; }

    public TaskCompletionSource<MemoryReservation> Completion { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public CancellationTokenRegistration Cancellation { get; set; }

    /// <summary>The limits that it must pass, innermost first, each with the request's place in one of its lists.</summary>
    public List<(WaitingLine Line, LinkedListNode<ReservationRequest> Place)> Route { get; } = [];

    /// <summary>How many limits of <see cref="Route"/> have promised it room. It waits for the next one.</summary>
    public int Passed { get; private set; }

    public bool IsInLastLine => Passed == Route.Count - 1;

    public bool HasPassedAll => Passed == Route.Count;

    /// <summary>The line that it waits in. May be read without the lock.</summary>
    public WaitingLine? Line { get; private set; }

    /// <summary>Adds a limit to the route. One that lies behind the request promises it room at once.</summary>
    public void AddLimit(Quota quota)
    {
        WaitingLine line = quota.Line ??= new WaitingLine(quota);
        int at = Route.Count;
        while (at > 0 && Route[at - 1].Line.Quota.Node.Depth <= quota.Node.Depth)
        {
            if (Route[--at].Line == line)
                return;
        }

        var place = new LinkedListNode<ReservationRequest>(this);
        Route.EnsureCapacity(Route.Count + 1);
        line.BySize.Add(this);
        Route.Insert(at, (line, place));
        if (Line is null || at > Passed)
            return;

        quota.Counter.AddPromised(bytes);
        line.Passed.AddLast(place);
        Passed++;
    }

    /// <summary>Joins the end of the next line.</summary>
    public WaitingLine JoinNextLine()
    {
        Line = Route[Passed].Line;
        Line.Waiters.AddLast(Route[Passed].Place);
        return Line;
    }

    /// <summary>Leaves its line, whose counter has promised it room.</summary>
    public void Pass()
    {
        (WaitingLine line, LinkedListNode<ReservationRequest> place) = Route[Passed++];
        line.Waiters.Remove(place);
        line.Passed.AddLast(place);
    }

    /// <summary>Returns to the front of a line that it has passed, because it is older than all who wait there.</summary>
    public void ReturnTo(WaitingLine line)
    {
        int at = 0;
        while (Route[at].Line != line)
            at++;

        WithdrawFrom(at);
        Line = line;
        line.Waiters.AddFirst(Route[at].Place);
    }

    /// <summary>Leaves all lines.</summary>
    public void Withdraw()
    {
        WithdrawFrom(0);
        foreach ((WaitingLine line, _) in Route)
        {
            line.BySize.Remove(this);
            line.EndUnusedAdvance();
        }
    }

    /// <summary>Whether it is in its last line, and a limit that it has passed on an advance still has no room.</summary>
    public bool NeedsInnerEviction()
    {
        if (!IsInLastLine)
            return false;

        for (int at = 0; at < Passed; at++)
        {
            if (Route[at].Line is { Advance: > 0 } line && line.Quota.MissingBytes(bytes) > 0)
                return true;
        }

        return false;
    }

    /// <summary>Completes the task. Called outside of all locks, after the request has left the queue.</summary>
    public void Complete()
    {
        try
        {
            if (Refusal is not null)
                Completion.SetException(Refusal);
            else if (CanceledBy.IsCancellationRequested)
                Completion.SetCanceled(CanceledBy);
            else
                Completion.SetResult(reservation);
            Cancellation.Unregister();
        }
        catch (ThreadInterruptedException)
        {
            // The caller has other requests to complete. Its next wait gets the interrupt.
            Thread.CurrentThread.Interrupt();
        }
    }

    public override bool TryDescribe(MemoryTrace node, out HoldingRecord record)
    {
        record = new(MemoryHolderKind.WaitingRequest, node, Origin, TakenAt, bytes) { LimitedBy = Line?.Quota.Node };
        return true;
    }

    private void WithdrawFrom(int first)
    {
        for (int at = first; at < Route.Count; at++)
        {
            (WaitingLine line, LinkedListNode<ReservationRequest> place) = Route[at];
            place.List?.Remove(place);
            if (at < Passed)
                line.Quota.Counter.AddPromised(-bytes);
        }

        Passed = first;
    }
}

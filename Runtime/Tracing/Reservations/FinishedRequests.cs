namespace MemTrace;

/// <summary>
/// Requests whose tasks must still be completed. A task's scheduler may run its continuation at once, so that happens
/// outside of all locks. It allocates nothing. A mutable struct: pass it by reference.
/// </summary>
internal struct FinishedRequests
{
    // The list is circular: the newest request leads to the oldest.
    private ReservationRequest? _newest;

    public readonly bool IsEmpty => _newest is null;

    public void Add(ReservationRequest request)
    {
        request.NextFinished = _newest?.NextFinished ?? request;
        _newest?.NextFinished = request;
        _newest = request;
    }

    /// <summary>Completes the tasks, oldest first.</summary>
    public void Complete()
    {
        while (_newest?.NextFinished is { } oldest)
        {
            _newest.NextFinished = oldest.NextFinished;
            oldest.NextFinished = null;
            if (oldest == _newest)
                _newest = null;
            oldest.Complete();
        }
    }
}

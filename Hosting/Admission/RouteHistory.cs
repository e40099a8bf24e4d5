namespace MemTrace.Hosting;

/// <summary>What the guard notes about a route while there is room, without allocating. A lost update does no harm.</summary>
internal sealed class RouteHistory
{
    // To await a request would allocate. So one at a time is kept here, and the route's next request looks at its result.
    private Task? _sample;

    public bool WasCalled { get; set; }

    public void NoteRequest(Task request)
    {
        if (!request.IsCompletedSuccessfully)
            _sample ??= request;
    }

    /// <summary>Forgets the sampled request, if that has ended.</summary>
    /// <returns>Whether it has run out of memory.</returns>
    public bool TakeFailure()
    {
        if (_sample is not { IsCompleted: true } ended)
            return false;

        _sample = null;
        return ended.Exception?.IsOutOfMemory == true;
    }
}

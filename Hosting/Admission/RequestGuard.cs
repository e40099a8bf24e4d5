namespace MemTrace.Hosting;

/// <summary>Admits the requests of a host while there is room, and in a full heap those that the <see cref="Pacer"/> admits. Thread-safe.</summary>
internal sealed class RequestGuard(MemoryPressure pressure)
{
    private readonly Admission _admission = pressure.Admission;
    private readonly Lock _lock = new();
    private Pacer? _pacer;

    /// <inheritdoc cref="MemoryPressure.HasKnownRoom"/>
    public bool HasKnownRoom => _admission.HasKnownRoom;

    /// <param name="group">What the request calls.</param>
    /// <param name="isLastTry">Whether a refusal counts. The read of a socket asks many times.</param>
    /// <param name="paced">Null if there is room.</param>
    public bool TryAdmit(RequestGroup group, bool isLastTry, out PacedRequest? paced)
    {
        paced = null;
        if (_admission.Shortage is null && _admission.HasRoom())
            return true;

        // The pacer comes first, because to ask for room starts full collections in a shortage.
        paced = TryPace(group);
        return paced is not null || (isLastTry ? _admission.TryAdmit(bytes: 0) : _admission.HasRoom());
    }

    private PacedRequest? TryPace(RequestGroup group)
    {
        try
        {
            return _admission.Shortage is { } shortage && _admission.LacksOnlyPacedRoom()
                ? PacerOf(shortage).TryBegin(group)
                : null;
        }
        catch (OutOfMemoryException)
        {
            // The request would fail too, and a refusal needs no memory.
            return null;
        }
    }

    private Pacer PacerOf(Shortage shortage)
    {
        lock (_lock)
            return _pacer?.Shortage == shortage ? _pacer : _pacer = new(shortage, pressure.Collector);
    }
}

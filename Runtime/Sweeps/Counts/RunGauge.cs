namespace MemTrace;

/// <summary>A gauge that a run of a sweep has registered. Immutable.</summary>
/// <remarks>It keeps the owner alive, and reads on after the registration has ended. A lost release would vanish with either.</remarks>
internal sealed class RunGauge
{
    private readonly SampledRegistration<long> _registration;
    private readonly object _owner;
    private readonly OwnerFunction<long> _function;
    private readonly long _start;

    // An owner that is still in its constructor may have no figure yet.
    public RunGauge(SampledRegistration<long> registration, object owner, OwnerFunction<long> function)
    {
        (_registration, _owner, _function) = (registration, owner, function);
        _start = TryRead(out long bytes) ? bytes : 0;
    }

    private MemoryTrace Node => _registration.Node;

    /// <summary>Null if the gauge is at its start or at zero, or its field keeps its bytes.</summary>
    public CountChange? FindChange()
    {
        // A disposed owner may refuse to answer. Its gauge then counts nothing, if it has ended.
        if (!TryRead(out long bytes))
            return _registration.ReadOwner() is null
                ? null
                : CountChange.Of(Node, "has a gauge whose function throws.");
        if (bytes == _start || bytes == 0 || (bytes > 0 && bytes <= FieldData.BytesOf(_owner, Node)))
            return null;

        return CountChange.OfBytes(Node, bytes - _start) with
        {
            IsInvalidRelease = bytes < 0,
        };
    }

    private bool TryRead(out long bytes) => _function.TryInvoke(_owner, out bytes) is null;
}

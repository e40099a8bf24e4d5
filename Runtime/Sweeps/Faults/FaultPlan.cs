namespace MemTrace;

/// <summary>Chooses the faults of a sweep from the calls of its first run. Not thread-safe.</summary>
internal sealed class FaultPlan
{
    private const int FirstCallsOfAPlace = 8;

    // The first calls of each place, and then its latest.
    private readonly OrderedDictionary<(string Method, CallSite Site), List<OutsideCall>> _places = [];

    public Fault[] Faults =>
        [
            .. from calls in _places.Values
            from call in calls
            from kind in Enum.GetValues<FaultKind>()
            where call.CanHave(kind)
            select new Fault(call.Method, call.Number, kind),
        ];

    public void Add(OutsideCall call, CallSite site)
    {
        if (!_places.TryGetValue((call.Method, site), out List<OutsideCall>? calls))
            _places.Add((call.Method, site), calls = []);
        if (calls.Count > FirstCallsOfAPlace)
            calls[^1] = call;
        else
            calls.Add(call);
    }
}

/// <summary>A call of a wrapped object, with the number that a <see cref="Fault"/> names.</summary>
internal readonly record struct OutsideCall(string Method, int Number, bool IsAsync, bool HasToken)
{
    public bool CanHave(FaultKind kind) =>
        kind switch
        {
            FaultKind.FailsLater => IsAsync,
            FaultKind.TimesOut or FaultKind.IsCanceled => HasToken,
            _ => true,
        };
}

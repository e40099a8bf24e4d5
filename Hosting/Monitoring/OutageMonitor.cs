namespace MemTrace.Hosting;

/// <summary>Notices a shortage in which the host has refused most requests for half a minute. Thread-safe.</summary>
internal sealed class OutageMonitor(MemoryPressure pressure, HostPlatform platform)
{
    private const int WindowMilliseconds = 30_000;

    private readonly Lock _lock = new();

    // The counts of the shortage, each second at most. The first is the last one from before the window.
    private readonly List<(long At, long Served, long Refused)> _samples = [];
    private Shortage? _shortage;
    private bool _isOutage;

    /// <summary>An outage lasts as long as its shortage, because a load balancer sends an unhealthy host nothing to refuse.</summary>
    /// <returns>Whether there is one.</returns>
    public bool Update()
    {
        lock (_lock)
        {
            Shortage? shortage = pressure.Admission.Shortage;
            if (shortage != _shortage)
            {
                (_shortage, _isOutage) = (shortage, false);
                _samples.Clear();
            }

            if (shortage is not null && !_isOutage)
                _isOutage = HasRefusedMost(shortage, platform.ReadClock());
            return _isOutage;
        }
    }

    private bool HasRefusedMost(Shortage shortage, long now)
    {
        (long served, long refused) = shortage.Requests;
        if (_samples is [] || now - _samples[^1].At >= 1000)
            _samples.Add((now, served, refused));
        while (_samples is [_, var second, ..] && now - second.At >= WindowMilliseconds)
            _samples.RemoveAt(0);

        (long At, long Served, long Refused) first = _samples[0];
        return now - first.At >= WindowMilliseconds && refused - first.Refused > served - first.Served;
    }
}

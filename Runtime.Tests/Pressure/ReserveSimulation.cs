namespace MemTrace.Tests.Pressure;

/// <summary>A full host whose endpoints keep, free or only allocate. A seed chooses them, and orders requests, checks and collections.</summary>
internal sealed class ReserveSimulation
{
    private const long LimitBytes = SimulatedHost.LimitBytes;

    // The longest suspension, and the turns of the other suspects.
    private const int MaxRefusalMilliseconds = 40_000;

    private const int MaxWaitMilliseconds = 5000;
    private const int MaxWaitingRequests = 32;

    private readonly SimulatedHost _host = new();
    private readonly Random _random;
    private readonly SimulatedEndpoint[] _endpoints;
    private readonly List<SimulatedHost.Request> _admitted = [];
    private readonly List<SimulatedHost.Request> _allocated = [];
    private readonly Queue<(SimulatedEndpoint Endpoint, long Since)> _waiting = [];
    private readonly Dictionary<SimulatedEndpoint, long> _refusedSince = new(ReferenceEqualityComparer.Instance);

    private Shortage? _shortage;

    // What the reserve has admitted in this shortage and has kept, less what was freed since.
    private long _keptBytes;

    public ReserveSimulation(int seed)
    {
        _random = new Random(seed);
        _endpoints =
        [
            .. Create(_random.Next(1, 5), () => new(EndpointKind.OnlyAllocates, Size(8, 17))),
            .. Create(_random.Next(6), () => new(EndpointKind.Keeps, _random.Next(2) * Size(8, 17), Size(4, 21))),
            .. Create(_random.Next(3) / 2, () => new(EndpointKind.Frees, Size(8, 12), Size(4, 12))),
        ];

        // Some endpoints are known before the heap is full.
        _host.Fill(percent: 76);
        foreach (SimulatedEndpoint endpoint in _endpoints.Where(_ => _random.Next(3) > 0))
            _host.Send(endpoint);
        _host.Fill(percent: 90);
    }

    /// <summary>The requests of endpoints that keep nothing.</summary>
    public (int Served, int Refused) Harmless { get; private set; }

    /// <summary>Whether endpoints have kept so much that an account may lend nothing more.</summary>
    public bool MayBeSpent { get; private set; }

    public void Run(int seconds)
    {
        for (long nextCheckAt = 0; _host.Now < seconds * 1000; _host.Now += _random.Next(10))
        {
            if (_host.Now >= nextCheckAt)
            {
                _host.Pressure.Check();
                nextCheckAt = _host.Now + 500;
            }

            Step();
        }
    }

    private static IEnumerable<SimulatedEndpoint> Create(int count, Func<SimulatedEndpoint> create) =>
        Enumerable.Range(0, count).Select(_ => create());

    private long Size(int lowestPower, int highestPower) => 1L << _random.Next(lowestPower, highestPower + 1);

    private void Step()
    {
        switch (_random.Next(100))
        {
            case 0:
                _host.Heap.CollectByItself(isFull: _random.Next(5) == 0);
                break;
            case < 30:
                Request(_endpoints[_random.Next(_endpoints.Length)], since: _host.Now);
                break;
            case < 40 when _waiting.TryDequeue(out (SimulatedEndpoint Endpoint, long Since) waiting):
                Request(waiting.Endpoint, waiting.Since);
                break;
            case < 65 when TakeAny(_admitted) is { } request:
                Allocate(request);
                break;
            default:
                TakeAny(_allocated)?.End();
                break;
        }
    }

    private SimulatedHost.Request? TakeAny(List<SimulatedHost.Request> requests)
    {
        if (requests is [])
            return null;

        int at = _random.Next(requests.Count);
        SimulatedHost.Request request = requests[at];
        requests.RemoveAt(at);
        return request;
    }

    private void Request(SimulatedEndpoint endpoint, long since)
    {
        bool mayWait = _host.Now - since < MaxWaitMilliseconds && _waiting.Count < MaxWaitingRequests;
        (AdmissionResult result, SimulatedHost.Request? request) = _host.Ask(endpoint, mayWait);
        if (result == AdmissionResult.Deferred)
        {
            _waiting.Enqueue((endpoint, since));
            return;
        }

        if (request is not null)
            _admitted.Add(request);
        if (endpoint.Kind == EndpointKind.Keeps)
            return;

        Harmless = request is null ? (Harmless.Served, Harmless.Refused + 1) : (Harmless.Served + 1, Harmless.Refused);
        if (request is not null)
            _refusedSince.Remove(endpoint);
        else if (!_refusedSince.TryAdd(endpoint, _host.Now) && !MayBeSpent)
            Assert.True(
                _host.Now - _refusedSince[endpoint] <= MaxRefusalMilliseconds,
                $"{endpoint} is not served again."
            );
    }

    private void Allocate(SimulatedHost.Request request)
    {
        request.Allocate();
        _allocated.Add(request);
        if (_shortage != _host.Pressure.Admission.Shortage)
            (_shortage, _keptBytes) = (_host.Pressure.Admission.Shortage, 0);

        SimulatedEndpoint endpoint = request.Endpoint;
        if (endpoint.Kind == EndpointKind.Frees)
            _keptBytes = Math.Max(0, _keptBytes - endpoint.StoredBytes);
        else if (request.Loan is { Bytes: > 0 })
            _keptBytes += endpoint.StoredBytes;

        // Nobody knows the size of an endpoint's first request.
        long firstBytes = _endpoints.Max(one => one.Kind == EndpointKind.Keeps ? one.StoredBytes : 0);
        Assert.True(
            _keptBytes <= LimitBytes / 16 + firstBytes,
            $"The reserve has admitted {_keptBytes} bytes that stay."
        );
        MayBeSpent |= _keptBytes > (_endpoints.All(one => one.Usage.IsKnown) ? LimitBytes / 80 : LimitBytes / 256);
    }
}

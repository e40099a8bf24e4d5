using MemTrace.Tests.Measuring;

namespace MemTrace.Tests.Pressure;

/// <summary>A server under a limit on watched bytes. A seed orders its checks, requests, readings and collections.</summary>
/// <remarks>
/// The trace, its walk and the pressure are real, and the size of the heap is a model. A reading sees the store as it was when
/// the reading began, while the server goes on. A request may store its body as late as the next check.
/// </remarks>
internal sealed class WatchedLimitSimulation
{
    public const int LimitBytes = 200_000;

    // An array's header, and its slot in the store.
    private const int OverheadBytes = 32;

    private readonly Random _random;
    private readonly ManualTimers _timers = new();
    private readonly MemoryTrace _trace;
    private readonly MemoryPressure _pressure;
    private readonly List<byte[]> _store = [];
    private readonly List<int> _inFlight = [];
    private readonly object?[] _seenByRoots = [null];
    private readonly bool _watchesAll;
    private readonly long _otherLiveBytes;
    private long _garbageBytes;
    private long _admittedInThisCheck;
    private bool _failsReading;

    public WatchedLimitSimulation(int seed)
    {
        _random = new Random(seed);
        _watchesAll = _random.Next(2) == 0;
        _otherLiveBytes = _random.Next(2) * _random.Next(LimitBytes / 2);
        _trace = _timers.NewRoot();
        (_trace.LimitBytes, _trace.LimitsWatchedBytes) = (LimitBytes, true);
        _trace.EnsureTree().WalkOptions = new() { ReadType = ReadType };
        _trace.Child("store").Watch(this, static self => self.BeginReading());
        if (_watchesAll)
            _trace.WatchAll([_seenByRoots]);

        // The limit is that of the source, or a second one beside it.
        _pressure =
            _random.Next(2) == 0
                ? new(new TraceMemoryUsage(_trace), new() { RequestsCollections = false })
                : new(
                    new TraceMemoryUsage(new MemoryTrace("other")),
                    new() { RequestsCollections = false, Trace = _trace }
                );
    }

    /// <summary>Whether requests store their bodies.</summary>
    public bool Keeps { get; set; } = true;

    public long StoredBytes { get; private set; }

    public long PeakStoredBytes { get; private set; }

    /// <summary>The most that was admitted between two checks.</summary>
    public long LargestCheckBytes { get; private set; }

    public void Run(int steps)
    {
        for (int step = 0; step < steps; step++)
        {
            if (_random.Next(100) == 0)
                Read(fails: _random.Next(3) == 0);
            else
                Step();
        }
    }

    public void Read(bool fails)
    {
        _failsReading = fails;
        _trace.Measure();
    }

    public void Check()
    {
        _timers.HeapBytes = _otherLiveBytes + StoredBytes + _garbageBytes;
        _pressure.Check();
        _admittedInThisCheck = 0;
        FinishRequests();
    }

    public void Collect() => _garbageBytes = 0;

    public void DropAll() => Drop(_store.Count);

    public bool TryRequest()
    {
        int bytes = OverheadBytes + 8 * _random.Next(1, 200);
        if (_pressure.MustReject(bytes))
            return false;

        _inFlight.Add(bytes);
        LargestCheckBytes = Math.Max(LargestCheckBytes, _admittedInThisCheck += bytes);
        return true;
    }

    private void Step()
    {
        switch (_random.Next(200))
        {
            case 0:
                Drop(_random.Next(_store.Count / 4 + 1));
                break;
            case < 5:
                Collect();
                break;
            case < 35:
                Check();
                break;
            case < 70:
                FinishRequests();
                break;
            default:
                TryRequest();
                break;
        }
    }

    private void FinishRequests()
    {
        if (Keeps)
        {
            _store.AddRange(_inFlight.Select(bytes => new byte[bytes - OverheadBytes]));
            PeakStoredBytes = Math.Max(PeakStoredBytes, StoredBytes += _inFlight.Sum());
        }
        else
        {
            _garbageBytes += _inFlight.Sum();
        }

        _inFlight.Clear();
    }

    private void Drop(int count)
    {
        long bytes = _store.Take(count).Sum(body => body.Length + OverheadBytes);
        _store.RemoveRange(0, count);
        (StoredBytes, _garbageBytes) = (StoredBytes - bytes, _garbageBytes + bytes);
    }

    private byte[][]? BeginReading()
    {
        byte[][] seen = [.. _store];
        for (int steps = _random.Next(2) * _random.Next(300); steps > 0; steps--)
            Step();
        _seenByRoots[0] = seen;
        return _watchesAll ? null : seen;
    }

    private Type ReadType(object value) => _failsReading ? throw new InsufficientMemoryException() : value.GetType();
}

namespace MemTrace.Tests.Models;

internal enum ReservationAction
{
    TryReserve,
    Reserve,
    ReserveLittle,
    Release,
    Resize,
    Add,
    SubtractAll,
    SetLimit,
    Cancel,
    Remove,
}

/// <summary>A real tree, beside lists of what it must hold. Node 0 is the root.</summary>
/// <param name="hasCredit">Whether the limits keep credit for each processor, as they do under contention.</param>
internal sealed class ReservationModel(bool hasCredit)
{
    public const int Nodes = 7;

    // Each node with the nodes above it.
    private static readonly int[][] s_paths =
    [
        [0],
        [1, 0],
        [2, 0],
        [3, 1, 0],
        [4, 1, 0],
        [5, 3, 1, 0],
        [6, 3, 1, 0],
    ];
    private static readonly int[] s_all = [.. Enumerable.Range(0, Nodes)];

    private readonly MemoryTrace _root = new("0");
    private readonly long?[] _limits = new long?[Nodes];
    private readonly long[] _added = new long[Nodes];
    private readonly List<(int Node, MemoryReservation Reservation)> _held = [];
    private readonly List<Request> _waiting = [];
    private int _lastRequest;

    // Null until the root has a limit, from when its peak is exact.
    private long? _peak;

    public void Run(ReservationAction action, int node, int number)
    {
        long[] before = [.. s_all.Select(Used)];
        Act(action, node, number);
        foreach (int limited in CollectFinishedRequests().SelectMany(Path))
            Assert.False(Used(limited) > _limits[limited] && Used(limited) > before[limited]);

        Assert.DoesNotContain(_waiting, IsTooLarge);
        AssertNobodyWaitsInVain();
        _peak = _peak is { } peak ? Math.Max(peak, Used(0)) : null;

        // Reading a total collects the credit, which must also get a chance to pile up.
        if (number % 4 == 0)
            AssertTotals();
    }

    public void Finish()
    {
        AssertTotals();
        foreach (int node in s_all)
            Run(ReservationAction.SubtractAll, node, 1);
        while (_held is [_, ..])
            Run(ReservationAction.Release, 0, 1);

        Assert.Empty(_waiting);
        Assert.Equal(0, _root.TotalBytes);
        _root.ThrowIfLeaked();
    }

    private static int[] Path(int node) => s_paths[node];

    private static bool IsWithin(int node, int ancestor) => Path(node).Contains(ancestor);

    private MemoryTrace Node(int node) => node == 0 ? _root : Node(Path(node)[1]).Child($"{node}");

    private long Used(int node) =>
        s_all.Where(one => IsWithin(one, node)).Sum(one => _added[one])
        + _held.Where(held => IsWithin(held.Node, node)).Sum(held => held.Reservation.Bytes);

    private bool Fits(int node, long bytes) => bytes == 0 || !Path(node).Any(one => Used(one) + bytes > _limits[one]);

    private bool IsTooLarge(Request request) => Path(request.Node).Any(one => request.Bytes > _limits[one]);

    private void AssertTotals()
    {
        foreach (int node in s_all)
            Assert.Equal((Used(node), Used(node)), (Node(node).TotalBytes, Node(node).GetStatistics().TotalBytes));
        Assert.Equal(_peak ?? _root.PeakBytes, _root.PeakBytes);
    }

    // Each limit that holds up requests lacks room for one of them, beside those that it has passed on to a limit above.
    private void AssertNobodyWaitsInVain()
    {
        var limitOf = _root.FindWaiters().ToDictionary(one => one.LineNumber, one => int.Parse(one.LimitedBy!.Name));
        Assert.Equal(_waiting.Select(request => request.Number), limitOf.Keys.Order());
        foreach (IGrouping<int, Request> line in _waiting.GroupBy(request => limitOf[request.Number]))
        {
            long passed = _waiting
                .Where(other => IsWithin(other.Node, line.Key) && !IsWithin(limitOf[other.Number], line.Key))
                .Sum(other => other.Bytes);
            Assert.All(line, request => Assert.True(IsWithin(request.Node, line.Key)));
            Assert.Contains(line, request => Used(line.Key) + passed + request.Bytes > _limits[line.Key]);
        }
    }

    private void Act(ReservationAction action, int node, int number)
    {
        switch (action)
        {
            case ReservationAction.TryReserve:
                bool fits = Fits(node, number);
                bool isReserved = Node(node).TryReserve(number, out MemoryReservation? reservation);
                Assert.True(_waiting is [] ? isReserved == fits : !isReserved || fits);
                if (reservation is not null)
                    _held.Add((node, reservation));
                break;
            case ReservationAction.Reserve or ReservationAction.ReserveLittle:
                Reserve(node, action == ReservationAction.Reserve ? number : number / 3);
                break;
            case ReservationAction.Release when _held is [_, ..]:
                _held[number % _held.Count].Reservation.Dispose();
                _held.RemoveAt(number % _held.Count);
                break;
            case ReservationAction.Resize when _held is [(int owner, MemoryReservation resized), ..]:
                bool mayResize = number <= resized.Bytes || Fits(owner, number - resized.Bytes);
                bool isResized = resized.TryResize(number);
                Assert.True(_waiting is [] ? isResized == mayResize : !isResized || mayResize);
                break;
            case ReservationAction.Add:
                Node(node).Add(number);
                _added[node] += number;
                break;
            case ReservationAction.SubtractAll:
                Node(node).Subtract(_added[node]);
                _added[node] = 0;
                break;
            case ReservationAction.SetLimit:
                SetLimit(node, number < 10 ? null : 3 * number);
                break;
            case ReservationAction.Cancel when _waiting is [_, ..]:
                _waiting[number % _waiting.Count].Cancellation.Cancel();
                break;
            case ReservationAction.Remove when node != 0:
                Remove(node);
                break;
        }
    }

    private void Reserve(int node, long bytes)
    {
        var cancellation = new CancellationTokenSource();
        var task = Node(node).ReserveAsync(bytes, cancellation.Token, lineNumber: ++_lastRequest).AsTask();
        _waiting.Add(new Request(_lastRequest, node, bytes, task, cancellation));
    }

    private void SetLimit(int node, long? bytes)
    {
        if (node == 0 && bytes is not null && _peak is null)
            _peak = _root.PeakBytes;
        Node(node).LimitBytes = _limits[node] = bytes;
        foreach (Quota quota in hasCredit ? Node(node).Own.Quotas : [])
            quota.Counter.Spread();
    }

    private void Remove(int node)
    {
        (MemoryTrace parent, string name) = (Node(Path(node)[1]), Node(node).Name);
        if (Used(node) != 0 || _waiting.Exists(request => IsWithin(request.Node, node)))
        {
            Assert.Throws<InvalidOperationException>(() => parent.Remove(name));
            return;
        }

        long peak = parent.PeakBytes;
        Assert.True(parent.Remove(name));
        Assert.Equal(peak, parent.PeakBytes);
        foreach (int removed in s_all.Where(one => IsWithin(one, node)))
            _limits[removed] = null;
        _held.RemoveAll(held => IsWithin(held.Node, node));
    }

    // Returns the nodes at which bytes were granted.
    private List<int> CollectFinishedRequests()
    {
        List<int> served = [];
        foreach (Request request in _waiting.FindAll(request => request.Task.IsCompleted))
        {
            Assert.Equal(request.Cancellation.IsCancellationRequested, request.Task.IsCanceled);
            Assert.Equal(IsTooLarge(request), request.Task.Exception is not null);
            _waiting.Remove(request);
            if (!request.Task.IsCompletedSuccessfully)
                continue;

            // Requests of one node have the same limits, so none overtakes another.
            Assert.False(
                request.Bytes != 0
                    && _waiting.Exists(other => other.Node == request.Node && other.Number < request.Number)
            );
            _held.Add((request.Node, request.Task.Result));
            if (request.Bytes != 0)
                served.Add(request.Node);
        }

        return served;
    }

    private sealed record Request(
        int Number,
        int Node,
        long Bytes,
        Task<MemoryReservation> Task,
        CancellationTokenSource Cancellation
    );
}

namespace MemTrace;

/// <summary>Finds out whether measured bytes belong to dead owners, before caches are evicted for them. Not thread-safe.</summary>
/// <remarks>
/// Only a full collection can tell, and a program whose requests are refused causes none. So a check starts an
/// <see cref="OwnerCollection"/> when measured bytes strain a limit. That limit is in doubt while the collection runs, and
/// while bytes that are new since the last one wait for the next.
/// </remarks>
/// <param name="limits">The limits to look at.</param>
/// <param name="options">The marks.</param>
/// <param name="collections">Grants the collections.</param>
internal sealed class DeadOwnerCheck(MeasuredLimits limits, MemoryPressureOptions options, FullCollections collections)
{
    private const int MaxWaitMilliseconds = 2000;
    private const int PollMilliseconds = 50;

    // A function that blocks must not keep the caches from being evicted for ever.
    private const int MaxDoubtMilliseconds = 10_000;

    private readonly HashSet<MemoryTrace> _inDoubt = [];

    // The measured bytes that collections have found alive under each limit.
    private Dictionary<MemoryTrace, long> _liveBytes = [];
    private Request? _running;

    /// <summary>Whether an eviction for this node's limit must wait, as of the last <see cref="Run"/>.</summary>
    public bool IsInDoubt(MemoryTrace node) => _inDoubt.Contains(node);

    /// <inheritdoc cref="MeasuredLimits.Read"/>
    public void Run(long rejectedBytes)
    {
        _inDoubt.Clear();
        if (!collections.AreAllowed || !limits.MayExist)
            return;

        try
        {
            if (_running is null)
                StartIfDue(limits.Read(rejectedBytes).FindAll(limit => limit.IsStrained(options)));
            if (_running is { } request)
                Await(request);
        }
        catch (Exception exception) when (exception is OutOfMemoryException or TaskSchedulerException)
        {
            // The check must still evict, most of all without memory or threads.
            _inDoubt.Clear();
        }
    }

    private void StartIfDue(List<MeasuredLimit> strained)
    {
        if (strained.Count == 0)
            return;

        // New bytes may be dead, however little the earlier collections have helped.
        List<MeasuredLimit> grown = strained.FindAll(HasGrown);
        if (grown.Count > 0)
            collections.NoteRelief(CollectionReason.DeadOwners);

        if (!collections.TryRequest(CollectionReason.DeadOwners, HeapUsage.ReadBytes(), excessBytes: 0))
        {
            _inDoubt.UnionWith(grown.Select(limit => limit.Node));
            return;
        }

        TreeSamplers[] trees = [.. strained.Select(limit => limit.Node.EnsureTree().Samplers!).Distinct()];
        long startedAt = collections.Now;
        _running = new Request(OwnerCollection.Start(trees), strained, startedAt);
    }

    private bool HasGrown(MeasuredLimit limit) =>
        limit.MeasuredBytes - _liveBytes.GetValueOrDefault(limit.Node) > limit.WorthwhileBytes;

    private void Await(Request request)
    {
        while (!request.DeadBytes.IsCompleted && collections.Now - request.StartedAt < MaxWaitMilliseconds)
            Task.WaitAny([request.DeadBytes], PollMilliseconds);

        if (request.DeadBytes.IsCompleted)
            Finish(request);
        else if (collections.Now - request.StartedAt < MaxDoubtMilliseconds)
            _inDoubt.UnionWith(request.Limits.Select(limit => limit.Node));
    }

    private void Finish(Request request)
    {
        _running = null;
        long deadBytes = request.DeadBytes.GetAwaiter().GetResult();
        bool hasHelped = request.Limits.Exists(limit => deadBytes > limit.WorthwhileBytes);
        if (hasHelped)
            collections.NoteRelief(CollectionReason.DeadOwners);

        // While nothing dies, the highest figure stays, so that a queue which fills and drains does not look new each time.
        Dictionary<MemoryTrace, long> liveBytes = [];
        foreach (MeasuredLimit limit in limits.Read(rejectedBytes: 0))
        {
            long earlier = hasHelped ? 0 : _liveBytes.GetValueOrDefault(limit.Node);
            liveBytes[limit.Node] = Math.Max(limit.MeasuredBytes, earlier);
        }

        _liveBytes = liveBytes;
    }

    private sealed record Request(Task<long> DeadBytes, List<MeasuredLimit> Limits, long StartedAt);
}

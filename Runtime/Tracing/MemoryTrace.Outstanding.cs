namespace MemTrace;

/// <content>Who holds memory at this node or below, and who waits for it.</content>
public sealed partial class MemoryTrace
{
    /// <summary>
    /// For tests and shutdown: throws if a copy, a reservation or a rented buffer is outstanding at this node or below.
    /// Cached entries and numbers from <see cref="Add"/> are not leaks.
    /// </summary>
    /// <exception cref="MemoryLeakException">It lists them, with their bytes and where they were taken.</exception>
    public void ThrowIfLeaked()
    {
        if (FindHolders() is { Count: > 0 } holders)
            throw new MemoryLeakException(this, holders);
    }

    /// <summary>
    /// The outstanding copies, reservations and rented buffers at this node or below, by place, stack and node, largest
    /// first. Buffers that were garbage collected without a return are among them.
    /// The copies are those of <see cref="FindLeaks()"/>. Writers keep running during the call.
    /// </summary>
    /// <param name="minimumAge">How long ago each must have been taken.</param>
    /// <exception cref="ArgumentOutOfRangeException">The age is negative.</exception>
    public IReadOnlyList<MemoryHolder> FindHolders(TimeSpan minimumAge = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(minimumAge, TimeSpan.Zero);
        var table = new HolderTable();
        ReadHoldings(minimumAge, table.Add);
        return table.LargestFirst();
    }

    /// <summary>
    /// The requests that wait to reserve at this node or below, by place and node, oldest first. It takes constant time if
    /// no request waits in the tree.
    /// </summary>
    /// <param name="minimumAge">How long each must have waited.</param>
    /// <exception cref="ArgumentOutOfRangeException">The age is negative.</exception>
    public IReadOnlyList<MemoryHolder> FindWaiters(TimeSpan minimumAge = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(minimumAge, TimeSpan.Zero);
        if (EnsureTree().Reservations.Count == 0)
            return [];

        var table = new HolderTable();
        var reader = new HoldingReader(minimumAge, table.Add);
        foreach (NodeHoldings holdings in CollectHoldings([]))
            holdings.ReadWaiting(reader);
        return table.OldestFirst();
    }

    /// <summary>
    /// The limits at this node or below under which requests wait, or are refused or canceled without progress. The
    /// longest stall comes first. It takes constant time if no request has waited or failed in the last minute.
    /// </summary>
    /// <param name="minimumAge">How long each must have lasted.</param>
    /// <exception cref="ArgumentOutOfRangeException">The age is negative.</exception>
    public IReadOnlyList<MemoryStall> FindStalls(TimeSpan minimumAge = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(minimumAge, TimeSpan.Zero);
        TreeState tree = EnsureTree();
        if (tree.Reservations.Count == 0 && tree.Clock() > tree.FailuresExpireAt)
            return [];

        return [.. CollectStalls([]).Where(stall => stall.Age >= minimumAge).OrderByDescending(stall => stall.Age)];
    }

    /// <summary>
    /// The largest caches at this node or below, and then those that were evicted last. It finds every
    /// <see cref="EntryCache"/>, and each <see cref="IEvictable"/> that is registered.
    /// </summary>
    /// <param name="count">How many to take of the largest, and how many of those evicted last.</param>
    /// <exception cref="ArgumentOutOfRangeException">The count is negative.</exception>
    public IReadOnlyList<CacheStatus> FindCaches(int count = 10)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        return CacheListing.Read(this, count);
    }

    /// <summary>Whether the node is this one or below it, or was before it was removed.</summary>
    internal bool Contains(MemoryTrace node) => node == this || (node.Parent is { } parent && Contains(parent));

    /// <summary>The holders whose <see cref="CopyOrigin.Run"/> is this one.</summary>
    internal MemoryHolder[] FindHoldersOfRun(int run)
    {
        var table = new HolderTable();
        ReadHoldings(TimeSpan.Zero, record =>
        {
            if (record.Origin.Run == run)
                table.Add(record);
        });
        return table.LargestFirst();
    }

    private void ReadHoldings(TimeSpan minimumAge, Action<HoldingRecord> visit)
    {
        ReadCopies(minimumAge, visit);
        var reader = new HoldingReader(minimumAge, visit);
        CollectedBuffers collected = EnsureTree().CollectedBuffers;
        lock (collected.Lock)
        {
            foreach (NodeHoldings holdings in CollectHoldings([]))
                holdings.ReadHeld(reader);
            collected.Read(this, minimumAge, visit);
        }
    }

    // All copies of the caches here or below, and the copies of other caches that are reported here or below.
    private void ReadCopies(TimeSpan minimumAge, Action<HoldingRecord> visit)
    {
        HashSet<CopyLedger> ledgers = [.. EnsureTree().DisposedCaches().Where(ledger => Contains(ledger.Node))];
        CollectLedgersWithCopies(ledgers);
        var all = new HoldingReader(minimumAge, visit);
        var reportedHere = new HoldingReader(minimumAge, copy =>
        {
            if (Contains(copy.Node))
                visit(copy);
        });
        foreach (CopyLedger ledger in ledgers.OrderBy(ledger => ledger.Number))
            ledger.ReadCopies(Contains(ledger.Node) ? all : reportedHere);
    }

    private void CollectLedgersWithCopies(HashSet<CopyLedger> ledgers)
    {
        _gate.Enter();
        try
        {
            for (PartCharges? charges = _charges; charges is not null; charges = charges.NextAtNode)
            {
                if (charges.Ledger.HasOutstandingCopies)
                    ledgers.Add(charges.Ledger);
            }

            foreach (MemoryTrace child in _children?.Values ?? Enumerable.Empty<MemoryTrace>())
                child.CollectLedgersWithCopies(ledgers);
        }
        finally
        {
            _gate.Exit();
        }
    }

    private List<MemoryStall> CollectStalls(List<MemoryStall> all)
    {
        if (_remembered?.Quota?.Progress.Read() is { } stall)
            all.Add(stall);
        foreach (MemoryTrace child in GetChildren())
            child.CollectStalls(all);
        return all;
    }

    private List<NodeHoldings> CollectHoldings(List<NodeHoldings> all)
    {
        if (_own.Claims is { } holdings)
            all.Add(holdings);
        foreach (MemoryTrace child in GetChildren())
            child.CollectHoldings(all);
        return all;
    }
}

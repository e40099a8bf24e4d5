namespace MemTrace;

/// <summary>
/// What one cache charges: to its own node, and to each other node that a copy was reported to. Used only inside the
/// cache's gate.
/// </summary>
internal sealed class CacheCharges(PartCharges home)
{
    private PartCharges? _firstElsewhere;

    // Most copies go where the last one went. Remembering it avoids a lookup at a node that all caches may share.
    private PartCharges? _lastUsed;

    // The charges at other nodes that changed during this call, so that a call does not visit every node.
    private PartCharges? _firstChanged;

    /// <summary>The requests that the present call has served.</summary>
    public FinishedRequests Finished;

    public PartCharges Home { get; private set; } = home;

    /// <summary>Whether <see cref="Home"/> counts in its node. It does not once a disposed cache has no reported copy.</summary>
    public bool IsAttached { get; private set; }

    /// <summary>The sum over all nodes, as of the last <see cref="Settle"/>.</summary>
    public long TotalBytes { get; private set; }

    /// <summary>What the <see cref="PartCharges"/> objects cost.</summary>
    public long StorageBytes { get; private set; } = ObjectSizes.PartCharges;

    /// <summary>Attaches to the cache's node, or to <paramref name="fallback"/> if that node has been removed.</summary>
    /// <exception cref="InvalidOperationException">Both nodes have been removed.</exception>
    public void Attach(MemoryTrace fallback)
    {
        if (!Home.Node.TryAttach(Home, isHome: true))
        {
            var moved = new PartCharges(fallback, Home.Ledger);
            if (!fallback.TryAttach(moved, isHome: true))
                throw fallback.Removed();
            Home = moved;
        }

        IsAttached = true;
    }

    /// <summary>The cache's charges at a node, attached if there are none yet.</summary>
    /// <exception cref="InvalidOperationException">The node has been removed.</exception>
    public PartCharges At(MemoryTrace node)
    {
        if (Home.Node == node)
            return Home;
        if (_lastUsed?.Node == node)
            return _lastUsed;
        if (node.FindCharges(Home.Ledger) is { } known)
            return _lastUsed = known;

        var added = new PartCharges(node, Home.Ledger) { NextOfLedger = _firstElsewhere };
        if (!node.TryAttach(added, isHome: false))
            throw node.Removed();

        _firstElsewhere?.PreviousOfLedger = added;
        StorageBytes += ObjectSizes.PartCharges;
        return _lastUsed = _firstElsewhere = added;
    }

    public void Add(PartCharges charges, MemoryPart part, long bytes)
    {
        charges.Add(part, bytes);
        if (charges == Home || charges.IsChanged)
            return;

        (charges.IsChanged, charges.NextChanged) = (true, _firstChanged);
        _firstChanged = charges;
    }

    /// <summary>Publishes the totals. Readers see the totals between calls, not those during one.</summary>
    public void Settle()
    {
        if (_firstChanged is null)
        {
            long change = Home.Settle();
            TotalBytes += change;
            if (change != 0)
                Quota.AddToAll(Home.Quotas, change);
            if (change < 0)
                Quota.WakeAll(ref Finished, Home.Quotas);
            return;
        }

        QuotaChanges quotas = default;
        SettleNode(Home, ref quotas);
        while (_firstChanged is { } changed)
        {
            _firstChanged = changed.NextChanged;
            (changed.IsChanged, changed.NextChanged) = (false, null);
            SettleNode(changed, ref quotas);
        }

        quotas.Apply(ref Finished);
    }

    /// <summary>Whether a copy is reported to a node that is not at or below this one.</summary>
    public bool HasCopiesOutside(MemoryTrace node)
    {
        for (PartCharges? charges = _firstElsewhere; charges is not null; charges = charges.NextOfLedger)
        {
            if (charges.TotalBytes != 0 && !node.Contains(charges.Node))
                return true;
        }

        return false;
    }

    /// <summary>Detaches the charges at another node if they are empty.</summary>
    public void TryDetach(PartCharges charges)
    {
        bool isLinked = charges == _firstElsewhere || charges.PreviousOfLedger is not null;
        if (!isLinked || charges.TotalBytes != 0)
            return;

        if (charges.PreviousOfLedger is null)
            _firstElsewhere = charges.NextOfLedger;
        else
            charges.PreviousOfLedger.NextOfLedger = charges.NextOfLedger;
        charges.NextOfLedger?.PreviousOfLedger = charges.PreviousOfLedger;
        (charges.PreviousOfLedger, charges.NextOfLedger, _lastUsed) = (null, null, null);
        StorageBytes -= ObjectSizes.PartCharges;
        charges.Node.Detach(charges);
    }

    /// <summary>Detaches from all nodes, which keep the peaks. All charges must be settled at zero.</summary>
    public void DetachAll()
    {
        while (_firstElsewhere is { } charges)
            TryDetach(charges);

        Home.Node.Detach(Home);
        Home.ForgetPeak();
        IsAttached = false;
    }

    private void SettleNode(PartCharges charges, ref QuotaChanges quotas)
    {
        long change = charges.Settle();
        TotalBytes += change;
        quotas.Add(charges.Quotas, change, ref Finished);
    }
}

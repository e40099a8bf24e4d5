using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>
/// Sums the changes of one call for each quota. Bytes that move between two nodes cancel out in the quotas above both, so
/// those never count them twice or seem to have room.
/// </summary>
internal ref struct QuotaChanges
{
    private const int MaxSpareCount = 32;

    [ThreadStatic]
    private static Dictionary<Quota, long>? t_spare;

    private Dictionary<Quota, long>? _changes;

    public void Add(Quota[] quotas, long bytes, ref FinishedRequests finished)
    {
        foreach (Quota quota in quotas)
        {
            try
            {
                if (_changes is null)
                    (_changes, t_spare) = (t_spare ?? [], null);
                CollectionsMarshal.GetValueRefOrAddDefault(_changes, quota, out _) += bytes;
            }
            catch (OutOfMemoryException)
            {
                // The cache has already changed. Without the table the total is still right when the call ends.
                quota.Counter.Add(bytes);
                Quota.WakeAll(ref finished, quota);
            }
        }
    }

    public readonly void Apply(ref FinishedRequests finished)
    {
        if (_changes is null)
            return;

        foreach ((Quota quota, long bytes) in _changes)
            quota.Counter.Add(bytes);

        foreach ((Quota quota, long bytes) in _changes)
        {
            if (bytes < 0)
                Quota.WakeAll(ref finished, quota);
        }

        // Clearing takes time in proportion to the capacity, so one large call must not leave its table to later ones.
        if (_changes.Count > MaxSpareCount)
            return;

        _changes.Clear();
        t_spare = _changes;
    }
}

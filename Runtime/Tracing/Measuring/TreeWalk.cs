namespace MemTrace;

/// <summary>Walks all watched fields of a tree, and decides which of them is charged for an object. Not thread-safe.</summary>
internal sealed class TreeWalk
{
    /// <summary>The budget of each field.</summary>
    public const int MaxObjects = 1 << 27;

    private static readonly WatchKind[] s_order = [WatchKind.CountedCache, WatchKind.Cache, WatchKind.Holder];

    private readonly VisitedSet _visited = new();
    private readonly OwnerTable _owners = new();
    private readonly TypeTable _types;
    private readonly FieldWalk _walk;

    public TreeWalk(int maxObjects = MaxObjects)
    {
        _types = new TypeTable(_owners);
        _walk = new FieldWalk(_visited, _owners, _types, maxObjects);
    }

    /// <summary>Returns one sample for each field. Afterwards, the walk refers to none of the objects.</summary>
    /// <param name="fields">Within a kind, the earlier field is charged.</param>
    /// <param name="counted">Objects that lead to what the tree counts in other ways.</param>
    public Sample[] Measure(WatchedField[] fields, List<object> counted)
    {
        var samples = new Sample[fields.Length];
        bool[] isClaimed = new bool[fields.Length];
        try
        {
            _owners.AddRange(fields);
            for (int attempt = 0; attempt == 0 || _visited.IsStale(); attempt++)
            {
                _visited.BeginAttempt(attempt);
                foreach (object value in counted.Where(_visited.Add))
                    _walk.Measure(value, owner: null);
                foreach (WatchKind kind in s_order)
                    MeasureKind(kind, fields, isClaimed, samples);
            }

            return samples;
        }
        finally
        {
            _visited.Clear();
            _owners.Clear();
            _types.Clear();
        }
    }

    // All values of a kind are claimed before the first is walked, so that no walk runs into another field. Those of the
    // later kinds are not: a holder's value can be an element of a cache.
    private void MeasureKind(WatchKind kind, WatchedField[] fields, bool[] isClaimed, Sample[] samples)
    {
        for (int at = 0; at < fields.Length; at++)
            isClaimed[at] = fields[at].Kind == kind && fields[at].Value is { } value && _visited.Add(value);

        for (int at = 0; at < fields.Length; at++)
        {
            if (fields[at].Kind != kind)
                continue;

            Sample sample = isClaimed[at] ? _walk.Measure(fields[at].Value!, fields[at].Owner) : default;
            samples[at] = kind == WatchKind.CountedCache ? sample with { Bytes = 0 } : sample;
        }
    }
}

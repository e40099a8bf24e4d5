using System.Runtime.CompilerServices;
using Start = MemTrace.TurnQueue.Start;

namespace MemTrace;

/// <summary>Finds the holder of each object behind some roots. It runs none of their code. Not thread-safe.</summary>
/// <remarks>
/// <para>
/// Each field of a long-lived object is walked as a watched field is, depth-first and with the same marks. That walk ends at the
/// next long-lived object, or at an object with a <see cref="ObjectRole"/>, which waits for its <see cref="Turn"/>. So the search is
/// breadth-first among holders, and only those take scratch memory.
/// </para>
/// <para>
/// A cache has its objects first, but a pass may find it late. Another pass then starts with all holders. So that a large heap is
/// rarely walked twice, the first pass ends early, and only surveys it. Only the last pass enters entry caches. The one before it
/// gives the bytes that the roots hold beside them.
/// </para>
/// </remarks>
internal sealed class RootWalk : IReferenceVisitor
{
    // Several times the objects of a web host's services, among which the caches are.
    private const int SurveyObjects = 1 << 17;

    private readonly VisitedSet _visited;
    private readonly int _maxObjects;
    private readonly WalkStack _pending = new();
    private readonly TurnQueue _turns = new();
    private readonly ClassCensus _classes = new();
    private readonly RegionTable _regions = new();

    // What a pass has found for the next. A cache comes first also if it has too many shards to name a row.
    private readonly List<Start> _holders = [];
    private readonly List<Start> _cacheShards = [];
    private readonly HashSet<object> _entryCacheParts = new(ReferenceEqualityComparer.Instance);
    private bool _isLastPass;

    // Whether this pass has had a turn after that of the caches, and whether it has found a cache since.
    private bool _isPastCaches;
    private bool _hasLateCache;

    // The region that is being walked, and the class of the object whose references are being visited.
    private Region _region;
    private RootLayout? _parent;

    private int _objects;
    private int _maxObjectsOfPass;
    private long _unreportedCopies;
    private string? _failure;

    private RootWalk(VisitedSet visited, int maxObjects) =>
        (_visited, _maxObjects, _region) = (visited, maxObjects, _regions.Libraries);

    private bool MayGoOn => _objects <= _maxObjectsOfPass && !_visited.IsStale();

    // The first objects of a class are taken for holders, and a cache's walk ends at those.
    private bool HasHeldBackCachedData =>
        _holders.Exists(holder => _classes.Of(holder.Value) is { IsLongLived: false, IsInCache: true });

    /// <param name="roots">The results of <see cref="StaticRoot.Resolve"/>.</param>
    /// <param name="visited">Scratch memory. It is empty afterwards.</param>
    /// <param name="maxObjects">Ends the walk of a list that grows faster than it is read.</param>
    public static HeldMemory Run(IReadOnlyList<object> roots, VisitedSet visited, int maxObjects = TreeWalk.MaxObjects)
    {
        if (!RuntimeFeature.IsDynamicCodeSupported)
            return new HeldMemory(roots.Count, []) { Failure = "Native AOT cannot read the fields of an object." };

        try
        {
            for (int attempt = 0; ; attempt++)
            {
                visited.BeginAttempt(attempt);
                HeldMemory held = new RootWalk(visited, maxObjects).Walk(roots);
                if (!visited.IsStale())
                    return held;
            }
        }
        finally
        {
            visited.Clear();
        }
    }

    void IReferenceVisitor.Visit(object? value)
    {
        if (value is not null && Claim(value) is { } layout)
            Enter(value, layout);
    }

    private HeldMemory Walk(IReadOnlyList<object> roots)
    {
        _maxObjectsOfPass = Math.Min(SurveyObjects, _maxObjects);
        WalkFrom(roots);
        _maxObjectsOfPass = _maxObjects;
        if (_objects > SurveyObjects && MayGoOn)
            WalkAgain(roots);

        long besideEntryCaches = _regions.Bytes;
        _isLastPass = true;
        if ((_hasLateCache || HasHeldBackCachedData || _entryCacheParts.Count > 0) && MayGoOn)
            WalkAgain(roots);

        if (_objects > _maxObjects)
            _failure = FormattableString.Invariant($"The roots have more than {_maxObjects:N0} objects.");
        return new HeldMemory(roots.Count, _regions.ToHolders())
        {
            BytesBesideEntryCaches = besideEntryCaches,
            UnreportedCopies = _unreportedCopies,
            Failure = _failure ?? _classes.Failure,
        };
    }

    private void WalkAgain(IReadOnlyList<object> roots)
    {
        (_objects, _isPastCaches, _hasLateCache) = (0, false, false);
        _visited.Clear();
        _pending.Clear();
        _turns.Clear();
        _regions.ClearBytes();
        _holders.RemoveAll(holder => !_classes.Of(holder.Value).IsLongLived);
        foreach (Start holder in _holders.Where(holder => _visited.Add(holder.Value)))
            _turns.Add(Turn.Holders, holder);
        foreach (Start shard in _cacheShards.Where(shard => _visited.Add(shard.Value)))
            _turns.Add(Turn.Caches, shard);
        foreach (object part in _entryCacheParts)
            _turns.Add(Turn.EntryCaches, new Start(part, _regions.Libraries));
        WalkFrom(roots);
    }

    private void WalkFrom(IReadOnlyList<object> roots)
    {
        foreach (object root in roots)
        {
            if (root is StaticRoot statics)
                AddStatics(statics);
            else
                AddField(root, _regions.Libraries);
        }

        while (MayGoOn && _turns.Take() is { } starts)
        {
            if (_turns.Current == Turn.Holders)
                starts.ForEach(AddFields);
            else
                WalkTurn(starts);
        }
    }

    private void AddStatics(StaticRoot statics)
    {
        _failure ??= statics.Failure;
        Turn turn = statics.IsCache ? Turn.Caches : Turn.Fields;
        foreach ((string name, object? value) in statics.Fields)
            AddField(value, _regions.Add(new Region(name, parent: null, RegionKind.Program) { Turn = turn }));
    }

    private void AddFields(Start holder)
    {
        (RootLayout layout, Region above) = (holder.Layout!, holder.Region);
        above.Bytes += layout.BytesOf(holder.Value);

        HolderClass owner = layout.Holder!;
        bool isPool = layout.Role == ObjectRole.Pool;
        bool isCache = owner.IsCache || (owner.IsInner && above.Turn == Turn.Caches);
        var values = new References();
        layout.Reader!(holder.Value, 0, values);
        foreach ((object? value, (string name, bool isCollection)) in values.Zip(owner.Fields))
        {
            var region = new Region(name, above, isPool ? RegionKind.Pool : RegionKind.Program)
            {
                Owner = _classes.Of(holder.Value),
                IsCollection = isCollection,
                Turn =
                    isPool ? Turn.Rest
                    : isCache ? Turn.Caches
                    : Turn.Fields,
            };
            AddField(value, _regions.Add(region));
        }
    }

    // A long-lived value is claimed at once, so that its fields share this turn.
    private void AddField(object? value, Region region)
    {
        if (value is null)
            return;

        (_region, _parent) = (region, null);
        if (!_classes.Of(value).IsLongLived)
            _turns.Add(region.Turn, new Start(value, region));
        else if (Claim(value) is { } layout)
            _turns.Add(region.Turn, new Start(value, region, layout));
    }

    // All values are claimed before the first is walked, so that no walk runs into another field.
    private void WalkTurn(List<Start> starts)
    {
        _isPastCaches |= _turns.Current > Turn.Caches;
        for (int at = 0; at < starts.Count; at++)
        {
            (_region, _parent) = (starts[at].Region, null);
            starts[at] = starts[at] with { Layout = starts[at].Layout ?? Claim(starts[at].Value) };
        }

        foreach ((object value, Region region, RootLayout? layout) in starts)
        {
            (_region, _parent) = (region, null);
            if (layout is not null)
                Enter(value, layout);
            while (!_pending.IsEmpty && MayGoOn)
            {
                WalkStack.Pending next = _pending.Pop();
                _parent = (RootLayout)next.Layout;
                _pending.Read(next, this);
            }
        }
    }

    private void Enter(object value, RootLayout layout)
    {
        _region.Bytes += layout.BytesOf(value);
        if (layout.BufferBytesOf(value) is > 0 and long bytes && !(_parent is { HasBuckets: true } && value is int[]))
            _region.BufferBytes += bytes;
        _pending.Push(value, layout);
    }

    // Marks a new object. Returns its layout if it belongs to the present region.
    private RootLayout? Claim(object value)
    {
        ClassCensus.Entry type = _classes.Of(value);
        if (type.Layout is not { } layout || (layout.Role != ObjectRole.Plain && TrySkip(value, layout.Role)))
            return null;

        type.IsInCache |= _turns.Current == Turn.Caches || _region.Turn == Turn.Caches;
        if (!_visited.Add(value))
            return null;

        _objects++;
        bool isQueued =
            (layout.Holder is not null && !_isLastPass && TryQueueByClass(value, type))
            || (layout.Role != ObjectRole.Plain && TryQueueByRole(value, layout));
        return isQueued ? null : layout;
    }

    // Returns whether the object stays unmarked, because this reference is not the one that holds it.
    private bool TrySkip(object value, ObjectRole role)
    {
        if (role == ObjectRole.Storage && _region.Kind == RegionKind.Services && _turns.Current != Turn.Rest)
        {
            _turns.Add(Turn.Rest, new Start(value, _region));
            return true;
        }

        bool isOtherTimer = role == ObjectRole.Timer && _parent?.Role == ObjectRole.Timer;
        bool isEvictionCallback = role == ObjectRole.Delegate && _region.Kind == RegionKind.EntryCache;
        return isOtherTimer || isEvictionCallback;
    }

    // A pass starts with the holders and shards of earlier ones marked, so none is counted twice.
    private bool TryQueueByClass(object value, ClassCensus.Entry type)
    {
        bool isHolder = type.IsLongLived && type.Count(_region.IsCollection ? _region.Owner : null);
        bool isShard = type.Layout is { Role: ObjectRole.Plain, Holder: { IsCache: true, HasCollection: true } };
        if (!isHolder && !isShard)
            return false;

        var start = new Start(value, _region, type.Layout);
        if (isHolder)
            _holders.Add(start);
        if (isShard)
            _cacheShards.Add(start);

        _hasLateCache |= _isPastCaches && type.Layout!.Holder!.IsCache;
        _turns.Add(isHolder ? Turn.Holders : Turn.Caches, start);
        return true;
    }

    private bool TryQueueByRole(object value, RootLayout layout)
    {
        switch (layout.Role)
        {
            // The task of a method that has returned has only its result.
            case ObjectRole.Await or ObjectRole.Waiters when value is Task { IsCompleted: true }:
                return false;
            case ObjectRole.Await:
                return Queue(Turn.Awaits, _regions.Named(layout.AwaitName!));
            case ObjectRole.Waiters:
                return Queue(Turn.Rest, _region);
            case ObjectRole.Pool:
                return Queue(Turn.Rest, _regions.PartOf(_region, RegionKind.Pool));
            case ObjectRole.Service when _region.Kind == RegionKind.Program:
                return Queue(Turn.Services, _regions.PartOf(_region, RegionKind.Services));
            case ObjectRole.EntryCache or ObjectRole.Copy or ObjectRole.PayloadTable when !_isLastPass:
                _entryCacheParts.UnionWith(value is CachedEntries copy ? [copy.Ledger, copy] : [value]);
                return true;
            case ObjectRole.EntryCache:
                _unreportedCopies += ((CopyLedger)value).UnreportedCopies;
                return Queue(Turn.EntryCaches, _regions.Named(HolderNames.EntryCaches, RegionKind.EntryCache));
            case ObjectRole.Copy:
                return Queue(Turn.Copies, _regions.Named(HolderNames.Copies, RegionKind.EntryCache));
            case ObjectRole.PayloadTable:
                return Queue(Turn.PayloadTables, _regions.Named(HolderNames.EntryCaches, RegionKind.EntryCache));
            default:
                return false;
        }

        bool Queue(Turn turn, Region region)
        {
            _turns.Add(turn, new Start(value, region, layout));
            return true;
        }
    }

    private sealed class References : List<object?>, IReferenceVisitor
    {
        public void Visit(object? value) => Add(value);
    }
}

using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Sums the objects that an entry reaches through fields. It runs none of their code. Reusable, but not thread-safe.</summary>
/// <remarks>Other threads may change the objects meanwhile: each reference is read once, and the length of an array is fixed.</remarks>
internal sealed class ObjectWalk : IReferenceVisitor
{
    // The memory of an idle walk is not counted.
    private const int MaxReusedCapacity = 8192;

    private readonly TypeShapeCache _shapes;
    private readonly Singletons _singletons;
    private readonly ArraySampler _arrays;
    private readonly SharedObjectFinder _sharing;
    private readonly WalkProgress _progress = new();
    private readonly IdentitySet _visited = new();
    private readonly List<(object Value, TypeShape Shape)> _work = [];

    private object? _key;
    private object? _unfinished;
    private Type? _unclearService;
    private bool _hasSearchedSingletons;

    public ObjectWalk(
        TypeShapeCache shapes,
        Singletons singletons,
        SharedObjectTable sharedObjects,
        Sightings sightings
    )
    {
        (_shapes, _singletons) = (shapes, singletons);
        _arrays = new(this, _progress);
        _sharing = new(this, _progress, sharedObjects, sightings);
    }

    public bool IsWorthReusing => _visited.Capacity <= MaxReusedCapacity;

    /// <summary>The place of the next object that becomes pending.</summary>
    public int PendingCount => _work.Count;

    public EntryMeasurement Measure(TracedEntry entry, object key, object? value, SizeSource source, WalkBudget budget)
    {
        _sharing.Begin(entry, key.GetHashCode());
        Run(key, value, source, budget);
        if (_sharing.NeedsSecondRun)
        {
            Forget();
            _sharing.BeginSecondRun();
            Run(key, value, source, budget);
        }

        var result = new EntryMeasurement(
            _sharing.TakeCost(firstShared: 0),
            _unfinished,
            _sharing.Overcharged,
            _sharing.RootShape?.Sampler,
            _progress.Steps,
            _progress.Confidence,
            _unclearService
        );
        Forget();
        _sharing.End();
        return result;
    }

    /// <summary>Takes a reference that a <see cref="ReferenceReader"/> has found.</summary>
    public void Visit(object? value, int field)
    {
        if (value is null || value == _key || !_visited.Add(value))
            return;

        _progress.Steps++;
        TypeShape shape = _shapes.Of(value);
        if (shape.Role != ServiceRole.Data && IsService(value, shape))
            return;

        _sharing.Charge(value, shape);
    }

    /// <summary>Adds the bytes of an object, and makes its references pending.</summary>
    public void Count(object value, TypeShape shape)
    {
        _progress.Bytes += shape.BytesOf(value);
        if (shape.IsLeaf)
            return;

        _sharing.NoteCounted(value, shape);
        if (shape.IsUnfinished(value))
        {
            _unfinished ??= value;

            // A running task leads to everything that awaits it.
            if (value is Task)
                return;
        }

        _work.Add((value, shape));
    }

    /// <summary>Reads the pending objects from this place on, and all that they add.</summary>
    public void Drain(int first)
    {
        for (int next = first; next < _work.Count; next++)
        {
            (object value, TypeShape shape) = _work[next];
            if (_progress.IsOutOfSteps)
                _progress.NoteCutOff();
            else if (shape.Reader is null)
                _progress.Source = SizeSource.Incomplete;
            else if (shape.IsArray)
                _arrays.Read((Array)value, shape.Reader);
            else
                shape.Reader(value, 0, this);
        }

        CollectionsMarshal.SetCount(_work, first);
    }

    private bool IsService(object value, TypeShape shape)
    {
        if (shape.Role == ServiceRole.Infrastructure || IsSingleton(value, shape))
            return true;

        bool isPresumed = shape.Role == ServiceRole.Opaque || _singletons.IsPresumed(shape.Type);
        if (isPresumed || shape.Role == ServiceRole.Scope)
            _unclearService ??= shape.Type;
        return isPresumed;
    }

    private bool IsSingleton(object value, TypeShape shape)
    {
        if (_singletons.Contains(value))
            return true;
        if (_hasSearchedSingletons || !shape.TryClaimSearch())
            return false;

        _hasSearchedSingletons = true;
        _singletons.Refresh();
        return _singletons.Contains(value);
    }

    private void Run(object key, object? value, SizeSource source, WalkBudget budget)
    {
        _key = key;
        _progress.Restart(source, budget);
        Count(key, _shapes.Of(key));
        Drain(0);
        if (value is not null && value != key)
            MeasureRoot(value);
    }

    private void MeasureRoot(object value)
    {
        (long keyBytes, int heldByKey) = (_progress.Bytes, _sharing.HeldCount);
        VisitRoot(value);
        Drain(0);

        // A child that refers to its parent is paid for with the parent.
        if (_sharing.TryHoldOnlyParent(value, heldByKey))
            _progress.Bytes = keyBytes;
    }

    // A value that is being set may have changed since it was last seen, so it is read even if it is known to be shared.
    private void VisitRoot(object value)
    {
        TypeShape shape = _shapes.Of(value);
        if (_sharing.IsSharedSinceSet(value, shape) || shape.IsLeaf)
        {
            Visit(value, field: 0);
            return;
        }

        _visited.Add(value);
        _sharing.NoteRoot(value, shape);
        Count(value, shape);
    }

    private void Forget()
    {
        _visited.Clear();
        (_key, _unfinished, _unclearService, _hasSearchedSingletons) = (null, null, null, false);
    }
}

using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Sums the objects that an entry reaches through fields. It runs none of their code. Reusable, but not thread-safe.</summary>
/// <remarks>
/// Other threads may change the objects meanwhile: each reference is read once, and the length of an array is fixed.
/// It has the readers and marks of a <see cref="HeapWalker"/>, but not its attempts: a void one would leave wrong records of shared objects.
/// </remarks>
internal sealed class ObjectWalk : IReferenceVisitor
{
    private const int MaxObjectsOfSmallTables = 8192;

    // Only the first objects of an array get a sighting. So many elements from all over it are read first.
    private const int SpreadElements = 256;

    // It bounds the recursion.
    private const int MaxArrayDepth = 16;

    private readonly TypeShapeCache _shapes;
    private readonly Singletons _singletons;
    private readonly SharedObjectFinder _sharing;
    private readonly WalkProgress _progress = new(ManagedHeap.Instance);
    private readonly IdentityMarks _visited = new();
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
        _sharing = new(this, _progress, sharedObjects, sightings);
    }

    public bool HasLargeTables { get; private set; }

    /// <summary>The place of the next object that becomes pending.</summary>
    public int PendingCount => _work.Count;

    public EntryMeasurement Measure(TracedEntry entry, object key, object? value, SizeSource source)
    {
        try
        {
            _sharing.Begin(entry, key.GetHashCode());
            Run(key, value, source);
            if (_sharing.NeedsSecondRun)
            {
                Forget();
                _sharing.BeginSecondRun();
                Run(key, value, source);
            }

            return new EntryMeasurement(
                _sharing.TakeCost(firstShared: 0),
                _unfinished,
                _sharing.Overcharged,
                _sharing.RootShape?.Sampler,
                _progress.Steps,
                _unclearService
            );
        }
        finally
        {
            // Only this frees the handles of the marks.
            Forget();
            _sharing.End();
        }
    }

    /// <summary>Takes a reference that a <see cref="ReferenceReader"/> has found.</summary>
    public void Visit(object? value, int field)
    {
        if (value is null || value == _key || !_visited.Add(value))
            return;

        _progress.CountObject();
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
        for (int next = first; next < _work.Count && _progress.TryGoOn(); next++)
        {
            (object value, TypeShape shape) = _work[next];
            if (shape.Reader is null)
                _progress.Source = SizeSource.Incomplete;
            else if (shape.IsArray)
                ReadArray((Array)value, shape.Reader);
            else
                shape.Reader(value, 0, this);
        }

        CollectionsMarshal.SetCount(_work, first);
    }

    private void ReadArray(Array array, ReferenceReader reader)
    {
        _progress.ArrayDepth++;
        if (array.LongLength / SpreadElements is > 1 and long stride)
            ReadElements(array, reader, stride);
        ReadElements(array, reader, stride: 1);
        _progress.ArrayDepth--;
    }

    // Each element is read to its end, which keeps the list of pending objects short.
    private void ReadElements(Array array, ReferenceReader reader, long stride)
    {
        int firstWork = _work.Count;
        for (long index = 0; index < array.LongLength && _progress.TryGoOn(); index += stride)
        {
            _progress.Steps++;
            reader(array, (nint)index, this);
            if (_progress.ArrayDepth <= MaxArrayDepth)
                Drain(firstWork);
        }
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

    private void Run(object key, object? value, SizeSource source)
    {
        _key = key;
        _progress.Restart(source);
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
        HasLargeTables |= _visited.Count > MaxObjectsOfSmallTables;
        _visited.Clear();
        (_key, _unfinished, _unclearService, _hasSearchedSingletons) = (null, null, null, false);
    }
}

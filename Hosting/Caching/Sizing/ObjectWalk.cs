using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Sums the objects that an entry reaches through fields. It runs none of their code. Reusable, but not thread-safe.</summary>
/// <remarks>
/// An object counts as the entry's own until an entry with another key reaches it. It then becomes a
/// <see cref="SharedObject"/> with all that is behind it, and later walks stop there. Other threads may change the objects
/// meanwhile: each reference is read once, and the length of an array is fixed.
/// </remarks>
internal sealed class ObjectWalk(TypeShapes shapes, SharedObjects sharedObjects, Sightings sightings)
{
    /// <summary>A buffer of this size is worth a record from the start, so that it never counts twice.</summary>
    private const int MinBytesOfTrackedBuffer = 16 * 1024;

    // A step is an object or an array element. After the exact steps, arrays are sampled.
    private const int ExactSteps = 100_000;
    private const int MaxSteps = 500_000;
    private const int MinSamples = 128;

    // Both bound the recursion.
    private const int MaxArrayDepth = 16;
    private const int MaxSharedDepth = 3;

    // One large value must not push all others out of the sightings, nor one array the fields beside it.
    private const int MaxSightings = 1024;
    private const int MaxSightingsInArrays = 512;

    // Clearing takes time in proportion to the capacity.
    private const int MaxReusedCapacity = 8192;

    // A prime above every array length, so its multiples reach each index once, in a scattered order.
    private const long SampleStride = 2_654_435_761;

    private readonly HashSet<object> _visited = new(ReferenceEqualityComparer.Instance);
    private readonly List<(object Value, TypeShape Shape)> _work = [];
    private readonly List<SharedObject> _shared = [];

    // The identity hashes of the objects of the root's type inside the shared objects that are being measured.
    private readonly List<int> _members = [];
    private State _state;

    public bool IsWorthReusing => _visited.Capacity <= MaxReusedCapacity;

    public Measurement Measure(TracedEntry entry, object key, object? value, SizeSource source)
    {
        _state = new State
        {
            Entry = entry,
            Key = key,
            KeyHash = key.GetHashCode(),
            Source = source,
        };
        Count(key, shapes.Of(key));
        Drain(0);
        if (value is not null && value != key)
            MeasureRoot(value);

        var result = new Measurement(TakeCost(0), _state.Unfinished, _state.Overcharged);
        _visited.Clear();
        _state = default;
        return result;
    }

    /// <summary>Takes a reference that a <see cref="ReferenceReader"/> has found.</summary>
    public void Visit(object? value)
    {
        if (value is null || value == _state.Key || !_visited.Add(value))
            return;

        _state.Steps++;
        TypeShape shape = shapes.Of(value);
        if (shape.IsService)
            return;

        if ((sharedObjects.Find(value, shape) ?? TryShare(value, shape)) is { } shared)
        {
            sharedObjects.NoteUse(value, shape, shared, _state.KeyHash);
            if (!shared.IsApplicationState)
                _shared.Add(shared);
        }
        else
        {
            NoteSighting(value);
            Count(value, shape);
        }
    }

    private void MeasureRoot(object value)
    {
        (long keyBytes, int sharedByKey) = (_state.Bytes, _shared.Count);
        VisitRoot(value);
        Drain(0);

        // A child that refers to its parent is paid for with the parent.
        if (FindParent(value) is { } parent)
        {
            _state.Bytes = keyBytes;
            CollectionsMarshal.SetCount(_shared, sharedByKey);
            _shared.Add(parent);
        }
    }

    private SharedObject? FindParent(object value)
    {
        foreach (SharedObject shared in _shared)
        {
            if (shared.Contains(value))
                return shared;
        }

        return null;
    }

    // A value that is being set may have changed since it was last seen, so it is read even if it is known to be shared.
    private void VisitRoot(object value)
    {
        TypeShape shape = shapes.Of(value);
        if (
            shape.IsLeaf
            || (_state.Entry.IsCharged && sharedObjects.Find(value, shape) is { IsApplicationState: false })
        )
        {
            Visit(value);
            return;
        }

        _state.RootShape = shape;
        _state.IsRootInSharedObject = sightings.Find(value) is { Depth: > 0 };
        _visited.Add(value);
        NoteSighting(value);
        Count(value, shape);
    }

    private void Count(object value, TypeShape shape)
    {
        _state.Bytes += shape.BytesOf(value);
        if (shape.IsLeaf)
            return;

        if (_state.SharedDepth > 0 && shape == _state.RootShape)
            _members.Add(RuntimeHelpers.GetHashCode(value));
        if (shape.IsUnfinished(value))
        {
            _state.Unfinished ??= value;

            // A running task leads to everything that awaits it.
            if (value is Task)
                return;
        }

        _work.Add((value, shape));
    }

    private void NoteSighting(object value)
    {
        if (_state.Sightings >= (_state.ArrayDepth == 0 ? MaxSightings : MaxSightingsInArrays))
            return;

        _state.Sightings++;
        sightings.Add(value, _state.Entry, _state.KeyHash, _state.SharedDepth);
    }

    private SharedObject? TryShare(object value, TypeShape shape)
    {
        if (shape.IsLeaf && shape.BytesOf(value) >= MinBytesOfTrackedBuffer)
        {
            _state.TrackedBufferBytes += shape.BytesOf(value);
            return Share(value, shape);
        }

        if (sightings.Find(value) is not { Entry: { } other } sighting || sighting.KeyHash == _state.KeyHash)
            return null;

        // The other entry has also seen all that is inside a shared object. That alone is no reason to split the object.
        bool isSharedSeparately = sighting.Depth >= _state.SharedDepth && _state.SharedDepth < MaxSharedDepth;
        bool wasSeenWithRoot = _state.IsRootInSharedObject && sighting.Depth > 0;
        if (!isSharedSeparately || wasSeenWithRoot || shape.IsUnfinished(value))
            return null;

        SharedObject shared = Share(value, shape);
        if (sighting.Depth == 0)
            CollectionsMarshal.GetValueRefOrAddDefault(_state.Overcharged ??= [], other, out _) += shared.Cost.Bytes;
        return shared;
    }

    private SharedObject Share(object value, TypeShape shape)
    {
        (long outerBytes, int firstWork, int firstShared, int firstMember) = (
            _state.Bytes,
            _work.Count,
            _shared.Count,
            _members.Count
        );
        _state.Bytes = SharedObject.OverheadBytes;
        _state.SharedDepth++;
        Count(value, shape);
        Drain(firstWork);
        int[] members = TakeFrom(_members, firstMember);
        Array.Sort(members);
        _state.Bytes += members.Length * sizeof(int);
        var shared = new SharedObject(TakeCost(firstShared), members);
        _state.SharedDepth--;
        _state.Bytes = outerBytes;
        return sharedObjects.Add(value, shared);
    }

    private EntryCost TakeCost(int firstShared)
    {
        if (_shared.Count == firstShared)
            return new EntryCost(_state.Bytes, null, _state.Source);

        SharedObject[] shared = TakeFrom(_shared, firstShared);
        return new EntryCost(_state.Bytes + HeapLayout.OfArray(shared.Length, nint.Size), shared, _state.Source);
    }

    private static T[] TakeFrom<T>(List<T> items, int first)
    {
        T[] taken = CollectionsMarshal.AsSpan(items)[first..].ToArray();
        CollectionsMarshal.SetCount(items, first);
        return taken;
    }

    // Reads the objects in the work list from this place on, and all that they add to it.
    private void Drain(int first)
    {
        for (int next = first; next < _work.Count; next++)
        {
            (object value, TypeShape shape) = _work[next];
            if (shape.Reader is null || _state.Steps >= MaxSteps)
                _state.Source = SizeSource.Incomplete;
            else if (shape.IsArray)
                ReadElements((Array)value, shape.Reader);
            else
                shape.Reader(value, 0, this);
        }

        CollectionsMarshal.SetCount(_work, first);
    }

    // Reads batches of doubling size. The elements that are left are taken to cost as much as those of the last batch.
    // The earlier batches would give too much, because they pay for all that the elements have in common.
    private void ReadElements(Array array, ReferenceReader reader)
    {
        (long length, long read, double bytesPerElement) = (array.LongLength, 0, 0);
        _state.ArrayDepth++;
        while (read < length && _state.Steps < (read < MinSamples ? MaxSteps : ExactSteps))
        {
            (long start, long bytesBefore) = (read, _state.NewBytes);
            for (long end = Math.Min(length, 2 * read + 1); read < end && _state.Steps++ < MaxSteps; read++)
            {
                int firstWork = _work.Count;
                reader(
                    array,
                    (nint)(length <= MinSamples ? read : (long)((ulong)read * SampleStride % (ulong)length)),
                    this
                );
                if (_state.ArrayDepth <= MaxArrayDepth)
                    Drain(firstWork);
            }

            bytesPerElement = start == 0 ? 0 : (double)(_state.NewBytes - bytesBefore) / (read - start);
        }

        _state.ArrayDepth--;
        _state.Bytes += (long)Math.Min(bytesPerElement * (length - read), EntrySizer.MaxBytes - _state.Bytes);
        if (read < length && _state.Steps >= MaxSteps)
            _state.Source = SizeSource.Incomplete;
    }

    private struct State
    {
        public TracedEntry Entry;
        public object Key;
        public int KeyHash;
        public SizeSource Source;
        public TypeShape? RootShape;
        public bool IsRootInSharedObject;

        // Of the entry, or of the shared object that is being measured.
        public long Bytes;
        public long TrackedBufferBytes;
        public int Steps;
        public int Sightings;
        public int ArrayDepth;
        public int SharedDepth;
        public object? Unfinished;
        public Dictionary<TracedEntry, long>? Overcharged;

        /// <summary>The bytes that no other entry is known to have.</summary>
        public readonly long NewBytes => Bytes + TrackedBufferBytes;
    }
}

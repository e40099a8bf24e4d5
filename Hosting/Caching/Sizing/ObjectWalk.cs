using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Sums the objects that an entry reaches through fields. It runs none of their code. Reusable, but not thread-safe.</summary>
/// <remarks>
/// An object counts as the entry's own until an entry with another key reaches it. It then becomes a
/// <see cref="SharedObject"/> with all that is behind it, and later walks stop there. Other threads may change the objects
/// meanwhile: each reference is read once, and the length of an array is fixed.
/// </remarks>
internal sealed class ObjectWalk(
    TypeShapes shapes,
    Singletons singletons,
    SharedObjects sharedObjects,
    Sightings sightings
) : IReferenceVisitor
{
    private const int MinSamples = 64;

    // It bounds the recursion.
    private const int MaxArrayDepth = 16;

    // The memory of an idle walk is not counted.
    private const int MaxReusedCapacity = 8192;

    /// <summary>A buffer of this size is worth a record from the start, so that it never counts twice.</summary>
    private const int MinBytesOfTrackedBuffer = 16 * 1024;

    // One large value must not push all others out of the sightings, nor one array the fields beside it.
    private const int MaxSightings = 1024;
    private const int MaxSightingsInArrays = 512;

    // A smaller subtree may count twice, which costs less than a record for each node.
    private const int MinBytesOfSubtree = 256;

    private const int MinBytesToReadAgain = 16 * 1024;

    // Both bound the recursion.
    private const int MaxSharedDepth = 3;
    private const int MaxNodeDepth = 24;

    private readonly IdentitySet _visited = new();
    private readonly List<(object Value, TypeShape Shape)> _work = [];
    private readonly List<SharedObject> _shared = [];

    // The identity hashes of the objects of the root's type inside the shared objects that are being measured.
    private readonly List<int> _members = [];
    private State _state;

    public bool IsWorthReusing => _visited.Capacity <= MaxReusedCapacity;

    public Measurement Measure(TracedEntry entry, object key, object? value, SizeSource source, WalkBudget budget)
    {
        var start = new State
        {
            Entry = entry,
            Key = key,
            KeyHash = key.GetHashCode(),
            Source = source,
            Budget = budget,
        };
        Run(start, value);

        // The items that came before the overlap was found are shared too.
        if (_state is { Overlap.IsFound: true, Steps: > MaxSightingsInArrays })
        {
            _visited.Clear();
            _shared.Clear();
            Run(start with { Overlap = _state.Overlap, Overcharged = _state.Overcharged }, value);
        }

        var result = new Measurement(
            TakeCost(0),
            _state.Unfinished,
            _state.Overcharged,
            _state.RootShape?.Sampler,
            _state.Steps,
            _state.Confidence,
            _state.UnclearService
        );
        _visited.Clear();
        _state = default;
        return result;
    }

    /// <summary>Takes a reference that a <see cref="ReferenceReader"/> has found.</summary>
    public void Visit(object? value, int field)
    {
        if (value is null || value == _state.Key || !_visited.Add(value))
            return;

        _state.Steps++;
        TypeShape shape = shapes.Of(value);
        if (shape.Role != ServiceRole.Data && IsService(value, shape))
            return;

        if (FindShared(value, shape) is { } shared)
            Hold(value, shape, shared);
        else if (!TryShare(value, shape))
            CountUnshared(value, shape);
    }

    private bool IsService(object value, TypeShape shape)
    {
        if (shape.Role == ServiceRole.Infrastructure || IsSingleton(value, shape))
            return true;

        bool isPresumed = shape.Role == ServiceRole.Opaque || singletons.IsPresumed(shape.Type);
        if (isPresumed || shape.Role == ServiceRole.Scope)
            _state.UnclearService ??= shape.Type;
        return isPresumed;
    }

    private bool IsSingleton(object value, TypeShape shape)
    {
        if (singletons.Contains(value))
            return true;
        if (_state.HasSearchedSingletons || !shape.TryClaimSearch())
            return false;

        _state.HasSearchedSingletons = true;
        singletons.Refresh();
        return singletons.Contains(value);
    }

    private void CountUnshared(object value, TypeShape shape)
    {
        if (shape.IsPersistentNode && _state is { SharedDepth: > 0, NodeDepth: < MaxNodeDepth })
        {
            CountSubtree(value, shape);
        }
        else
        {
            NoteSighting(value);
            Count(value, shape);
        }
    }

    private void Run(in State start, object? value)
    {
        _state = start;
        Count(start.Key, shapes.Of(start.Key));
        Drain(0);
        if (value is not null && value != start.Key)
            MeasureRoot(value);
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
        bool isSharedSinceSet = _state.Entry.IsCharged && FindShared(value, shape) is { IsApplicationState: false };
        if (shape.IsLeaf || isSharedSinceSet)
        {
            Visit(value, field: 0);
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
            if (_state.IsOutOfSteps)
                NoteCutOff();
            else if (shape.Reader is null)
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
        int top = SampleOrder.TopHeight(length);
        _state.ArrayDepth++;
        for (int height = top; read < length && MayReadBatch(read); height--)
        {
            (long start, long bytesBefore) = (read, _state.ReachedBytes);
            for (long node = 0; node << height < length && !_state.IsOutOfSteps; node++)
            {
                long index = SampleOrder.IndexOf(node, height, top);
                if (index >= length)
                    break;

                ReadElement(array, index, reader);
                read++;
            }

            if (start > 0 && read > start)
                bytesPerElement = (double)(_state.ReachedBytes - bytesBefore) / (read - start);
        }

        _state.ArrayDepth--;
        if (read == length)
            return;

        _state.Bytes += (long)Math.Min(bytesPerElement * (length - read), EntrySizer.MaxBytes - _state.Bytes);
        _state.IsSampled = true;
        if (_state.IsOutOfSteps)
            NoteCutOff();
    }

    private bool MayReadBatch(long read) =>
        _state.Steps < (read < MinSamples ? _state.Budget.MaxSteps : _state.Budget.ExactSteps);

    private void ReadElement(Array array, long index, ReferenceReader reader)
    {
        int firstWork = _work.Count;
        _state.Steps++;
        reader(array, (nint)index, this);
        if (_state.ArrayDepth <= MaxArrayDepth)
            Drain(firstWork);
    }

    private void NoteCutOff() => (_state.Source, _state.IsCutOff) = (SizeSource.Incomplete, true);

    private void NoteSighting(object value)
    {
        if (_state.Sightings >= (_state.ArrayDepth == 0 ? MaxSightings : MaxSightingsInArrays))
            return;

        _state.Sightings++;
        sightings.Add(value, _state.Entry, _state.KeyHash, _state.SharedDepth);
    }

    // A record that no second key has confirmed may be any part of this value. To stop there would count that part twice,
    // if the value also reaches into it by another way, as a ring does.
    private SharedObject? FindShared(object value, TypeShape shape)
    {
        SharedObject? shared = sharedObjects.Find(value, shape);
        return shared is { Cost.Bytes: >= MinBytesToReadAgain } && shared.IsOnlyOfKey(_state.KeyHash) ? null : shared;
    }

    private void Hold(object value, TypeShape shape, SharedObject shared)
    {
        sharedObjects.NoteUse(value, shape, shared, _state.KeyHash);
        if (shared.IsApplicationState)
            return;

        _shared.Add(shared);
        _state.HeldBytes += shared.Cost.Bytes - SharedObject.OverheadBytes;
    }

    // Returns whether it has counted the object.
    private bool TryShare(object value, TypeShape shape)
    {
        if (shape.IsLeaf && shape.BytesOf(value) >= MinBytesOfTrackedBuffer)
        {
            Share(value, shape);
            return true;
        }

        if (FindOtherEntry(value, shape) is not { Entry: { } other, Depth: int depth } sighting)
            return false;

        // The other entry has also seen all that is inside a shared object. That alone is no reason to split the object.
        bool isSharedSeparately = depth >= _state.SharedDepth && _state.SharedDepth < MaxSharedDepth;
        bool wasSeenWithRoot = _state.IsRootInSharedObject && depth > 0;
        if (!isSharedSeparately || wasSeenWithRoot || shape.IsUnfinished(value))
            return false;

        if (Share(value, shape) is not { } shared)
        {
            // The long walk needs this sighting, which the objects behind it may have displaced.
            sightings.Add(value, other, sighting.KeyHash, depth);
        }
        else if (depth == 0)
        {
            long bytes = shape.IsPersistentNode ? shared.ReachableBytes : shared.Cost.Bytes;
            CollectionsMarshal.GetValueRefOrAddDefault(_state.Overcharged ??= [], other, out _) += bytes;
            _state.Overlap.Note(other, shape, bytes - SharedObject.OverheadBytes);
        }

        return true;
    }

    private Sightings.Sighting FindOtherEntry(object value, TypeShape shape) =>
        sightings.Find(value) is { } sighting && sighting.KeyHash != _state.KeyHash
            ? sighting
            : new() { Entry = _state.Overlap.PresumedHolderOf(shape) };

    private SharedObject? Share(object value, TypeShape shape)
    {
        _state.SharedDepth++;
        Mark start = CountAtOnce(value, shape);
        _state.SharedDepth--;
        if (!_state.MayMakeRecords)
            return null;

        SharedObject shared = sharedObjects.Add(value, shape, SplitOff(start));
        Hold(value, shape, shared);
        return shared;
    }

    // A later version of the collection may keep only this subtree. Without a record, it would pay for it again.
    private void CountSubtree(object node, TypeShape shape)
    {
        _state.NodeDepth++;
        Mark start = CountAtOnce(node, shape);
        _state.NodeDepth--;
        if (_state.MayMakeRecords && _state.Bytes - start.Bytes >= MinBytesOfSubtree)
            _shared.Add(sharedObjects.Add(node, shape, SplitOff(start)));
    }

    private Mark CountAtOnce(object value, TypeShape shape)
    {
        var start = new Mark(_state.Bytes, _work.Count, _shared.Count, _members.Count);
        Count(value, shape);
        Drain(start.Work);
        return start;
    }

    // Moves all that was counted since the mark to a new record.
    private SharedObject SplitOff(Mark start)
    {
        int[] members = TakeFrom(_members, start.Members);
        Array.Sort(members);
        _state.Bytes += SharedObject.OverheadBytes + members.Length * sizeof(int) - start.Bytes;
        var shared = new SharedObject(TakeCost(start.Shared), members);
        _state.Bytes = start.Bytes;
        return shared;
    }

    /// <summary>The bytes so far, and the lengths of the walk's lists.</summary>
    private readonly record struct Mark(long Bytes, int Work, int Shared, int Members);

    private struct State
    {
        public TracedEntry Entry;
        public object Key;
        public int KeyHash;
        public WalkBudget Budget;
        public SizeSource Source;
        public bool IsSampled;
        public bool IsCutOff;
        public bool HasSearchedSingletons;
        public Type? UnclearService;
        public TypeShape? RootShape;
        public bool IsRootInSharedObject;

        // Of the entry, and of the shared objects that are being measured.
        public long Bytes;
        public long HeldBytes;
        public int Steps;
        public int Sightings;
        public int ArrayDepth;
        public int SharedDepth;
        public int NodeDepth;
        public Overlap Overlap;
        public object? Unfinished;
        public Dictionary<TracedEntry, long>? Overcharged;

        /// <summary>With the shared objects. An element outside of a sample holds no record, so it must be paid in full.</summary>
        public readonly long ReachedBytes => Bytes + HeldBytes;

        public readonly bool IsOutOfSteps => Steps >= Budget.MaxSteps;

        public readonly Confidence Confidence =>
            Budget.IsLong ? Confidence.Final
            : IsCutOff ? Confidence.Doubtful
            : IsSampled ? Confidence.Sampled
            : Confidence.Final;

        /// <summary>A shared object keeps its first size, so that must not be one which a long walk is about to correct.</summary>
        public readonly bool MayMakeRecords => Confidence != Confidence.Doubtful;
    }
}

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Decides for an <see cref="ObjectWalk"/> which objects are the entry's own, and which are shared. Not thread-safe.</summary>
/// <remarks>
/// An object counts as the entry's own until an entry with another key reaches it. It then becomes a
/// <see cref="SharedObject"/> with all that is behind it, and later walks stop there.
/// </remarks>
internal sealed class SharedObjectFinder(
    ObjectWalk walk,
    WalkProgress progress,
    SharedObjectTable sharedObjects,
    Sightings sightings
)
{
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

    private readonly List<SharedObject> _shared = [];

    // The identity hashes of the objects of the root's type inside the shared objects that are being measured.
    private readonly List<int> _members = [];
    private Run _run;

    /// <summary>How many shared objects the entry holds so far.</summary>
    public int HeldCount => _shared.Count;

    /// <summary>Null if the value is a leaf, or is itself shared.</summary>
    public TypeShape? RootShape => _run.RootShape;

    /// <inheritdoc cref="EntryMeasurement.Overcharged"/>
    public Dictionary<TracedEntry, long>? Overcharged => _run.Overcharged;

    /// <summary>Whether it has found an overlap too late for the items before it, which are shared too.</summary>
    public bool NeedsSecondRun => _run.Overlap.IsFound && progress.Steps > MaxSightingsInArrays;

    public void Begin(TracedEntry entry, int keyHash) => (_run.Entry, _run.KeyHash) = (entry, keyHash);

    /// <summary>Forgets the first run, but for what it has learned about other entries.</summary>
    public void BeginSecondRun()
    {
        _shared.Clear();
        _run = _run with { RootShape = null, IsRootInSharedObject = false, Sightings = 0 };
    }

    public void End() => _run = default;

    /// <summary>Whether the value of an entry that is charged already has become a shared object since it was set.</summary>
    public bool IsSharedSinceSet(object value, TypeShape shape) =>
        _run.Entry.IsCharged && FindShared(value, shape) is { IsApplicationState: false };

    public void NoteRoot(object value, TypeShape shape)
    {
        _run.RootShape = shape;
        _run.IsRootInSharedObject = sightings.Find(value) is { Depth: > 0 };
        NoteSighting(value);
    }

    /// <summary>Takes an object that has references, and that the walk has counted.</summary>
    public void NoteCounted(object value, TypeShape shape)
    {
        if (_run.SharedDepth > 0 && shape == _run.RootShape)
            _members.Add(RuntimeHelpers.GetHashCode(value));
    }

    /// <summary>Charges an object that the walk has reached for the first time, to the entry or to a shared object.</summary>
    public void Charge(object value, TypeShape shape)
    {
        if (FindShared(value, shape) is { } shared)
            Hold(value, shape, shared);
        else if (!TryShare(value, shape))
            CountUnshared(value, shape);
    }

    /// <summary>If a shared object contains the value, keeps only that one and those of the key.</summary>
    public bool TryHoldOnlyParent(object value, int heldByKey)
    {
        if (FindParent(value) is not { } parent)
            return false;

        CollectionsMarshal.SetCount(_shared, heldByKey);
        _shared.Add(parent);
        return true;
    }

    public EntryCost TakeCost(int firstShared)
    {
        if (_shared.Count == firstShared)
            return new EntryCost(progress.Bytes, null, progress.Source);

        SharedObject[] shared = TakeFrom(_shared, firstShared);
        return new EntryCost(progress.Bytes + HeapLayout.OfArray(shared.Length, nint.Size), shared, progress.Source);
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

    private void CountUnshared(object value, TypeShape shape)
    {
        if (shape.IsPersistentNode && _run is { SharedDepth: > 0, NodeDepth: < MaxNodeDepth })
        {
            CountSubtree(value, shape);
        }
        else
        {
            NoteSighting(value);
            walk.Count(value, shape);
        }
    }

    private void NoteSighting(object value)
    {
        if (_run.Sightings >= (progress.ArrayDepth == 0 ? MaxSightings : MaxSightingsInArrays))
            return;

        _run.Sightings++;
        sightings.Add(value, _run.Entry, _run.KeyHash, _run.SharedDepth);
    }

    // A record that no second key has confirmed may be any part of this value. To stop there would count that part twice,
    // if the value also reaches into it by another way, as a ring does.
    private SharedObject? FindShared(object value, TypeShape shape)
    {
        SharedObject? shared = sharedObjects.Find(value, shape);
        return shared is { Cost.Bytes: >= MinBytesToReadAgain } && shared.IsOnlyOfKey(_run.KeyHash) ? null : shared;
    }

    private void Hold(object value, TypeShape shape, SharedObject shared)
    {
        sharedObjects.NoteUse(value, shape, shared, _run.KeyHash);
        if (!shared.IsApplicationState)
            _shared.Add(shared);
    }

    // Returns whether it has counted the object.
    private bool TryShare(object value, TypeShape shape)
    {
        if (shape.IsLeaf && shape.BytesOf(value) >= MinBytesOfTrackedBuffer)
        {
            Share(value, shape);
            return true;
        }

        if (FindOtherEntry(value, shape) is not { Entry: { } other, Depth: int depth })
            return false;

        // The other entry has also seen all that is inside a shared object. That alone is no reason to split the object.
        bool isSharedSeparately = depth >= _run.SharedDepth && _run.SharedDepth < MaxSharedDepth;
        bool wasSeenWithRoot = _run.IsRootInSharedObject && depth > 0;
        if (!isSharedSeparately || wasSeenWithRoot || shape.IsUnfinished(value))
            return false;

        SharedObject shared = Share(value, shape);
        if (depth == 0)
        {
            long bytes = shape.IsPersistentNode ? shared.ReachableBytes : shared.Cost.Bytes;
            CollectionsMarshal.GetValueRefOrAddDefault(_run.Overcharged ??= [], other, out _) += bytes;
            _run.Overlap.Note(other, shape, bytes - SharedObject.OverheadBytes);
        }

        return true;
    }

    private Sightings.Sighting FindOtherEntry(object value, TypeShape shape) =>
        sightings.Find(value) is { } sighting && sighting.KeyHash != _run.KeyHash
            ? sighting
            : new() { Entry = _run.Overlap.PresumedHolderOf(shape) };

    private SharedObject Share(object value, TypeShape shape)
    {
        _run.SharedDepth++;
        Mark start = CountAtOnce(value, shape);
        _run.SharedDepth--;
        SharedObject shared = sharedObjects.Add(value, shape, SplitOff(start));
        Hold(value, shape, shared);
        return shared;
    }

    // A later version of the collection may keep only this subtree. Without a record, it would pay for it again.
    private void CountSubtree(object node, TypeShape shape)
    {
        _run.NodeDepth++;
        Mark start = CountAtOnce(node, shape);
        _run.NodeDepth--;
        if (progress.Bytes - start.Bytes >= MinBytesOfSubtree)
            _shared.Add(sharedObjects.Add(node, shape, SplitOff(start)));
    }

    private Mark CountAtOnce(object value, TypeShape shape)
    {
        var start = new Mark(progress.Bytes, walk.PendingCount, _shared.Count, _members.Count);
        walk.Count(value, shape);
        walk.Drain(start.Work);
        return start;
    }

    // Moves all that was counted since the mark to a new record.
    private SharedObject SplitOff(Mark start)
    {
        int[] members = TakeFrom(_members, start.Members);
        Array.Sort(members);
        progress.Bytes += SharedObject.OverheadBytes + members.Length * sizeof(int) - start.Bytes;
        var shared = new SharedObject(TakeCost(start.Shared), members);
        progress.Bytes = start.Bytes;
        return shared;
    }

    private static T[] TakeFrom<T>(List<T> items, int first)
    {
        T[] taken = CollectionsMarshal.AsSpan(items)[first..].ToArray();
        CollectionsMarshal.SetCount(items, first);
        return taken;
    }

    /// <summary>The bytes so far, and the lengths of the walk's lists.</summary>
    private readonly record struct Mark(long Bytes, int Work, int Shared, int Members);

    private struct Run
    {
        public TracedEntry Entry;
        public int KeyHash;
        public TypeShape? RootShape;
        public bool IsRootInSharedObject;
        public int Sightings;
        public int SharedDepth;
        public int NodeDepth;
        public Overlap Overlap;
        public Dictionary<TracedEntry, long>? Overcharged;
    }
}

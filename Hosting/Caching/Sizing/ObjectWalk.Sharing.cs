using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

// Decides which objects become a SharedObject, and measures those apart from the entry.
internal sealed partial class ObjectWalk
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
        if (!shared.IsApplicationState)
            _shared.Add(shared);
    }

    private SharedObject? TryShare(object value, TypeShape shape)
    {
        if (shape.IsLeaf && shape.BytesOf(value) >= MinBytesOfTrackedBuffer)
        {
            _state.TrackedBufferBytes += shape.BytesOf(value);
            return Share(value, shape);
        }

        if (FindOtherEntry(value, shape) is not ({ } other, int depth))
            return null;

        // The other entry has also seen all that is inside a shared object. That alone is no reason to split the object.
        bool isSharedSeparately = depth >= _state.SharedDepth && _state.SharedDepth < MaxSharedDepth;
        bool wasSeenWithRoot = _state.IsRootInSharedObject && depth > 0;
        if (!isSharedSeparately || wasSeenWithRoot || shape.IsUnfinished(value))
            return null;

        SharedObject shared = Share(value, shape);
        if (depth == 0)
        {
            long bytes = shape.IsPersistentNode ? shared.ReachableBytes : shared.Cost.Bytes;
            CollectionsMarshal.GetValueRefOrAddDefault(_state.Overcharged ??= [], other, out _) += bytes;
            _state.Overlap.Note(other, shape);
        }

        return shared;
    }

    private (TracedEntry? Entry, int Depth) FindOtherEntry(object value, TypeShape shape) =>
        sightings.Find(value) is { } sighting && sighting.KeyHash != _state.KeyHash
            ? (sighting.Entry, sighting.Depth)
            : (_state.Overlap.PresumedHolderOf(shape), 0);

    private SharedObject Share(object value, TypeShape shape)
    {
        _state.SharedDepth++;
        Mark start = CountAtOnce(value, shape);
        _state.SharedDepth--;
        return sharedObjects.Add(value, shape, SplitOff(start));
    }

    // A later version of the collection may keep only this subtree. Without a record, it would pay for it again.
    private void CountSubtree(object node, TypeShape shape)
    {
        _state.NodeDepth++;
        Mark start = CountAtOnce(node, shape);
        _state.NodeDepth--;
        if (_state.Bytes - start.Bytes >= MinBytesOfSubtree)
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
}

using System.Runtime.CompilerServices;

namespace MemTrace;

/// <summary>The objects whose references a walk has yet to read, at one word for each. Not thread-safe.</summary>
/// <remarks>
/// The search is depth-first, and a long array is read in parts, so the stack is short. Other threads may change the objects
/// meanwhile: each reference is read once, and the length of an array is fixed.
/// </remarks>
internal sealed class WalkStack
{
    private const int ElementsAtOnce = 64;

    private readonly ChunkedList<object> _pending = [];

    // Those of the pending arrays that are read in part, in the same order.
    private readonly ChunkedList<(object Array, long NextIndex)> _begun = [];

    // The same for the queues whose items are pending.
    private readonly ChunkedList<RingCursor> _cursors = [];

    // The array of the queue that is being read. It is charged like any other, but a cursor reads its items.
    private Array? _ringArray;

    // The type of the object that is being read, and the position of its last reference to the same type.
    private TypeLayout? _parent;
    private int _nextNodeAt;

    public bool IsEmpty => _pending.Count == 0;

    /// <summary>Adds an object, unless it has no references. No object may be on the stack twice.</summary>
    public void Push(object value, TypeLayout layout)
    {
        if (layout.Reader is null || value == _ringArray)
            return;

        if (layout == _parent)
            _nextNodeAt = _pending.Count;
        _pending.Add(value);
    }

    public object Pop() => _pending.RemoveLast();

    /// <summary>Passes the references of a popped object to a visitor, which may push.</summary>
    public void Read(object popped, TypeFacts layout, IReferenceVisitor visitor)
    {
        if (layout.IsArray)
            ReadElements((Array)popped, layout.Reader!, visitor);
        else if (layout.Ring is null)
            ReadFields(popped, layout, visitor);
        else
            ReadRing(popped, layout, visitor);
    }

    public void Clear()
    {
        _pending.Clear();
        _begun.Clear();
        _cursors.Clear();
        (_parent, _ringArray) = (null, null);
    }

    // Inlined, its cursors would be cleared on the stack for every object of a walk.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ReadRing(object popped, TypeFacts layout, IReferenceVisitor visitor)
    {
        if (_cursors.Count > 0 && _cursors[_cursors.Count - 1].Start == popped)
            ReadItems(_cursors.RemoveLast(), layout.Ring!, visitor);
        else
            BeginRing(popped, layout, layout.Ring!, visitor);
    }

    // The cursor goes below the next segment, so that all segments are counted at one moment.
    private void BeginRing(object popped, TypeLayout layout, RingLayout ring, IReferenceVisitor visitor)
    {
        if (!ring.KeepsRemoved(popped))
        {
            RingWindow window = ring.WindowOf(popped);
            _ringArray = window.Array;
            PushCursor(new RingCursor(popped, window.Count));
        }

        ReadFields(popped, layout, visitor);
        _ringArray = null;
    }

    private void ReadItems(RingCursor cursor, RingLayout ring, IReferenceVisitor visitor)
    {
        RingWindow items = cursor.Advance(ring, ElementsAtOnce);
        PushCursor(cursor);
        for (int offset = 0; offset < items.Count; offset++)
            ring.ItemReader(items.Array, items.IndexAt(offset), visitor);
    }

    private void PushCursor(RingCursor cursor)
    {
        if (cursor.IsDone)
            return;

        _pending.Add(cursor.Start);
        _cursors.Add(cursor);
    }

    private void ReadElements(Array array, ReferenceReader reader, IReferenceVisitor visitor)
    {
        bool isBegun = _begun.Count > 0 && _begun[_begun.Count - 1].Array == array;
        long start = isBegun ? _begun.RemoveLast().NextIndex : 0;
        long end = Math.Min(array.LongLength, start + ElementsAtOnce);
        if (end < array.LongLength)
        {
            _pending.Add(array);
            _begun.Add((array, end));
        }

        for (long index = start; index < end; index++)
            reader(array, (nint)index, visitor);
    }

    private void ReadFields(object parent, TypeLayout layout, IReferenceVisitor visitor)
    {
        int first = _pending.Count;
        (_parent, _nextNodeAt) = (layout, first);
        layout.Reader!(parent, 0, visitor);

        // The next node of a linked list goes below this node's payload. Otherwise all payloads would wait on the stack.
        if (_nextNodeAt > first)
            (_pending[first], _pending[_nextNodeAt]) = (_pending[_nextNodeAt], _pending[first]);
    }
}

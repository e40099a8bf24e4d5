namespace MemTrace;

/// <summary>The objects whose references a walk has yet to read. Not thread-safe.</summary>
/// <remarks>
/// The search is depth-first, and an array stays on the stack with its position, so the stack is short. Other threads may change
/// the objects meanwhile: each reference is read once, and the length of an array is fixed.
/// </remarks>
internal sealed class WalkStack
{
    private const int ElementsAtOnce = 64;

    private readonly List<Pending> _pending = [];

    public bool IsEmpty => _pending.Count == 0;

    /// <summary>Adds an object, unless it has no references.</summary>
    public void Push(object value, TypeLayout layout, bool mayBeOwner = false)
    {
        if (layout.Reader is not null)
            _pending.Add(new Pending(value, layout, NextIndex: 0, mayBeOwner));
    }

    public Pending Pop()
    {
        Pending next = _pending[^1];
        _pending.RemoveAt(_pending.Count - 1);
        return next;
    }

    /// <summary>Passes the references of a popped object to a visitor, which may push.</summary>
    public void Read(in Pending popped, IReferenceVisitor visitor)
    {
        if (popped.Layout.IsArray)
            ReadElements(popped, visitor);
        else
            ReadFields(popped, visitor);
    }

    public void Clear() => _pending.Clear();

    private void ReadElements(in Pending array, IReferenceVisitor visitor)
    {
        long length = ((Array)array.Value).LongLength;
        long end = Math.Min(length, (long)array.NextIndex + ElementsAtOnce);
        if (end < length)
            _pending.Add(array with { NextIndex = (uint)end });

        ReferenceReader reader = array.Layout.Reader!;
        for (long index = array.NextIndex; index < end; index++)
            reader(array.Value, (nint)index, visitor);
    }

    private void ReadFields(in Pending parent, IReferenceVisitor visitor)
    {
        int first = _pending.Count;
        parent.Layout.Reader!(parent.Value, 0, visitor);

        // The next node of a linked list goes below this node's payload. Otherwise all payloads would wait on the stack.
        int last = _pending.Count - 1;
        if (last > first && _pending[last].Layout == parent.Layout)
            (_pending[first], _pending[last]) = (_pending[last], _pending[first]);
    }

    // An array of any rank has fewer than 2^32 elements.
    public readonly record struct Pending(object Value, TypeLayout Layout, uint NextIndex, bool MayBeOwner);
}

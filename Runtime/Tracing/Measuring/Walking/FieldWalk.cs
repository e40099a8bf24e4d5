namespace MemTrace;

/// <summary>Sums the objects behind one field, except those that the set already has. It runs none of their code. Not thread-safe.</summary>
/// <remarks>
/// The search is depth-first, and an array stays on the stack with its position, so the stack is short. Other threads may change
/// the objects meanwhile: each reference is read once, and the length of an array is fixed.
/// </remarks>
/// <param name="visited">Shared by all fields of a reading.</param>
/// <param name="owners">The owners of those fields.</param>
/// <param name="types">Describes objects with the same owners.</param>
/// <param name="maxObjects">The budget of each field. It ends the walk of a list that grows faster than it is read.</param>
internal sealed class FieldWalk(VisitedSet visited, OwnerTable owners, TypeTable types, int maxObjects)
    : IReferenceVisitor
{
    private const int ElementsAtOnce = 64;

    private readonly List<Pending> _pending = [];
    private object? _fieldOwner;

    // The object whose references are being visited, if it may have watched fields.
    private object? _enteredOwner;
    private long _bytes;
    private int _objects;

    /// <summary>Sums a claimed value and the objects behind it. The result is void if the set is stale afterwards.</summary>
    public Sample Measure(object value, object? owner)
    {
        (_fieldOwner, _bytes, _objects) = (owner, 0, 0);
        try
        {
            ref readonly TypeTable.Entry type = ref types.Of(value);
            if (type.Layout is not { } layout)
                return new Sample(0, IsIncomplete: true);

            Enter(value, layout, type.HasOwners);
            while (_pending.Count > 0 && _objects <= maxObjects && !visited.IsStale())
                ReadNext();
            return new Sample(_bytes, IsIncomplete: _pending.Count > 0);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // For example, a field has a type from an optional assembly that is not deployed.
            return new Sample(_bytes, IsIncomplete: true);
        }
        finally
        {
            _pending.Clear();
            (_fieldOwner, _enteredOwner) = (null, null);
        }
    }

    void IReferenceVisitor.Visit(object? value)
    {
        if (value is null || value == _fieldOwner)
            return;
        if (_enteredOwner is not null && owners.IsLaterField(_enteredOwner, value))
            return;

        ref readonly TypeTable.Entry type = ref types.Of(value);
        bool isBoundary = value == type.SoleOwner || (type.HasLaterCollections && owners.IsLaterField(value, value));
        if (!isBoundary && type.Layout is { } layout && visited.Add(value))
            Enter(value, layout, type.HasOwners);
    }

    private void Enter(object value, TypeLayout layout, bool mayBeOwner)
    {
        _objects++;
        _bytes += layout.BytesOf(value);
        if (layout.Reader is not null)
            _pending.Add(new Pending(value, layout, NextIndex: 0, mayBeOwner));
    }

    private void ReadNext()
    {
        Pending next = _pending[^1];
        _pending.RemoveAt(_pending.Count - 1);
        _enteredOwner = next.MayBeOwner ? next.Value : null;
        if (next.Layout.IsArray)
            ReadElements(next);
        else
            ReadFields(next);
    }

    private void ReadElements(in Pending array)
    {
        long length = ((Array)array.Value).LongLength;
        long end = Math.Min(length, (long)array.NextIndex + ElementsAtOnce);
        if (end < length)
            _pending.Add(array with { NextIndex = (uint)end });

        ReferenceReader reader = array.Layout.Reader!;
        for (long index = array.NextIndex; index < end; index++)
            reader(array.Value, (nint)index, this);
    }

    private void ReadFields(in Pending parent)
    {
        int first = _pending.Count;
        parent.Layout.Reader!(parent.Value, 0, this);

        // The next node of a linked list goes below this node's payload. Otherwise all payloads would wait on the stack.
        int last = _pending.Count - 1;
        if (last > first && _pending[last].Layout == parent.Layout)
            (_pending[first], _pending[last]) = (_pending[last], _pending[first]);
    }

    // An array of any rank has fewer than 2^32 elements.
    private readonly record struct Pending(object Value, TypeLayout Layout, uint NextIndex, bool MayBeOwner);
}

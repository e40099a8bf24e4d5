namespace MemTrace;

/// <summary>The policy that lists the buffers of one field at a time, also those that other fields have too. Not thread-safe.</summary>
/// <remarks>It stops where a watch does, and at the owner of any gauge.</remarks>
/// <param name="walk">The search.</param>
/// <param name="owners">The owners of the gauges.</param>
internal sealed class FieldBufferWalk(HeapWalker walk, HashSet<object> owners) : IReferenceVisitor
{
    // The fields of many owners can each lead to the same large graph. This keeps a recount linear.
    private const long MaxObjectsOfAllFields = 1 << 24;

    private readonly MetTypes<TypeFacts> _types = new(walk, static facts => facts);
    private readonly List<FieldBuffer> _buffers = [];
    private TypeFacts? _parent;
    private long _objects;
    private long _heapBytes;

    /// <summary>It is unknown once the earlier fields have had too many objects.</summary>
    public FieldContent Run(GaugedField field)
    {
        if (_objects > MaxObjectsOfAllFields)
            return FieldContent.Unknown;

        walk.TryRun(() =>
        {
            _buffers.Clear();
            (_parent, _heapBytes) = (null, 0);
            Visit(field.Value, field: 0);
            while (walk.Pop() is { } next)
                walk.Read(next, _parent = _types.Of(next)!, this);
        });
        _objects += walk.Objects;
        return new([.. _buffers], _heapBytes);
    }

    public void Visit(object? value, int field)
    {
        if (value is null || _types.Of(value) is not { } type || type.EndsWatch(value))
            return;
        if ((type.Holder is not null && owners.Contains(value)) || !walk.Mark(value))
            return;

        _heapBytes += walk.Enter(value, type);
        if (type.BufferBytesOf(value, _parent) is > 0 and long bytes)
            _buffers.Add(new(value, bytes));
    }
}

/// <summary>The buffers of a field, and the heap bytes of all its objects.</summary>
internal sealed record FieldContent(FieldBuffer[] Buffers, long HeapBytes)
{
    /// <summary>With this, a count covers any buffers.</summary>
    public static FieldContent Unknown { get; } = new([], long.MaxValue);
}

/// <summary>A buffer, and the bytes of its content.</summary>
internal readonly record struct FieldBuffer(object Value, long Bytes);

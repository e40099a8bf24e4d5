namespace MemTrace;

/// <summary>The policy that finds the most that the gauge of a field can rightly count. Not thread-safe.</summary>
/// <remarks>
/// It stops where a watch does, and at the owner. A test often stores one buffer or message several times, and the gauge counts
/// it each time. So does this. A collection without any data has nothing, however large its own objects are.
/// </remarks>
internal sealed class FieldData(HeapWalker walk, object owner) : IReferenceVisitor
{
    private readonly MetTypes<TypeFacts> _types = new(walk, static facts => facts);
    private readonly List<object> _repeated = [];
    private TypeFacts? _parent;
    private long _heapBytes;
    private bool _hasData;

    /// <summary>Zero unless the node is named for a field of the owner.</summary>
    public static long BytesOf(object owner, MemoryTrace node)
    {
        if (new GaugedFields(StaticRoot.Read).Find(owner, node.Name)?.Value is not { } value)
            return 0;

        var data = new FieldData(new HeapWalker(node.EnsureTree().WalkOptions), owner);
        long bytes = data.Measure(value);
        (object Value, int Times)[] repeated =
        [
            .. data
                ._repeated.CountBy(one => one, ReferenceEqualityComparer.Instance)
                .Select(one => (one.Key!, one.Value)),
        ];
        return bytes + repeated.Sum(one => one.Times * data.Measure(one.Value));
    }

    public void Visit(object? value, int field)
    {
        if (value is null || value == owner || _types.Of(value) is not { } type || type.EndsWatch(value))
            return;

        bool isData = IsData(value, type);
        _hasData |= isData;
        if (walk.Mark(value))
            _heapBytes += walk.Enter(value, type);
        else if (isData && (type.IsLeaf || _parent?.Holder is null))
            _repeated.Add(value);
    }

    private bool IsData(object value, TypeFacts type) =>
        type.IsLeaf && value is Array or string
            ? type.Type != _parent?.IndexArray
            : !type.IsArray && Assemblies.IsOwn(type.Type);

    private long Measure(object start)
    {
        walk.TryRun(() =>
        {
            _repeated.Clear();
            (_parent, _heapBytes, _hasData) = (null, 0, false);
            Visit(start, field: 0);
            while (walk.Pop() is { } next)
                walk.Read(next, _parent = _types.Of(next)!, this);
        });
        return _hasData ? _heapBytes : 0;
    }
}

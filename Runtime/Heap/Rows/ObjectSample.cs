namespace MemTrace;

/// <summary>A few of many objects, at even distances in their order. It keeps them alive. Not thread-safe.</summary>
internal sealed class ObjectSample
{
    private const int MaxObjects = 16;

    private long _stride = 1;

    /// <summary>How many objects it stands for.</summary>
    public long Seen { get; private set; }

    public List<object> Objects { get; private set; } = [];

    public (object? Value, long Bytes) Largest { get; private set; }

    public void Add(object value, long bytes)
    {
        if (bytes > Largest.Bytes)
            Largest = (value, bytes);
        if (++Seen % _stride == 0)
            Objects.Add(value);
        if (Objects.Count == MaxObjects)
            (Objects, _stride) = ([.. Objects.Where((_, at) => at % 2 == 1)], 2 * _stride);
    }
}

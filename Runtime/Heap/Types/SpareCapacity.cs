using System.Buffers;
using System.Collections;
using System.Runtime.CompilerServices;
using System.Text;

namespace MemTrace;

/// <summary>Reads the unused part of the array of a .NET collection. A list that has room grows long before the heap does. Immutable.</summary>
/// <remarks>The names of the fields are internal to .NET. A test for each fails if it changes.</remarks>
internal sealed class SpareCapacity
{
    private static readonly Row[] s_rows =
    [
        new(typeof(List<>).FullName!, "_items", "_size"),
        new(typeof(ArrayList).FullName!, "_items", "_size"),
        new(typeof(Queue<>).FullName!, "_array", "_size"),
        new(typeof(Stack<>).FullName!, "_array", "_size"),
        new(typeof(PriorityQueue<,>).FullName!, "_nodes", "_size"),
        new(typeof(SortedList<,>).FullName!, "keys", "_size"),
        new(typeof(Dictionary<,>).FullName!, "_entries", "_count", Removed: "_freeCount"),
        new(typeof(HashSet<>).FullName!, "_entries", "_count", Removed: "_freeCount"),
        new(typeof(ArrayBufferWriter<>).FullName!, "_buffer", "_index"),
        new(typeof(MemoryStream).FullName!, "_buffer", "_length"),
        new(typeof(StringBuilder).FullName!, "m_ChunkChars", "m_ChunkLength"),
        new("System.Collections.Generic.Deque`1", "_array", "_size"),
        new(
            "System.Collections.Concurrent.ConcurrentQueueSegment`1",
            "_slots",
            "_headAndTail.Tail",
            Removed: "_headAndTail.Head"
        ),
    ];

    private static readonly ConditionalWeakTable<Type, SpareCapacity?> s_all = [];

    private readonly Func<object, Array?> _readArray;
    private readonly Func<object, int> _readAdded;
    private readonly Func<object, int>? _readRemoved;
    private readonly int _elementBytes;

    private SpareCapacity(FieldPath array, Func<object, int> readAdded, Func<object, int>? readRemoved)
    {
        ArrayType = array.Type;
        _elementBytes = HeapLayout.OfField(ArrayType.GetElementType()!);
        (_readArray, _readAdded, _readRemoved) = (array.Compile<Array?>()!, readAdded, readRemoved);
    }

    public Type ArrayType { get; }

    /// <summary>Null unless the type is such a collection.</summary>
    public static SpareCapacity? Of(Type type) => s_all.GetValue(type, Describe);

    public long BytesOf(object collection)
    {
        int length = _readArray(collection)?.Length ?? 0;

        // A writer may be between two of these fields, and a concurrent queue adds to the tail of a full segment.
        int used = Math.Clamp(_readAdded(collection) - (_readRemoved?.Invoke(collection) ?? 0), 0, length);
        return (long)(length - used) * _elementBytes;
    }

    private static SpareCapacity? Describe(Type type)
    {
        string? name = HeapLayout.DefinitionOf(type).FullName;
        return
            Array.Find(s_rows, one => one.Class == name) is { } row
            && FieldPath.Find(type, row.Array) is { Type.IsArray: true } array
            && FieldPath.ReaderOf<int>(type, row.Added) is { } readAdded
            ? new(array, readAdded, FieldPath.ReaderOf<int>(type, row.Removed))
            : null;
    }

    /// <summary>The collection uses as many elements of its array as it has added and not removed.</summary>
    private sealed record Row(string Class, string Array, string Added, string? Removed = null);
}

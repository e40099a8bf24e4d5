using System.Collections;

namespace MemTrace;

/// <summary>Finds the items in the circular array of a .NET queue, or of one of its segments. Immutable.</summary>
/// <remarks>The names of the fields are internal to .NET. A test for each fails if it changes.</remarks>
internal sealed class RingLayout
{
    // If the head moves further while the tail is read, this thread was paused between the two.
    private const int MaxMovement = 64;
    private const int MaxAttempts = 4;

    private static readonly Row[] s_rows =
    [
        new(typeof(Queue<>).FullName!, "_array", "_head", "_size"),
        new(typeof(Queue).FullName!, "_array", "_head", "_size"),
        new("System.Collections.Generic.Deque`1", "_array", "_head", "_size"),
        new(
            "System.Collections.Concurrent.ConcurrentQueueSegment`1",
            "_slots",
            "_headAndTail.Head",
            "_headAndTail.Tail"
        )
        {
            Laps = 2,
            Next = "_nextSegment",
            KeepsRemoved = "_preservedForObservation",
        },
        new(LibraryReferences.SingleReaderQueue + "+Segment", "_array", "_state._first", "_state._last")
        {
            Laps = 1,
            Next = "_next",
        },
    ];

    private readonly int _laps;
    private readonly Func<object, Array> _readArray;
    private readonly Func<object, int> _readHead;
    private readonly Func<object, int> _readEnd;
    private readonly Func<object, object?>? _readNext;
    private readonly Func<object, bool>? _readKeepsRemoved;

    private RingLayout(
        Type type,
        Row row,
        ReferenceReader itemReader,
        Func<object, int> readHead,
        Func<object, int> readEnd
    )
    {
        (_laps, ItemReader, _readHead, _readEnd) = (row.Laps, itemReader, readHead, readEnd);
        _readArray = FieldPath.ReaderOf<Array>(type, row.Array)!;
        _readNext = FieldPath.ReaderOf<object?>(type, row.Next);
        _readKeepsRemoved = FieldPath.ReaderOf<bool>(type, row.KeepsRemoved);
    }

    /// <summary>Reads one element of the array.</summary>
    public ReferenceReader ItemReader { get; }

    /// <summary>Null unless the type is such a ring, and its items have references.</summary>
    public static RingLayout? Of(Type type) =>
        ObjectRoles.Lineage(type).Select(Describe).FirstOrDefault(ring => ring is not null);

    /// <summary>Whether its array keeps the items that were removed, as after a peek into a concurrent queue.</summary>
    public bool KeepsRemoved(object ring) => _readKeepsRemoved?.Invoke(ring) == true;

    /// <summary>The segment that gets the queue's new items.</summary>
    public object NewestAfter(object ring)
    {
        while (_readNext?.Invoke(ring) is { } next)
            ring = next;
        return ring;
    }

    /// <summary>Where the items are now. A writer can make it inexact, but it always lies within the array.</summary>
    public RingWindow WindowOf(object ring)
    {
        Array array = _readArray(ring);
        (int head, int end) = (_readHead(ring), _readEnd(ring));
        for (int attempt = 1; attempt < MaxAttempts && (uint)(_readHead(ring) - head) > MaxMovement; attempt++)
            (head, end) = (_readHead(ring), _readEnd(ring));

        int count = _laps == 0 ? end : (end - head) & (_laps * array.Length - 1);
        return new(array, (int)((uint)head % Math.Max(1, array.Length)), Math.Clamp(count, 0, array.Length));
    }

    private static RingLayout? Describe(Type type) =>
        Array.Find(s_rows, one => one.Class == HeapLayout.DefinitionOf(type).FullName) is { } row
        && FieldPath.Find(type, row.Array) is { Type.IsArray: true } array
        && new TypeLayout(array.Type, mayCompile: true).Reader is { } itemReader
        && FieldPath.ReaderOf<int>(type, row.Head) is { } readHead
        && FieldPath.ReaderOf<int>(type, row.End) is { } readEnd
            ? new(type, row, itemReader, readHead, readEnd)
            : null;

    private sealed record Row(string Class, string Array, string Head, string End)
    {
        /// <summary>Zero if the end is a count. Otherwise it is a position, which repeats after so many lengths of the array.</summary>
        public int Laps { get; init; }

        public string? Next { get; init; }

        public string? KeepsRemoved { get; init; }
    }
}

/// <summary>The items of a ring: so many elements from the head on, which continue at the start of the array.</summary>
internal readonly record struct RingWindow(Array Array, int Head, int Count)
{
    public int IndexAt(int offset) => (int)(((long)Head + offset) % Array.Length);

    public int OffsetOf(int index) => index >= Head ? index - Head : index - Head + Array.Length;
}

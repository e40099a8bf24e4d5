namespace MemTrace.Tests.Graphs;

/// <summary>Random objects of all ages, with sharing and cycles, behind one field of each kind. Immutable.</summary>
internal sealed class SeededGraph
{
    private readonly Random _random;
    private readonly List<object> _objects = [];

    public SeededGraph(int seed, int objects)
    {
        _random = new Random(seed);
        Fields = [NewField(objects / 3, age: 2), NewField(objects / 3, age: 1), NewField(objects / 3, age: 0)];

        // References in both directions between the ages and the fields. Few lead forward, or the first field would have all.
        foreach (Node node in _objects.OfType<Node>())
            node.Other = _random.Next(1000) == 0 ? _objects[_random.Next(_objects.Count)] : node.Other;
        _objects.Clear();
    }

    public static WatchKind[] Kinds { get; } = [WatchKind.CountedCache, WatchKind.Cache, WatchKind.Holder];

    /// <summary>The values, in the order of <see cref="Kinds"/>. No other object refers to them.</summary>
    public object[][] Fields { get; }

    /// <summary>The bytes that each field must be charged, from a plain walk by identity.</summary>
    /// <param name="chargesAll">Whether the counted cache is charged too.</param>
    public long[] WalkByIdentity(bool chargesAll = false)
    {
        HashSet<object> visited = new(ReferenceEqualityComparer.Instance);
        long[] bytes = new long[Fields.Length];
        for (int field = 0; field < Fields.Length; field++)
        {
            for (Queue<object?> queue = new([Fields[field]]); queue.TryDequeue(out object? value); )
            {
                if (value is null || !visited.Add(value))
                    continue;

                bytes[field] += Kinds[field] == WatchKind.CountedCache && !chargesAll ? 0 : BytesOf(value);
                foreach (object? next in value is Node node ? [node.Next, node.Other] : value as object?[] ?? [])
                    queue.Enqueue(next);
            }
        }

        return bytes;
    }

    // In a 64-bit process.
    private static long BytesOf(object value) =>
        value switch
        {
            Node => 32,
            object[] items => 24 + 8 * items.Length,
            byte[] payload => 24 + payload.Length,
            _ => 24,
        };

    private object[] NewField(int count, int age)
    {
        object[] field = new object[count];
        for (int at = 0; at < count; at++)
        {
            // Garbage between the objects gives a compacting collection a reason to move them.
            GC.KeepAlive(new byte[8 * _random.Next(4)]);
            _objects.Add(field[at] = NewObject());
        }

        // The two collections of a graph make its first field old, and leave its second in generation 1.
        if (age > 0)
            GC.Collect(1);
        return field;
    }

    private object NewObject() =>
        _random.Next(10_000) switch
        {
            0 => new byte[100_000],
            < 1000 => new object(),
            < 3000 => new byte[8 * _random.Next(8)],
            < 4000 => new[] { Earlier(), Earlier(), Earlier() },
            _ => new Node { Next = Earlier(), Other = Earlier() },
        };

    private object? Earlier() => _objects.Count == 0 ? null : _objects[_random.Next(_objects.Count)];

    private sealed class Node
    {
        public object? Next { get; init; }

        public object? Other { get; set; }
    }
}

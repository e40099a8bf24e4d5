using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;

namespace MemTrace.Tests.Graphs;

/// <summary>A cache, a service and a suspended method, which share random buffers through random containers.</summary>
/// <remarks>It knows the row of each buffer without a walk. It uses only the public API, so it also runs in a published program.</remarks>
[RequiresDynamicCode("Recounts.")]
internal sealed class SeededProgram
{
    private const int SmallestBuffer = 128;

    // In the order in which they get a shared buffer.
    private static readonly string[] s_rows = ["Shelf.Items", "Courier.Items", "await in SeededProgram.HoldAsync"];

    private static readonly Func<object, object>[] s_containers =
    [
        value => new List<object> { value },
        value => new Dictionary<int, object> { [1] = value, [500] = value },
        value => new ConcurrentQueue<object>([value]),
        value => new LinkedList<object>([value]),
        value => new[] { (1, value) },
        value =>
            new object?[,]
            {
                { null, value },
            },
        value => Task.FromResult(value),
        value => new Func<object>(() => value),
        value => new Lazy<object>(value),
        value => new Parcel(value, new Parcel(value, null)),
    ];

    // More objects than the first pass of a recount visits.
    private static readonly object[] s_ballast = [.. Enumerable.Range(0, 140_000).Select(_ => new object())];

    private readonly Random _random;
    private readonly List<object>[] _contents =
    [
        [],
        [],
        [],
    ];
    private readonly long[] _expected = new long[3];

    private SeededProgram(int seed)
    {
        _random = new Random(seed);
        for (int count = _random.Next(1, 60); count > 0; count--)
            AddBuffer();

        List<object> loaded = _contents[_random.Next(_contents.Length)];
        if (_random.Next(30) == 0)
            loaded.Insert(_random.Next(loaded.Count + 1), s_ballast);
    }

    /// <returns>A line for each program with a wrong row.</returns>
    public static List<string> Run(int seeds) =>
        [.. Enumerable.Range(0, seeds).Select(seed => new SeededProgram(seed).Compare(seed)).OfType<string>()];

    private static async Task HoldAsync(object value, Task gate)
    {
        await gate;
        GC.KeepAlive(value);
    }

    private void AddBuffer()
    {
        int words = _random.Next(1, 64);
        object buffer = _random.Next(3) switch
        {
            0 => new byte[8 * words],
            1 => new string('x', 4 * words),
            _ => new double[words],
        };
        int[] holders = [.. Enumerable.Range(0, _random.Next(1, 4)).Select(_ => _random.Next(s_rows.Length))];
        foreach (int holder in holders)
            _contents[holder].Add(Bury(buffer));
        _expected[holders.Min()] += 8 * words >= SmallestBuffer ? 8 * words : 0;
    }

    private object Bury(object value)
    {
        for (int depth = _random.Next(4); depth > 0; depth--)
            value = s_containers[_random.Next(s_containers.Length)](value);
        return value;
    }

    private string? Compare(int seed)
    {
        var gate = new TaskCompletionSource();
        _ = HoldAsync(_contents[2], gate.Task);

        // The cache is hidden, so it may be found after the others were walked. The courier's parcel may be found before it.
        Parcel? cached = _contents[0].OfType<Parcel>().LastOrDefault();
        object[] roots = [Bury(new Shelf(_contents[0])), new Courier(_contents[1], cached), gate];
        _random.Shuffle(roots);
        MemoryRecount recount = new MemoryTrace("root").Recount(roots);

        long[] actual = Array.ConvertAll(s_rows, row =>
            recount.Holders.Where(one => one.Name == row).Sum(one => one.BufferBytes)
        );
        return actual.SequenceEqual(_expected) && !recount.IsIncomplete
            ? null
            : $"Seed {seed} must have the buffers {string.Join(", ", _expected)}.\n{recount}";
    }

    private sealed record Parcel(object Content, Parcel? Next);
}

file sealed class Shelf(List<object> items)
{
    [LendsMemory]
    public readonly List<object> Items = items;
}

file sealed record Courier(List<object> Items, object? Last);

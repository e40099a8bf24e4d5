using System.Reflection;

namespace MemTrace.Tests.Subject;

/// <summary>A random program: holders inside and outside its services and in static fields, which share buffers and have counts.</summary>
/// <remarks>It runs in a process of its own, because static fields and the default trace belong to the whole process.</remarks>
internal sealed class SeededTotal : IDisposable
{
    private static readonly List<byte[]> s_first = [];
    private static readonly List<byte[]> s_second = [];

    private readonly Random _random;
    private readonly MemoryTrace _root = new("app");
    private readonly Services _services = new([]);
    private readonly List<object> _outside = [];
    private readonly List<IDisposable> _registrations = [];
    private readonly byte[][] _shared;

    // Two gauges that have one buffer count it twice, so each shared buffer gets at most one.
    private readonly HashSet<byte[]> _gauged = [];

    private SeededTotal(int seed)
    {
        _random = new Random(seed);
        _shared = [.. Enumerable.Range(0, 12).Select(_ => NewBuffer())];
        _registrations.AddRange([_root.IncludeDefault(), _root.WatchAll(_services)]);
        for (int holders = _random.Next(2, 8); holders > 0; holders--)
            AddHolder();
        AddStatic(nameof(s_first), s_first);
        AddStatic(nameof(s_second), s_second);
    }

    private enum Count
    {
        None,
        Gauge,
        Watch,
        GaugeAndWatch,
    }

    /// <summary>Prints, for each seed, the total and the bytes of a plain walk.</summary>
    public static void Print(int seeds)
    {
        for (int seed = 0; seed < seeds; seed++)
        {
            using var program = new SeededTotal(seed);
            program._root.Measure();
            long walked = Walk(new object[] { program._services, program._outside, s_first, s_second }, []);
            Console.WriteLine($"{seed} {program._root.TotalBytes} {walked}");
        }
    }

    public void Dispose()
    {
        _registrations.ForEach(registration => registration.Dispose());
        s_first.Clear();
        s_second.Clear();
    }

    // It shares nothing with the library's walk. Objects other than buffers are too small to matter.
    private static long Walk(object? value, HashSet<object> seen) =>
        value switch
        {
            _ when value is null or ValueType || !seen.Add(value) => 0,
            byte[] buffer => buffer.Length,
            object[] array => array.Sum(element => Walk(element, seen)),
            _ => value
                .GetType()
                .GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
                .Sum(field => Walk(field.GetValue(value), seen)),
        };

    private byte[] NewBuffer() => new byte[_random.Next(20_000, 80_000)];

    private void AddHolder()
    {
        var broker = new Broker();
        bool isService = _random.Next(2) == 0;

        // Nothing leads to a holder outside the services but its count.
        var count = (Count)_random.Next(isService ? 0 : 1, 4);
        (isService ? _services.All : _outside).Add(broker);
        Fill(broker.InFlight, count, broker, "Broker.InFlight");
        Array.ForEach(_random.GetItems(_shared, _random.Next(3)), broker.Poison);
        broker.Ready.Enqueue(NewBuffer());
    }

    private void AddStatic(string name, List<byte[]> field) =>
        Fill(field, (Count)_random.Next(4), typeof(SeededTotal), $"{nameof(SeededTotal)}.{name}");

    private void Fill(List<byte[]> field, Count count, object owner, string name)
    {
        bool hasGauge = count is Count.Gauge or Count.GaugeAndWatch;
        field.AddRange(Enumerable.Range(0, _random.Next(4)).Select(_ => NewBuffer()));
        long ownBytes = field.Sum(buffer => buffer.Length);
        field.AddRange(_shared.Where(buffer => _random.Next(3) == 0 && (!hasGauge || _gauged.Add(buffer))));

        // Some counters leave out what a cache has too.
        long gaugeBytes = _random.Next(4) == 0 ? ownBytes : field.Sum(buffer => buffer.Length);
        MemoryTrace node = (_random.Next(2) == 0 ? _root : MemoryTrace.Default).Child(name);
        if (hasGauge)
            _registrations.Add(node.Gauge(owner, _ => gaugeBytes));
        if (count is Count.Watch or Count.GaugeAndWatch)
            _registrations.Add(
                node.Watch(owner, _ => field, _random.Next(3) == 0 ? WatchKind.Cache : WatchKind.Holder)
            );
    }
}

using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Recounting;

/// <summary>A broker whose holders are counted in random ways or not at all, beside random doubles, and the result of its recount.</summary>
/// <remarks>It either uses exact <c>Add</c>s too, or shares its trace with a second broker. An <c>Add</c> has no owner, so it cannot do both.</remarks>
internal sealed class SeededBroker
{
    private static readonly Holder[] s_holders =
    [
        new("Broker.Ready", broker => broker.Ready, (broker, body) => broker.Ready.Enqueue(body)),
        new("Broker.InFlight", broker => broker.InFlight, (broker, body) => broker.InFlight.Add(body)),
        new(
            "Broker.Retained",
            broker => broker.Retained,
            (broker, body) => broker.Retained.Add(broker.Retained.Count, body)
        ),
        new("Broker.Poisoned", broker => broker.Poisoned, (broker, body) => broker.Poison(body)),
    ];

    private readonly Random _random;
    private readonly MemoryTrace _trace = new ManualTimers().NewRoot();
    private readonly Counting[] _countings;

    public SeededBroker(int seed)
    {
        (Seed, _random) = (seed, new Random(seed));
        bool hasNeighbor = _random.Next(2) == 0;
        _countings = Array.ConvertAll(s_holders, _ =>
            _random.Next(6) == 0 ? Counting.None : (Counting)_random.Next(1, hasNeighbor ? 5 : 6)
        );
        Uncounted = [.. s_holders.Where((_, at) => _countings[at] == Counting.None).Select(holder => holder.Row)];

        // The neighbor's test has run before this one, or runs beside it.
        Broker[] brokers = [.. Enumerable.Range(0, hasNeighbor ? 2 : 1).Select(_ => NewBroker())];
        Message = Record
            .Exception(() => _trace.Recount(brokers[_random.Next(brokers.Length)]).ThrowIfUncounted())
            ?.Message;
        GC.KeepAlive(brokers);
    }

    private enum Counting
    {
        None,
        HolderWatch,
        CacheWatch,
        Gauge,
        GaugeOfACountedCache,
        Add,
    }

    public int Seed { get; }

    public List<string> Uncounted { get; }

    /// <summary>Null if the assertion has passed.</summary>
    public string? Message { get; }

    /// <summary>Whether the message calls this row the fault, or else has a second row of the same size.</summary>
    public bool NamesFirst(string row) =>
        Message!.Split('\n') is var lines
        && (
            lines[0].EndsWith($"That is the size of {row}.", StringComparison.Ordinal)
            || lines[2].Split("Broker")[0] == lines[3].Split("Broker")[0]
        );

    private Broker NewBroker()
    {
        List<Action<byte[]>> doubles =
        [
            .. Enumerable.Range(0, _random.Next(4)).Select(_ => Doubles.All[_random.Next(Doubles.All.Length)]()),
        ];
        var broker = new Broker(doubles);
        for (int at = 0; at < s_holders.Length; at++)
        {
            // More than the tolerance, in few large bodies or in many whose overhead is larger.
            int count = _random.Next(2) == 0 ? _random.Next(1, 4) : _random.Next(40, 400);
            byte[][] bodies =
            [
                .. Enumerable
                    .Range(0, count)
                    .Select(_ => new byte[count < 40 ? _random.Next(5000, 20_000) : _random.Next(128, 200)]),
            ];
            foreach (byte[] body in bodies)
                s_holders[at].Store(broker, body);
            Count(broker, s_holders[at], _countings[at], bodies.Sum(body => body.Length));

            // A double has bytes of its own, and may have those of the program too.
            doubles.ForEach(store => store(_random.Next(2) == 0 ? bodies[0] : new byte[_random.Next(128, 50_000)]));
        }

        return broker;
    }

    private void Count(Broker broker, Holder holder, Counting counting, long bytes)
    {
        MemoryTrace node = _trace.Child(holder.Row);
        if (counting is Counting.HolderWatch or Counting.CacheWatch)
            node.Watch(broker, holder.Field, counting == Counting.CacheWatch ? WatchKind.Cache : WatchKind.Holder);
        if (counting is Counting.GaugeOfACountedCache)
            node.Watch(holder.Field(broker), WatchKind.CountedCache);
        if (counting is Counting.Gauge or Counting.GaugeOfACountedCache)
            node.Gauge(broker, _ => bytes);
        if (counting is Counting.Add)
            node.Add(bytes);
    }

    private sealed record Holder(string Row, Func<Broker, object> Field, Action<Broker, byte[]> Store);
}

using MemTrace.Tests.Recounting;
using MemTrace.Tests.Subject;
using MemTrace.Tests.Watches;

namespace MemTrace.Tests.Growth;

/// <summary>A broker whose holders behave and are counted in random ways, beside random doubles, and the result of its measurement.</summary>
/// <remarks>It either uses <c>Add</c> too, or shares its trace with a broker that leaks. An <c>Add</c> has no owner, so it cannot do both.</remarks>
internal sealed class SeededWorkload
{
    private readonly Random _random;
    private readonly MemoryTrace _trace = new ManualTimers().NewRoot();
    private readonly List<Action> _steps = [];
    private readonly List<Action<byte[]>> _doubles = [];
    private readonly Broker _broker;
    private readonly Broker? _neighbor;
    private int _run;

    public SeededWorkload(int seed)
    {
        (Seed, _random) = (seed, new Random(seed));
        _broker = new Broker(_doubles);
        _neighbor = _random.Next(3) == 0 ? new Broker() : null;
        for (int count = _random.Next(3); count > 0; count--)
            _doubles.Add(Doubles.All[_random.Next(Doubles.All.Length)]());

        AddHolder("Broker.Ready", _broker.Ready, _broker.Ready.Enqueue, _broker.Ready.Dequeue);
        AddHolder("Broker.Poisoned", _broker.Poisoned, _broker.Poison, _broker.Poisoned.Dequeue);
        AddHolder("Broker.InFlight", _broker.InFlight, _broker.InFlight.Add, TakeInFlight);
        Growth = _trace.Repeat(RunOnce, _broker);
    }

    private enum Behavior
    {
        Steady,
        Batches,
        FillsUp,
        Leaks,
    }

    private enum Counting
    {
        None,
        Watch,
        Gauge,
        Add,
    }

    public int Seed { get; }

    /// <summary>The rows that leak.</summary>
    public List<string> Leaks { get; } = [];

    /// <summary>The one count that drifts, if any.</summary>
    public (string Path, long BytesPerRun)? Drift { get; private set; }

    public MemoryGrowth Growth { get; }

    private void RunOnce()
    {
        _run++;
        _steps.ForEach(step => step());
        _doubles.ForEach(store => store(new byte[200]));
    }

    private byte[] TakeInFlight()
    {
        byte[] oldest = _broker.InFlight[0];
        _broker.InFlight.RemoveAt(0);
        return oldest;
    }

    private void AddHolder(string row, IReadOnlyCollection<byte[]> holder, Action<byte[]> store, Func<byte[]> take)
    {
        Behavior behavior = _random.Next(7) == 0 ? Behavior.Leaks : (Behavior)_random.Next(3);
        var counting = (Counting)_random.Next(_neighbor is null ? 4 : 3);
        Action<long> count = Count(row, holder, counting);
        bool canDrift = Drift is null && counting >= Counting.Gauge && behavior is Behavior.Steady or Behavior.FillsUp;
        long drift = canDrift && _random.Next(3) == 0 ? _random.Next(1, 600) * (_random.Next(2) * 2 - 1) : 0;
        if (drift != 0)
            Drift = (_trace.Child(row).Path, drift);
        if (behavior == Behavior.Leaks)
            Leaks.Add(row);

        // Sizes that vary would hide a drift of the same count.
        int size = _random.Next(1, 2000);
        int spread = drift == 0 && behavior is Behavior.FillsUp or Behavior.Leaks ? _random.Next(2) * size : 0;
        int atStart = _random.Next(2) * _random.Next(300);
        int eachRun = _random.Next(1, 4);
        int period = _random.Next(2, 65);
        Store(atStart);
        _steps.Add(() =>
        {
            Store(eachRun);
            count(drift);
            int runsKept = behavior switch
            {
                Behavior.Steady => 0,
                Behavior.Batches => _run % period,
                Behavior.FillsUp => period,
                _ => _run,
            };
            while (holder.Count > atStart + runsKept * eachRun)
                count(-take().Length);
        });

        void Store(int bodies)
        {
            for (; bodies > 0; bodies--)
            {
                byte[] body = new byte[size + _random.Next(spread)];
                store(body);
                count(body.Length);
            }
        }
    }

    // The counts start high enough for a repeated release.
    private Action<long> Count(string row, object holder, Counting counting)
    {
        MemoryTrace node = _trace.Child(row);
        long counter = 1_000_000;
        if (counting == Counting.Watch)
            node.Watch(holder);
        if (counting == Counting.Gauge)
            node.Gauge(_broker, _ => counter);
        if (counting == Counting.Gauge && _neighbor is not null)
            node.Gauge(_neighbor, _ => 700 * _run);
        if (counting != Counting.Add)
            return bytes => counter += bytes;

        node.Add(counter);
        return bytes => (bytes < 0 ? node.Subtract : (Action<long>)node.Add)(Math.Abs(bytes));
    }
}

using System.Collections.Concurrent;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>What the analysis of a project has cost. On one thread, the counts are the same on every machine. Thread-safe.</summary>
internal sealed class Statistics
{
    private readonly ConcurrentDictionary<string, Cost> _costs = new();
    private int _loweredBodies;

    public int LoweredBodies => _loweredBodies;

    public Cost Total => _costs.Values.Aggregate(default(Cost), (sum, cost) => sum.Plus(cost));

    /// <summary>The cost of each member, and of each check of an owner. Overloads count together.</summary>
    public IEnumerable<KeyValuePair<string, Cost>> DearestFirst =>
        _costs.OrderByDescending(entry => entry.Value.Steps).ThenBy(entry => entry.Key, StringComparer.Ordinal);

    public void CountLoweredBody() => Interlocked.Increment(ref _loweredBodies);

    public void Count(Function entry, Effort effort)
    {
        var cost = new Cost(Explorations: 1, Unfinished: effort.RanOutOfBudget ? 1 : 0, effort.Steps);
        _costs.AddOrUpdate(entry.Name, cost, (_, earlier) => earlier.Plus(cost));
    }
}

internal readonly record struct Cost(int Explorations, int Unfinished, long Steps)
{
    public Cost Plus(Cost other) =>
        new(Explorations + other.Explorations, Unfinished + other.Unfinished, Steps + other.Steps);
}

using MemTrace.Analyzers.Holders.Graph;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>The steps that are still to be taken, and the limits that keep the work in proportion to the code.</summary>
/// <remarks>Steps near their source come first, so a limit cuts off the long flows and never the short ones.</remarks>
internal sealed class StepQueue
{
    public const int MaxCalls = 12;
    public const int MaxPathLength = 8;

    /// <summary>Objects that contain each other give a value more paths than anyone could follow.</summary>
    public const int MaxNestedForms = 8;

    /// <summary>
    /// Where all objects refer to each other, each holder leads to each value. So each value that is reached adds this many steps to
    /// a shared budget. When that is spent, a value gets no more than its own share.
    /// </summary>
    private const int StepsPerValue = 8;

    /// <summary>The limits that flows share apply only after this many steps, so that in a small project no flow cuts off another.</summary>
    private const int FreeSteps = 20_000;

    private static readonly string s_tooManyCalls = $"they pass through more than {MaxCalls} calls";
    private static readonly string s_tooDeep = $"they lie more than {MaxPathLength} objects deep";
    private static readonly string s_tooManyForms = $"one value has them in more than {MaxNestedForms} nested places";

    private readonly Queue<Step>[] _byCalls = [.. Enumerable.Range(0, MaxCalls + 1).Select(_ => new Queue<Step>())];
    private readonly HashSet<Step> _seen = new(new SameFactAtSameNode());
    private readonly Dictionary<Node, Usage> _usage = [];

    public Step? Next() => Array.Find(_byCalls, steps => steps.Count > 0)?.Dequeue();

    /// <summary>Adds a step unless it is known. Returns the limit that it exceeds, in words, or null.</summary>
    public string? Add(Step step)
    {
        var isImplied =
            step.Fact.IsPossible
            && _seen.Contains(new(step.Scope, step.Node, step.Fact with { IsPossible = false }, previous: null));
        if (isImplied || !_seen.Add(step))
            return null;
        var limit = ExceededBy(step);
        if (limit is null)
            _byCalls[step.Calls].Enqueue(step);
        else
            _seen.Remove(step);
        return limit;
    }

    private string? ExceededBy(Step step)
    {
        if (step.Calls > MaxCalls)
            return s_tooManyCalls;
        var path = AccessPath.Concat(step.Fact.Write?.Place, step.Fact.Path);
        if (path?.Length > MaxPathLength)
            return s_tooDeep;
        if (path?.Length > 2 && !Admits(UsageOf(step.Node), path))
            return s_tooManyForms;
        return step.Fact is SizeFact || TakeRoom(UsageOf(step.Node)) ? null : "they reach one value in too many ways";
    }

    private Usage UsageOf(Node value) => _usage.GetOrCompute(value, static _ => new());

    private bool TakeRoom(Usage value) =>
        value.Steps++ < StepsPerValue || _seen.Count < FreeSteps + StepsPerValue * _usage.Count;

    private bool Admits(Usage value, AccessPath form)
    {
        if (value.NestedForms.Count >= MaxNestedForms && _seen.Count >= FreeSteps)
            return value.NestedForms.Contains(form);
        value.NestedForms.Add(form);
        return true;
    }

    /// <summary>What the flows have used of one value's share.</summary>
    private sealed class Usage
    {
        public int Steps { get; set; }

        public HashSet<AccessPath> NestedForms => field ??= [];
    }

    /// <summary>Each step is looked up, so the hash has only the parts in which the facts at one node mostly differ.</summary>
    private sealed class SameFactAtSameNode : IEqualityComparer<Step>
    {
        public bool Equals(Step one, Step other) =>
            one.Node == other.Node && one.Scope == other.Scope && one.Fact == other.Fact;

        public int GetHashCode(Step step)
        {
            var hash = step.Node.GetHashCode() * 31 + step.Scope.GetHashCode();
            hash = hash * 31 + (step.Fact.Path?.GetHashCode() ?? 0);
            hash = hash * 31 + (step.Fact.Write?.Place?.GetHashCode() ?? 0);
            return hash * 31 + (step.Fact.Acquisition?.Syntax.GetHashCode() ?? 0);
        }
    }
}

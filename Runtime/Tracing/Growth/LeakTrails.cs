using System.Reflection;

namespace MemTrace;

/// <summary>Tells from some objects of each growing type what keeps them, and which callbacks they are. It keeps them alive. Not thread-safe.</summary>
/// <remarks>A row can also have objects of such a type that do not pile up. So the objects vote.</remarks>
internal sealed class LeakTrails
{
    private const int MaxSteps = 6;
    private const double ShareForACallback = 0.25;

    private readonly ILookup<CensusKey, ObjectSample> _samples;
    private readonly Dictionary<object, Arrival?> _arrivals = new(ReferenceEqualityComparer.Instance);

    /// <param name="census">It has the samples.</param>
    /// <param name="walk">A new search.</param>
    /// <param name="roots">The test's own roots.</param>
    /// <param name="scope">Null to start only at those.</param>
    public LeakTrails(Census census, HeapWalker walk, object[] roots, ProcessScope? scope)
    {
        _samples = census.Samples.ToLookup(one => one.Key, one => one.Sample);
        foreach (object value in census.Samples.SelectMany(one => one.Sample.Objects.Append(one.Sample.Largest.Value!)))
            _arrivals[value] = null;

        ProcessRoot[] all =
        [
            .. roots.Where(root => !ReferenceEquals(root, scope?.Work)).SelectMany(Label),
            .. scope is null ? [] : new ProcessRoots(walk, scope).All,
        ];
        walk.TryRun(() =>
        {
            var search = new ProcessSearch(walk, new RegionTable(), new(scope)) { Sought = _arrivals };
            Array.ForEach(all, search.AddRoot);
            search.Run();
        });
    }

    /// <summary>The shortest path to the objects that pile up, or else to the array that gets longer. Empty if there is none.</summary>
    public string FindPath(IReadOnlyCollection<TypeHistory> row)
    {
        IEnumerable<string[]?> paths = row.Any(type => type.PilesUp)
            ? row.Where(type => type.PilesUp).Select(type => FindCommonPath(type.Key))
            : row.Select(type => PathTo(_samples[type.Key].MaxBy(sample => sample.Largest.Bytes)?.Largest.Value));
        string[] steps = paths.OfType<string[]>().MinBy(path => path.Length) ?? [];
        return string.Join(" > ", steps.Length > MaxSteps ? [steps[0], "...", .. steps[^(MaxSteps - 2)..]] : steps);
    }

    /// <summary>The methods of the program that the objects which pile up would call, the most common first.</summary>
    public string[] FindCallbacks(IEnumerable<TypeHistory> row) =>
        [
            .. (
                from type in row
                where type.PilesUp
                let votes = VotesOf(type.Key)
                from vote in votes
                from method in CallbacksOf(vote.Arrival)
                group vote.Share by (type.Key, method) into same
                where same.Sum() >= ShareForACallback
                orderby same.Sum() descending, same.Key.method
                select same.Key.method
            ).Distinct(),
        ];

    private static IEnumerable<ProcessRoot> Label(object root) =>
        StaticRoot.Resolve(root) is StaticRoot statics
            ? statics
                .Fields.Where(one => one.Value is not null)
                .Select(one => ProcessRoot.OfStatic(one.Name, one.Value!))
            : [new(root, HolderNames.Libraries, HolderNames.OfClass(root.GetType()))];

    // A delegate without a target is made only once, so just the new objects that refer to it show it.
    private static IEnumerable<string> CallbacksOf(Arrival arrival)
    {
        FieldReferences fields = [];
        if (!arrival.Type.Facts.IsArray)
            fields.Read(arrival.Value, arrival.Type.Facts);
        return (
            from callback in fields.Select(one => one.Value).Prepend(arrival.Value).OfType<Delegate>()
            let method = callback.Method
            where method.DeclaringType is { } owner && Assemblies.IsOwn(owner)
            select HolderNames.OfMethod(method.DeclaringType!, method.Name)
        ).Distinct();
    }

    // The fields inside collections, delegates and containers would only make a path long. But a container can be the holder.
    private static string? StepTo(Arrival arrival, bool isLast)
    {
        if (arrival.Parent?.Type.Facts is not { } owner)
            return arrival.Label;
        if (owner.AwaitName is { } method)
            return method;

        FieldInfo? field = owner.ReferenceFields.ElementAtOrDefault(arrival.Field);
        bool isWorthAStep =
            field is not null
            && !owner.IsArray
            && owner.Origin != Origin.Library
            && (isLast || owner.Origin != Origin.Container);
        return isWorthAStep ? HolderNames.OfField(field!, owner.Type) : null;
    }

    private (Arrival Arrival, double Share)[] VotesOf(CensusKey key)
    {
        double all = _samples[key].Sum(sample => sample.Seen);
        return
        [
            .. from sample in _samples[key]
            from arrival in sample.Objects.Select(value => _arrivals[value]).OfType<Arrival>()
            select (arrival, sample.Seen / all / sample.Objects.Count),
        ];
    }

    private string[]? FindCommonPath(CensusKey key) =>
        VotesOf(key)
            .Select(vote => (Steps: PathTo(vote.Arrival.Value)!, vote.Share))
            .GroupBy(vote => string.Join('\n', vote.Steps))
            .MaxBy(same => same.Sum(vote => vote.Share))
            ?.First()
            .Steps;

    private string[]? PathTo(object? value)
    {
        Stack<string> steps = [];
        for (Arrival? arrival = value is null ? null : _arrivals[value]; arrival is not null; arrival = arrival.Parent)
        {
            // The first field of a root already has the name of its class.
            if (
                StepTo(arrival, isLast: steps.Count == 0) is { } step
                && !(steps.TryPeek(out string? next) && HolderNames.IsOfClass(next, step))
            )
                steps.Push(step);
        }

        return steps.Count == 0 ? null : [.. steps.Distinct()];
    }
}

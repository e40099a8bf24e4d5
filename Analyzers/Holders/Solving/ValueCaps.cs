using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Solving;

/// <summary>Bounds the facts about payload at each value. Objects that refer to each other give endless variants of a path.</summary>
internal sealed class ValueCaps
{
    private readonly Dictionary<FactGroup, int> _facts = [];
    private readonly Dictionary<FactGroup, HashSet<AccessPath?>> _paths = [];

    /// <summary>The tight cap. It counts one path again for each call that brings it to the value.</summary>
    /// <param name="step">A step that is new.</param>
    /// <param name="path">The place of its write, followed by the path of its fact.</param>
    public bool AdmitsFact(Step step, AccessPath? path)
    {
        var group = GroupOf(step, path);
        return TryCount(group, IsMarginal(group, path) ? Limits.MarginalFactsAtValue : group.Capacity);
    }

    /// <summary>The wide cap, on distinct paths. Shortened paths have their own group, so the others leave room for them.</summary>
    /// <inheritdoc cref="AdmitsFact"/>
    public bool AdmitsPath(Step step, AccessPath? path)
    {
        var group = GroupOf(step, path);
        var isOrdinary =
            !IsMarginal(group, path) && path is null or { Depth: <= 2 } or { Length: <= Limits.PathLengthOfMessage };
        var capacity = isOrdinary || group.IsShortened ? Limits.OrdinaryPathsAtValue : Limits.OtherPathsAtValue;
        var paths = _paths.GetOrCompute(group, _ => []);
        if (paths.Count < capacity)
            paths.Add(path);
        return paths.Contains(path) && TryCount(group, Limits.FactsOfAllPaths);
    }

    private bool TryCount(FactGroup group, int capacity)
    {
        _facts.TryGetValue(group, out var count);
        _facts[group] = count + 1;
        return count < capacity;
    }

    private static bool IsMarginal(FactGroup group, AccessPath? path) =>
        group.IsRecursive || (group.IsPossible && path?.Length > 1);

    private static FactGroup GroupOf(Step step, AccessPath? path) =>
        new(
            step.Node,
            SubjectOf(step.Payload),
            Limits.FactsAtValue(path?.Depth ?? 0),
            step.Fact.IsPossible,
            path?.IsRecursive == true,
            step.Payload.IsMinor,
            path?.IsShortened == true
        );

    /// <summary>
    /// For a write, its field, so that a bus reaches all its subscribers. Otherwise the class of the message that carries the bytes, so
    /// that two such classes do not compete in a generic helper. An envelope with an <c>object</c> can have any message.
    /// </summary>
    private static ISymbol? SubjectOf(PayloadFact fact) =>
        fact switch
        {
            { Write: { } write } => write.OwnField?.Head.Field,
            { Path: { Length: <= Limits.PathLengthOfMessage } path } => path
                .Slots.FirstOrDefault(slot =>
                    slot is { IsOwnField: true, Type.SpecialType: not SpecialType.System_Object }
                )
                ?.Field!.ContainingType,
            _ => null,
        };

    /// <summary>The facts that compete at one value. Those that give no warning never displace one that does.</summary>
    private readonly record struct FactGroup(
        Node Value,
        ISymbol? Subject,
        int Capacity,
        bool IsPossible,
        bool IsRecursive,
        bool IsMinor,
        bool IsShortened
    );
}

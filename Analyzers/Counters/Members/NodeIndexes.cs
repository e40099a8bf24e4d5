using MemTrace.Analyzers.Counters.Tallies;
using MemTrace.Analyzers.Paths.Ir;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>A node that is subtracted has to leave both its linked list and the dictionary of nodes. Either would keep its bytes alive.</summary>
/// <param name="sample">What a member does to the counter and the collections.</param>
/// <param name="withCallers">The members, followed by their callers in sight.</param>
/// <param name="mustComplete">False for a member whose work is not seen, or ends with its object.</param>
internal sealed class NodeIndexes(
    Func<IMethodSymbol, SizeSampler> sample,
    Func<IEnumerable<IMethodSymbol>, List<IMethodSymbol>> withCallers,
    Func<IMethodSymbol, bool> mustComplete
)
{
    public IEnumerable<Mismatch> FaultsOf(IEnumerable<IMethodSymbol> updaters)
    {
        var pairs = updaters.SelectMany(member => sample(member).Indexes).Distinct().ToList();
        return from member in pairs is [] ? [] : withCallers(updaters)
            from removal in LoneRemovals(sample(member))
            from keeper in PartnersOf(removal.Collection, pairs)
            where StaysIn(keeper, removal.Site, withCallers([member]), pairs)
            group keeper by removal.Site into same
            let reason = $"an element is subtracted, but stays in {same.First().Words}"
            select new Mismatch(MismatchKind.Fault, same.Key, new(), reason);
    }

    /// <summary>The subtracted elements that leave one collection, and go into no other.</summary>
    private static IEnumerable<SampledChange> LoneRemovals(SizeSampler member) =>
        Measures
            .SizedChanges(member.Samples.FindAll(step => step.Changes.Count(change => !change.IsInsertion) == 1))
            .Where(change => !change.IsInsertion && !member.Moves.Contains(change.Site));

    private static IEnumerable<Field> PartnersOf(Field collection, List<(Field Index, Field List)> pairs) =>
        from pair in pairs
        where collection == pair.Index || collection == pair.List
        select collection == pair.Index ? pair.List : pair.Index;

    /// <summary>Whether neither the member, which is the first of the users, nor any of its callers makes the other removal.</summary>
    private bool StaysIn(Field keeper, Site removal, List<IMethodSymbol> users, List<(Field Index, Field List)> pairs)
    {
        return users.TrueForAll(user => mustComplete(user) && !sample(user).ShrunkAlone.Any(MayBeKeeper))
            && !users.Skip(1).Any(caller => sample(caller).JointRemovals.Contains(removal));

        // One index may serve several lists, and a node is in only one of them.
        bool MayBeKeeper(Field shrunk) =>
            shrunk == keeper || (shrunk.Type == keeper.Type && pairs.Exists(pair => pair.List == keeper));
    }
}

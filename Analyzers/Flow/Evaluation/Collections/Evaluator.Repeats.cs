using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Elements that a collection has twice, <c>pages.Concat(pages)</c>. Where its elements are not known one by one they are a set, which cannot say so. There the second time is an object of
/// its own, a <em>repeat</em>, whose duties are the first one's: to drop it loses nothing, to report it is a second report. Whichever of the two is discharged first, or outlives the other, is the first.
/// </summary>
internal sealed partial class Evaluator
{
    private static readonly string[] s_unrepeating = ["Distinct", "DistinctBy", "Union", "UnionBy", "UnionWith", "TryAdd", "Remove"];

    /// <summary>Where all elements of one collection were put into another.</summary>
    private readonly HashSet<Location> _storedInWhole = [];

    private bool _hasRepeats;

    /// <summary>A list, queue or stack is given what it holds already.</summary>
    private bool IsAddedAgain(ContainerObject list, Value value, IOperation at) =>
        list is { IsMany: false, Owner: null } && list.AllItems.Contains(value) && TakesAgain(at) && IsRepeatable(value, at);

    /// <summary>An owned one is given once more a copy that was made here: it has that twice.</summary>
    private bool IsStoredAgain(ContainerObject list, Value value, IOperation at) =>
        list.Owner is not null && (IsMadeHere(S.Object<CopyObject>(value)) || S.Object<CopyObject>(value) is { IsMany: true, IsOwned: true, IsPending: false }) && TakesAgain(at) && list.Items.Count(item => item.Equals(value)) == 1 && !ComesRound(at);

    /// <summary>Each of the many is stored a second time, <c>_pending.AddRange(snapshot)</c>, and not just one of them.</summary>
    private bool IsStoredAgainInWhole(CopyObject many) => many.StoredAgain is { } again && _storedInWhole.Contains(again);

    private static bool IsMadeHere(CopyObject? copy) => copy is { IsMany: false, IsBorrowed: false, Site.Kind: not SiteKind.OwnedField };

    private static bool TakesAgain(IOperation at) =>
        at is IInvocationOperation { TargetMethod: { Name: "Add" or "AddRange" or "Enqueue" or "Push", ContainingType.Name: "List" or "Queue" or "Stack" or "ConcurrentQueue" or "ConcurrentStack" } };

    /// <summary>That many which are known by one name are the same ones again is sure only outside of loops; code that looks for such means to leave them out.</summary>
    private bool IsRepeatable(Value item, IOperation at) =>
        CopyOfItem(item) is { IsPending: true, IsBorrowed: false, Whole: 0 } copy && ((!copy.IsMany && !IsEntries(item)) || !ComesRound(at)) &&
        !(NamesAfter(at.Syntax) with { From = 0 }).Overlaps(["Contains", "ContainsKey"]) &&
        !Frame.PlacesLeadingTo(at.Syntax).Any(place => (NamesAfter(place) with { From = place.Span.End }).Overlaps(s_unrepeating));

    /// <summary>A loop comes to the operation again and again, here or around a call that leads here.</summary>
    private bool ComesRound(IOperation at) => Frame.PlacesLeadingTo(at.Syntax).Any(place => LoopOf(place) is not null || (Loops.IsInLoop(place) && place.FirstAncestorOrSelf<CommonForEachStatementSyntax>()?.Expression.Contains(place) != true));

    private bool IsRepeat(Value item) => S.Object<CopyObject>(item) is { RepeatOf: not 0 };

    /// <summary>What a collection of the type has of the items: a set has none twice.</summary>
    private IEnumerable<Value> AsHeldBy(ITypeSymbol? type, IEnumerable<Value> items) =>
        type is { Name: var name } && name.EndsWith("Set", StringComparison.Ordinal) ? items.Distinct().Where(item => !IsRepeat(item) || !items.Contains(new ReferenceValue(CopyOfItem(item)!.RepeatOf))) : items;

    /// <summary>The copy that an item is, or whose entries it is.</summary>
    private CopyObject? CopyOfItem(Value item) => S.Object<CopyObject>(item is TermValue { Kind: TermKind.Entries } entries ? entries[0] : item);

    /// <summary>The item for the second time.</summary>
    private Value Repeat(Value item, IOperation at)
    {
        var copy = CopyOfItem(item)!;
        _hasRepeats = true;
        return Recency.Moved(item, copy.Id, Echo(copy, at, copy.Id).Id);
    }

    /// <summary>Another object for the copy, or the entry, whose duties are somebody else's.</summary>
    private ReferenceValue Echo(CopyObject copy, IOperation at, int repeatOf)
    {
        var id = Ids.Derived(Ids.Of(Frame, at.Syntax, "repeats"), copy.Id, "repeat");
        if (S.Object(id) is null)
            S.Put(copy.With(MemoryPortion.All, _ => PortionStates.Moved) with { Id = id, Release = ReleaseStates.Moved, Range = null, RepeatOf = repeatOf });
        return new ReferenceValue(id);
    }

    /// <summary>The items, of which those that came before are repeats.</summary>
    private Value[] WithRepeats(IReadOnlyList<Value> items, IOperation at) =>
        [.. items.Select((item, place) => items.Take(place).Contains(item) && IsRepeatable(item, at) ? Repeat(item, at) : item)];

    /// <summary>A collection whose elements are known one by one, before a change that keeps each of them once.</summary>
    private ContainerObject Loosened(ContainerObject container) =>
        container is { IsExact: true, Owner: null, Length: null, Keyed.Length: 0, Items.Length: > 1 } && container.Items.Where(IsOneCopy).GroupBy(item => item).Any(same => same.Skip(1).Any()) &&
        _currentOperation is { } at && !ComesRound(at)
            ? container with { Items = WithRepeats(container.Items.Items, at).ToImmutableArray() }
            : container;

    /// <summary>A repeat takes over the duties of the first, where nothing has been done about these.</summary>
    private static void ComeFirst(State state, int id)
    {
        if (state.Object(id) is not CopyObject { IsUnreportedRepeat: true } repeat || state.Object(repeat.RepeatOf) is not CopyObject { IsPending: true, HasReport: false, IsPartlyReported: false } first ||
            first.IsMany != repeat.IsMany || !ReferenceEquals(first.Site, repeat.Site))
        {
            return;
        }

        state.Put(first with { Id = id });
        state.Put(repeat with { Id = first.Id, RepeatOf = id });
    }
}

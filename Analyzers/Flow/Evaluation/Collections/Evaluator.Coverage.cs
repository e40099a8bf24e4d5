using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Whether a loop counts each of a copy's entries exactly once. A number that counts every entry, <c>total += entry.Size</c>, is the whole by itself; those beside it,
/// <c>perKind[entry.Kind] += entry.Size</c>, divide the entries once more.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Notes which numbers, reports and collections have the entry.</summary>
    private void Cover(int id, int entry, int passed, Value whole)
    {
        var one = new ReferenceValue(entry);
        if (S.Object(id) is not IterationObject iteration || IsWithoutBytes(one))
            return;
        var isReported = S.Object(entry) is CopyObject { HasReport: true, IsPending: false } copy && (copy.Dangling & copy.NonDangling & PortionStates.AnyReport) != 0;
        var numbers = NumbersOf(entry).Where(n => n.Number.Terms.Any(t => t.Copy == entry && t.Factor > 0)).ToArray();

        var earlier = NumbersOf(passed);
        var apart = numbers.Where(IsApart).Select(n => n.Place).Concat(iteration.Coverage?.Apart.Items ?? ImmutableArray<int>.Empty).Distinct().OrderBy(place => place).ToImmutableArray();
        numbers = numbers.Where(n => !apart.Contains(n.Place)).ToArray();
        var totals = numbers.GroupBy(n => n.Place).Where(place => place.Count() == 1 && CountsAll(place.Key, place.Single().Number)).Select(place => place.Key).OrderBy(place => place).ToImmutableArray();
        var others = numbers.Where(n => !totals.Contains(n.Place)).ToArray();
        var isKept = numbers.Length == 0 && apart.IsEmpty && !isReported && HoldersOf(one).Length == 1;
        var count = others.Length + (isReported || isKept ? 1 : 0);
        var isUnequal = (count == 0 && totals.IsEmpty) || others.Any(n => n.Number.Terms.Any(t => t.Copy == entry && t.IsPart)) || (count > 0 && IsNoLongerCounted());
        var isCounted = numbers.Length > 0 || isReported;
        var sorting = !isKept && ConditionsFor(entry, whole, isCounted) is { IsEmpty: false } conditions ? new Sorting(conditions, isCounted, !isCounted) : null;
        S.Put(iteration with
        {
            Coverage = Coverage.Join(iteration.Coverage, new(totals, isUnequal ? Coverage.Unequal : count, apart, sorting)),
            HasKept = iteration.HasKept || isKept,
        });

        // An estimate, `largest = Math.Max(largest, entry.Size)`, or what counted all entries up to here and was written over, `last = entry.Size`, with no other number taking them.
        bool IsApart((int Place, AmountValue Number, System.Action<AmountValue> Set) number) =>
            number.Number.IsWrong ||
            (iteration.Coverage?.Totals.Contains(number.Place) == true && S.Object(passed) is CopyObject { IsPending: true, IsImprecise: false } &&
             earlier.TrueForAll(n => n.Place != number.Place && (iteration.Coverage.Totals.Contains(n.Place) || iteration.Coverage.Apart.Contains(n.Place))));

        bool CountsAll(int place, AmountValue number) =>
            number.Terms.All(t => t.Copy != entry || t is { IsPart: false, Factor: > 0 }) &&
            (S.Object(passed) is null || earlier.Any(n => n.Place == place && n.Number.Terms.All(t => t.Copy != passed || t is { IsPart: false, Factor: > 0 })));

        // What the entries before were divided among does not have them any more.
        bool IsNoLongerCounted() =>
            S.Object(passed) is CopyObject { IsPending: true, IsImprecise: false } && earlier.TrueForAll(n => totals.Contains(n.Place) || apart.Contains(n.Place)) &&
            HoldersOf(new ReferenceValue(passed)).IsEmpty && S.Object<CopyObject>(whole) is { IsPartlyReported: false };
    }

    /// <summary>The numbers among which the entries were divided have been reported, and count none of them any more.</summary>
    private bool AreReported(IterationObject iteration, int passed)
    {
        var numbers = NumbersOf(passed);
        return !iteration.Uncovered && (numbers.Count == 0 || (iteration.Coverage is { Others: 1 } coverage && numbers.TrueForAll(n => coverage.Totals.Contains(n.Place) || coverage.Apart.Contains(n.Place))));
    }

    /// <summary>A group of entries that is empty: nothing is owed for it.</summary>
    private bool IsWithoutBytes(Value entry) => S.Object<CopyObject>(entry) is { Dangling: PortionStates.None, NonDangling: PortionStates.None };
}

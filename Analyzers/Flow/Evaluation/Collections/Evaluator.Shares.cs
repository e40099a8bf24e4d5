using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Numbers and collections among which a loop divides a copy's entries: <c>if (entry.Term > term) hot += entry.Size; else cold += entry.Size;</c>. Each has a range of them,
/// wherever these stand. Where each entry is in one of them the ranges meet, so that together they are the whole.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The place of what the loop has reported at once.</summary>
    private const int ReportedAtOnce = 0;

    /// <summary>The numbers that count the object's bytes, in variables, parts of tuples, slots of arrays and lists, each with a place of its own.</summary>
    private List<(int Place, AmountValue Number, Action<AmountValue> Set)> NumbersOf(int id)
    {
        var numbers = new List<(int, AmountValue, Action<AmountValue>)>();
        foreach (var pair in S.Variables)
            Add(pair.Value, pair.Key, number => S.Set(pair.Key, number), () => S.Get(pair.Key)!);
        foreach (var container in S.Objects.Values.OfType<ContainerObject>())
        {
            foreach (var (item, i) in container.Items.Select((item, i) => (item, i)))
                Add(item, (container.Id, container.IsTallied ? i : -1), number => Replace(container.Id, c => c with { Items = c.Items.Items.SetItem(i, number) }), () => ((ContainerObject)S.Object(container.Id)!).Items[i]);
            foreach (var (keyed, i) in container.Keyed.Select((keyed, i) => (keyed, i)))
                Add(keyed.Item, (container.Id, container.IsTallied ? keyed.Key : (object)-1), number => Replace(container.Id, c => c with { Keyed = c.Keyed.Items.SetItem(i, keyed with { Item = number }) }), () => ((ContainerObject)S.Object(container.Id)!).Keyed[i].Item);
        }

        return numbers;

        void Add(Value value, object place, Action<Value> set, Func<Value> now)
        {
            if (value is AmountValue number && number.Terms.Any(t => t.Copy == id))
                numbers.Add((Ids.Of(null, place, "counter"), number, set));
            if (value is not TermValue { Kind: TermKind.Tuple or TermKind.Closure or TermKind.Captured } row || (row.Kind != TermKind.Captured && !Rows.IsNumber(row)))
                return;
            foreach (var (column, i) in row.Arguments.Select((column, i) => (column, i)))
                Add(column, (place, i), part => set(new TermValue(row.Kind, row.Data, ((TermValue)now()).Arguments.SetItem(i, part))), () => ((TermValue)now())[i]);
        }

        void Replace(int holder, Func<ContainerObject, ContainerObject> change) => S.Put(change((ContainerObject)S.Object(holder)!));
    }

    /// <summary>The collections that hold some of the entries done, but not all of them.</summary>
    private IEnumerable<int> ListsOf(IterationObject iteration, int passed) => HoldersOf(new ReferenceValue(passed)).Where(holder => !iteration.Gathered.Contains(holder));

    /// <summary>Which entries each of the places has.</summary>
    private Dictionary<int, SliceRange> SharesOf(IterationObject iteration, CopyObject done)
    {
        var shares = new Dictionary<int, SliceRange>();
        if (iteration.IsPart)
            return shares;
        var numbers = NumbersOf(done.Id);
        numbers.RemoveAll(n => iteration.Coverage?.Apart.Contains(n.Place) == true);
        var places = PlacesWith(factor => factor > 0);
        if (done.HasReport && done.IsPending)
            places.Insert(0, ReportedAtOnce);
        if (iteration.Uncovered)
        {
            var sorted = places.Count == 1 ? iteration.Coverage!.Sorting?.Conditions[0] : null;
            foreach (var place in places)
                shares[place] = SliceRange.Where(sorted ?? End(place));

            // What is taken from one number, `left -= entry.Size`, is what another counts, or what was reported.
            foreach (var place in PlacesWith(factor => factor < 0))
                shares[place] = SliceRange.Where(sorted ?? End(places.Count == 1 ? places[0] : place));
            return shares;
        }

        if (iteration.HasKept)
            places.AddRange(ListsOf(iteration, done.Id));
        Value from = Value.Zero;

        // One number alone has all of them: those that it leaves out have no bytes.
        var isDivided = places.Count > 1 || numbers.Exists(n => places.Contains(n.Place));
        for (var i = 0; i < places.Count && isDivided; i++)
        {
            var to = i == places.Count - 1 ? null : End(places[i]);
            shares[places[i]] = new SliceRange(from, to);
            from = to!;
        }

        return shares;

        List<int> PlacesWith(Func<int, bool> isSuch) =>
            numbers.Where(n => n.Number.Terms.Any(t => t.Copy == done.Id && t.IsPart && isSuch(t.Factor))).Select(n => n.Place).Distinct().OrderBy(place => place).ToList();

        Value End(int place) => new UnknownValue(Ids.Of(null, (iteration.Id, place), "share"));
    }

    /// <summary>Tells of the numbers which entries they count.</summary>
    private void Share(int passed, Dictionary<int, SliceRange> shares)
    {
        foreach (var (place, number, set) in NumbersOf(passed))
        {
            if (shares.TryGetValue(place, out var range))
                set(number.Map(t => t.Copy == passed && t is { IsPart: true, Range: null } ? t with { IsPart = !range.IsWhole, Range = range.IsWhole ? null : range } : t));
        }
    }
}

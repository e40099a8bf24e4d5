using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// The states that reach one block. They are kept apart up to a bound; beyond it, states that differ in what conditions said alone are joined, then
/// all that agree in what is owed, then those that differ in how many copies a collection holds, and beyond that all. Joined states only grow, and
/// what they are made of is finite, so every loop comes to rest.
/// </summary>
/// <param name="isSteady">At the head of a loop: no round of it changes the local; null elsewhere.</param>
/// <param name="limitOf">At the head of a loop: the constant that its condition keeps the local up to.</param>
/// <param name="turns">At the head of a loop: what it does every few turns.</param>
internal sealed class Disjuncts(int bound, Func<Variable, Value> unknownFor, Func<ISymbol, bool>? isSteady = null, Func<ISymbol, long?>? limitOf = null, Turns? turns = null)
{
    private const int DistinctValues = 6;
    private const int DistinctTerms = 2;
    private const int DistinctCounts = 3;
    private const int MostSummaries = 6;
    private const int DistinctHoldings = 32;
    private const int SampledRounds = 10;

    /// <summary>What states have in common that are joined.</summary>
    private enum Agreement
    {
        AllButConditions,
        Duties,

        /// <summary>What is owed and which collection holds it; not how many there are.</summary>
        Holdings,
        Nothing,
    }

    private readonly HashSet<State> _seen = new();
    private readonly List<State> _new = new();
    private readonly Dictionary<Variable, List<Value>> _plain = new();
    private readonly Dictionary<int, State> _joined = new();
    private readonly Dictionary<int, HashSet<object>> _sampled = new();
    private readonly Dictionary<Variable, long> _floors = new();
    private Agreement _agreement = Agreement.AllButConditions;

    /// <summary>States were joined that differ in what is owed: a fault of one of them may not show.</summary>
    public bool HasBlurred => _agreement > Agreement.Duties;

    /// <summary>So many states that differ in what is owed are kept apart at least, however low the bound is: a fault shows in that.</summary>
    public int DistinctDuties { get; init; }

    /// <summary>Nothing is joined: a few states of each kind go on as they are, and the others not at all.</summary>
    public bool TakesSamples { get; init; }

    /// <summary>Adds a state; false when it is covered already.</summary>
    /// <param name="state">What is known.</param>
    /// <param name="isEntered">At the head of a loop: the state comes from before the loop, not from a round of it.</param>
    public bool Add(State state, bool isEntered = false)
    {
        if (isSteady is not null)
            Widen(state, isEntered);
        if (TakesSamples)
            return Sample(state);
        if (_joined.Count > 0)
            return Join(state);
        if (!_seen.Add(state))
            return false;
        if (_seen.Count <= bound)
        {
            _new.Add(state);
            return true;
        }

        _new.Clear();
        var isNew = false;
        foreach (var known in _seen)
            isNew |= Join(known);
        _seen.Clear();
        return isNew;
    }

    public bool Any(Func<State, bool> predicate) => _seen.Any(predicate) || _joined.Values.Any(predicate);

    /// <summary>The states that were not looked at yet.</summary>
    public IReadOnlyList<State> TakeNew()
    {
        var taken = _new.Select(s => s.Clone()).ToArray();
        _new.Clear();
        return taken;
    }

    /// <summary>Of states that agree in what is owed, one goes on where it has a value or a fact that none before it had.</summary>
    private bool Sample(State state)
    {
        var kind = SignatureOf(state, Agreement.Duties);
        if (!_sampled.TryGetValue(kind, out var known))
        {
            // Later rounds of a loop must find room, too.
            if (_new.Count >= bound || _sampled.Count == bound * SampledRounds)
                return false;
            _sampled.Add(kind, known = []);
        }

        var before = known.Count;
        known.UnionWith(state.Variables.Select(v => (object)(v.Key, v.Value)).Concat(state.Facts.Select(f => (object)(f.Key, f.Value))).Append(kind));
        if (known.Count == before)
            return false;
        _seen.Add(state);
        _new.Add(state);
        return true;
    }

    private bool Join(State state)
    {
        var key = _agreement == Agreement.Nothing ? 0 : SignatureOf(state, _agreement);
        if (_joined.TryGetValue(key, out var known))
        {
            var joined = StateJoin.Join(known, state, unknownFor);
            FoldAlike(joined);
            if (joined.Equals(known))
                return false;
            _joined[key] = joined;
            _new.RemoveAll(s => ReferenceEquals(s, known));
            _new.Add(joined);
            return true;
        }

        _joined[key] = state;
        _new.Add(state);
        if (_agreement != Agreement.Nothing && _joined.Count > _agreement switch { Agreement.Holdings => Math.Min(bound, DistinctHoldings), Agreement.Duties => Math.Max(bound, DistinctDuties), _ => bound })
        {
            _agreement++;
            var all = _joined.Values.ToArray();
            _joined.Clear();
            _new.Clear();
            foreach (var one in all)
                Join(one);
        }

        return true;
    }

    /// <summary>Each state that joins may bring summaries of its own: of a place that has many of them, those with the same duties are one.</summary>
    private static void FoldAlike(State joined)
    {
        var crowded = joined.Copies.Where(c => c is { IsMany: true, IsImprecise: true }).GroupBy(c => c.Site).Where(site => site.Skip(MostSummaries).Any()).ToArray();
        foreach (var alike in crowded.SelectMany(site => site.GroupBy(c => (c.Dangling, c.NonDangling, c.Release))).Select(g => g.Select(c => c.Id).OrderBy(id => id).ToArray()).ToArray())
        {
            foreach (var id in alike.Skip(1))
                Recency.Fold(joined, id, alike[0]);
        }
    }

    /// <summary>What is owed, by whom and under which names, and at first also what other variables are; not what is known of conditions.</summary>
    private static int SignatureOf(State state, Agreement agreement)
    {
        unchecked
        {
            var hash = 17;
            foreach (var item in state.Objects.Values)
                hash += Scattered(SignatureOf(item, agreement));
            foreach (var pair in state.Variables)
            {
                if (agreement == Agreement.AllButConditions || !(Assumptions.IsPlain(pair.Value) || StateJoin.IsSumOfReadings(pair.Value)))
                    hash += Scattered((pair.Key.GetHashCode() * 13) ^ pair.Value.GetHashCode());
            }

            return hash == 0 ? 1 : hash;

            // Two variables that swap their values, or collections their elements, must not add up to the same.
            static int Scattered(int one)
            {
                one = (one ^ (one >> 16)) * -1640531535;
                one = (one ^ (one >> 15)) * -2048144777;
                return one ^ (one >> 13);
            }
        }
    }

    private static int SignatureOf(AbstractObject item, Agreement agreement) => agreement switch
    {
        Agreement.AllButConditions => item.GetHashCode(),
        _ when item is ContainerObject { HoldsOnlyData: true } => item.Id,
        Agreement.Holdings => Uncounted(item).GetHashCode(),
        _ => item.GetHashCode(),
    };

    /// <summary>
    /// Of a loop that divides its elements, <c>(batch.Term == term ? now : later).Add(batch)</c>, each list has none, one, two or more: what is in which of them matters, not how many.
    /// </summary>
    private static AbstractObject Uncounted(AbstractObject item) => item switch
    {
        CopyObject copy => copy with { IsMany = false },
        ContainerObject { Acquires: null } container => container with
        {
            IsMany = false,
            IsExact = false,
            Items = container.Present.Distinct().OrderBy(held => held.GetHashCode()).ToImmutableArray(),
            Keyed = EquatableArray<KeyedItem>.Empty,
            Count = null,
            Version = 0,
        },
        _ => item,
    };

    /// <summary>
    /// A value that keeps changing round after round, a number that is counted up or the next node of a list, is any value; those
    /// that hold or measure a copy are left as they are, since there are only as many as there are copies.
    /// </summary>
    private void Widen(State state, bool isEntered)
    {
        foreach (var pair in state.Variables.ToArray())
            Widen(state, isEntered, pair.Key, pair.Value, value => state.Set(pair.Key, value));
        foreach (var id in state.Objects.Values.OfType<ContainerObject>().Where(c => c is { IsTally: true, IsExact: true, Keyed.Length: 0 }).Select(c => c.Id).ToArray())
        {
            // A count that stands beside sums, `perKind[2]++`.
            for (var i = 0; state.Object(id) is ContainerObject tally && i < tally.Items.Length; i++)
                Widen(state, isEntered, new Variable(new ReferenceValue(id), i), tally.Items[i], value => state.Put(tally with { Items = tally.Items.Items.SetItem(i, value) }));
        }

        // What no variable leads to straight, a list in a dictionary, is not told apart by its size.
        var counted = state.Objects.Values.OfType<ContainerObject>().Where(c => c.Count is not null || c.KeysFrom is not null).ToArray();
        foreach (var container in counted)
        {
            var isNamed = state.Variables.Values.Any(v => v is ReferenceValue reference && reference.Id == container.Id);
            var known = isNamed && container.Count is { } count ? CountOf(state, count) : null;
            if (isNamed && known is null && SharedCount(state, counted, container) is { } shared)
                state.Put(Counted(container, shared));
            else
                state.Put(container with { Count = known, KeysFrom = isNamed ? container.KeysFrom : null });
        }
    }

    /// <summary>Lists that grow side by side, <c>while (…) { pages.Add(…); names.Add(…); }</c>, are as long as each other, however long that is.</summary>
    private Value? SharedCount(State state, ContainerObject[] counted, ContainerObject one)
    {
        var alike = one.Count is null ? Array.Empty<ContainerObject>() : counted.Where(other => one.Count.Equals(other.Count)).ToArray();
        if (alike.Length < 2)
            return null;
        var any = unknownFor(new Variable(new ReferenceValue(alike.Min(other => other.Id)), "count"));
        if (one.Count!.Equals(any) || !(one.Count is ConstantValue || Value.StepsFrom(one.Count).Origin.Equals(any)))
            return one.Count;
        state.Forget(key => key.Contains(any.Equals));
        return any;
    }

    /// <summary>The list has so many elements, whatever that is: those of one that holds only data are not known one by one any more.</summary>
    private static ContainerObject Counted(ContainerObject container, Value count) =>
        container is { IsExact: true, HoldsOnlyData: true } ? container with { Count = count, IsExact = false, IsTally = false } : container with { Count = count };

    /// <summary>
    /// How many elements a collection has is told by a variable that counts along, by what that has come to, or by a sequence that is gone through, as long as the code
    /// can ask for it; else it would be another number each round.
    /// </summary>
    private Value? CountOf(State state, Value count)
    {
        if (Assumptions.Bounds(state, count) is var (least, most) && least == most && state.Variables.Keys.Any(v => v.Owner is ISymbol local && limitOf?.Invoke(local) == least))
            return new ConstantValue(least);
        if (state.Variables.Values.Any(v => v.Equals(count) || IsNext(v, count) || count.Equals(Value.OneAbove(v))) || IsAsked(count) || IsLength(count) || count is ConstantValue { Content: long and <= DistinctCounts } || IsOfRound(count is TermValue { Kind: TermKind.Subtract } left ? left[1] : count))
            return count;
        var limits = state.Facts.Keys.OfType<TermValue>().Where(fact => fact.Kind == TermKind.Less && fact.Arguments.Contains(count)).Select(fact => fact[0].Equals(count) ? fact[1] : fact[0]).Where(IsAsked);
        var same = state.Variables.Values.Select(v => Value.OneAbove(v) ?? v).Where(v => v is UnknownValue).Concat(limits)
            .SelectMany(v => new[] { v, new TermValue(TermKind.Add, null, v, Value.One) }).FirstOrDefault(v => Assumptions.Decide(state, new TermValue(TermKind.Equal, null, v, count)) == true);
        if (same is not null && Assumptions.Bounds(state, count).Minimum is var minimum && minimum > Assumptions.Bounds(state, same).Minimum)
            state.Learn(same, state.FactOf(same) with { Minimum = minimum });
        return same;

        bool IsAsked(Value value) => value is TermValue { Kind: TermKind.Member } member && (member.Arguments.IsEmpty || member[0] is TermValue { Kind: TermKind.This } || state.Variables.Values.Contains(member[0]));

        bool IsLength(Value value) => value is TermValue { Kind: TermKind.Member } && state.Objects.Values.Any(array => array is ContainerObject { Length: { } length } && length.Equals(value));
        static bool IsOfRound(Value number) => number is TermValue { Kind: TermKind.Index or TermKind.NextIndex };

        static bool IsNext(Value number, Value next) =>
            number is ConstantValue { Content: long one } ? next is ConstantValue { Content: long other } && other == one + 1
            : number.Equals(Value.OneBelow(next));
    }

    /// <param name="place">The variable, or for a part of a tuple or record the place of the whole and the part's number.</param>
    private void Widen(State state, bool isEntered, Variable place, Value value, Action<Value> set)
    {
        if (value is TermValue { Kind: TermKind.Tuple } whole)
        {
            for (var i = 0; i < whole.Arguments.Length; i++)
            {
                var number = i;
                Widen(state, isEntered, new Variable(place, number), whole[number], part => set(whole = new TermValue(whole.Kind, whole.Data, whole.Arguments.SetItem(number, part))));
            }

            return;
        }

        if (Chains.Widen(state, value, unknownFor(place)) is { } node)
        {
            set(node);
            return;
        }

        if (value is UnknownValue || (!Assumptions.IsPlain(value) && !IsComputed(state, value)) || IsLastIndex(state, value))
            return;
        if (!_plain.TryGetValue(place, out var values))
            _plain[place] = values = new();
        var least = Assumptions.Bounds(state, value).Minimum;
        if (!_floors.ContainsKey(place))
        {
            if (values.Contains(value))
                return;
            // What the loop does not change differs only in what it was entered with.
            if (values.Count < MostOf(state, value) || (values.Count < DistinctValues && place.Owner is ISymbol local && (isEntered || isSteady!(local))))
            {
                values.Add(value);
                return;
            }

            _floors[place] = values.All(v => v is ConstantValue { Content: long earlier } && earlier < least) ? least : long.MinValue;
        }

        // A loop in another is entered again with what it was entered with before: that is not counted up yet.
        if (values[0].Equals(value))
            return;
        var any = AnyNumber(state, place, value, least);
        if (place.Owner is ILocalSymbol { Type.OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } && Assumptions.DecideNull(state, value) == false)
            state.Learn(any, state.FactOf(any) with { IsNull = false });
        set(any);
    }

    /// <summary>The number may be any from here on; one that only grew stays above what it was.</summary>
    private Value AnyNumber(State state, Variable place, Value count, long floor)
    {
        var any = unknownFor(place);
        var (minimum, maximum) = Assumptions.Bounds(state, count);
        if (floor < _floors[place])
            _floors[place] = _plain[place][0] is ConstantValue { Content: long first } && first < floor ? floor : long.MinValue;
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().ToArray())
        {
            // What stands under the number of an earlier round does not stand under this one; an array that is filled up to it still is.
            if (container.IsUnder(IsAny))
                state.Put(container.WithoutKeys(IsAny));
            if (count.Equals(container.Filled) && MayCount(state, place, count, container) && state.Object(container.Id) is ContainerObject now)
                state.Put(now with { Filled = any });
            if (container.Count is { } size && state.Object(container.Id) is ContainerObject counted)
                state.Put(size.Equals(count) ? Counted(counted, any) : counted with { Count = IsAny(size) ? null : size });
        }

        // A number that is counted from another stays on that side of it.
        var comparisons = ComparedWith(state, count).Append(Value.StepsFrom(count).Origin).Concat(BegunWith(state, place)).Where(other => !IsAny(other)).Distinct().SelectMany(other => new[]
        {
            (Condition: new TermValue(TermKind.Less, null, any, other), Truth: Assumptions.IsLess(state, count, other)),
            (Condition: new TermValue(TermKind.Less, null, other, any), Truth: Assumptions.IsLess(state, other, count)),
            (Condition: BelowLast(any, other), Truth: Value.OneAbove(other) is null ? null : Assumptions.IsLess(state, count, other)),
        }).Where(comparison => comparison.Truth is not null).ToArray();
        var turn = turns?.Next(state, place.Owner, count, any);
        state.Forget(IsAny);
        state.RemoveMembersOf(IsAny);
        if (turn is var (number, known))
            state.Learn(number, known);
        foreach (var (condition, truth) in comparisons)
            state.Learn(condition, Fact.Nothing with { Truth = truth });

        // Of its bounds only what says on which side of zero it is, and whether it is up to the limit of the loop's condition: there are only as many.
        var limit = place.Owner is ISymbol local && limitOf?.Invoke(local) is { } constant && maximum is > 0 && maximum <= constant ? constant : long.MaxValue;
        var (least, most) = (minimum == limit ? limit : long.MinValue, limit == long.MaxValue ? limit : Math.Max(maximum, limit - 1));
        (minimum, maximum) = Assumptions.SideOfZero(minimum, maximum);
        (minimum, maximum) = (Math.Max(Math.Max(_floors[place], least), minimum), Math.Min(maximum, most));
        if (minimum != long.MinValue || maximum != long.MaxValue)
            state.Learn(any, state.FactOf(any) with { Minimum = minimum, Maximum = maximum });
        return any;

        bool IsAny(Value key) => key.Contains(part => part.Equals(any));
    }

    /// <summary>What the loop was entered with, where that is no constant: <c>for (var i = line.Length - 1; …)</c></summary>
    private IEnumerable<Value> BegunWith(State state, Variable place) =>
        _plain[place].Take(1).SelectMany(first => new[] { first, Assumptions.Moved(state, first)?.From ?? first }).Where(first => first is not ConstantValue && Assumptions.IsPlain(first));

    /// <summary><c>i &lt; last - 1</c> as conditions are kept: <c>i + 1 &lt; last</c>.</summary>
    private static TermValue BelowLast(Value number, Value last) => new(TermKind.Less, null, new TermValue(TermKind.Add, null, number, Value.One), Value.OneAbove(last) ?? last);

    /// <summary>What a number that is counted up was compared with, itself or before its last step.</summary>
    private static IEnumerable<Value> ComparedWith(State state, Value count)
    {
        if (count is ConstantValue { Content: long number })
        {
            var limits = state.Facts.Where(fact => Assumptions.IsPlain(fact.Key) && (fact.Value.Minimum >= number || fact.Value.Maximum == number)).Select(fact => fact.Key);

            // An inclusive limit, `i <= last`, is compared as one more.
            var inclusive = state.Facts.Where(fact => fact.Value.Truth == false && fact.Key is TermValue { Kind: TermKind.Less } less && less[1] is ConstantValue { Content: long last } && last == number - 1);
            return limits.Concat(inclusive.Select(fact => new TermValue(TermKind.Add, null, ((TermValue)fact.Key)[0], Value.One)));
        }

        var before = Value.OneBelow(count) ?? Value.OneAbove(count);
        return state.Facts.Keys.OfType<TermValue>().Where(key => key.Kind is TermKind.Less or TermKind.Equal).SelectMany(key =>
            IsSide(key[0]) ? key.Arguments.Skip(1) : IsSide(key[1]) ? key.Arguments.Take(1) : Enumerable.Empty<Value>());

        bool IsSide(Value side) => side.Equals(count) || side.Equals(before);
    }

    /// <summary>Of several locals that happen to have the same number, the one that the code indexes the array by is its counter.</summary>
    private static bool MayCount(State state, Variable counter, Value count, ContainerObject array)
    {
        var others = state.Variables.Where(v => v.Value.Equals(count) && !v.Key.Equals(counter)).Select(v => v.Key).ToArray();
        var names = state.Variables.Where(v => v.Value is ReferenceValue reference && reference.Id == array.Id).Select(v => v.Key.Owner).OfType<ILocalSymbol>().ToArray();
        return others.Length == 0 || names.Length == 0 || Indexes(counter) || !others.Any(Indexes);

        bool Indexes(Variable number) => number.Owner is ILocalSymbol local && names.Any(name => SlotWrites.Indexes(local, name));
    }

    private static int MostOf(State state, Value value) => IsComputed(state, value) ? DistinctTerms : CountsMany(state, value) ? DistinctCounts : DistinctValues;

    /// <summary>An array is filled up to it, and its elements are no longer known one by one.</summary>
    private static bool CountsMany(State state, Value count) =>
        state.Objects.Values.OfType<ContainerObject>().Any(c => c.Items.Length > 0 && count.Equals(c.Filled));

    /// <summary>Where a collection, or an array that is filled up to a counter, has its last element: a loop that runs backwards begins there.</summary>
    private static bool IsLastIndex(State state, Value index) => index is ConstantValue { Content: long last }
        ? state.Objects.Values.OfType<ContainerObject>().Any(c => c is { IsExact: true, Keyed.Length: 0, Length: null, Items.Length: > 0 } && c.Items.Length == last + 1 && c.Items.All(item => state.Object<CopyObject>(item) is not null))
        : Value.OneAbove(index) is { } count && (count is TermValue { Kind: TermKind.Size } || state.Objects.Values.OfType<ContainerObject>().Any(c => count.Equals(c.Filled)));

    /// <summary>A number computed from others, sizes and those in objects among them: <c>(low + high) / 2</c>, <c>result.Failed + 1</c>.</summary>
    private static bool IsComputed(State state, Value value)
    {
        return value is TermValue { Kind: TermKind.Add or TermKind.Subtract or TermKind.Multiply or TermKind.Operator } term &&
               term.Arguments.All(part => part is TermValue { Kind: TermKind.Size } || Assumptions.IsPlain(part) || IsComputed(state, part) || IsInObject(part));

        bool IsInObject(Value part) => part is TermValue { Kind: TermKind.Member, Arguments: [ReferenceValue owner] } && state.Object(owner.Id) is InstanceObject;
    }
}

using System.Collections.Immutable;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>One object for many: what makes summaries of elements, and single elements of summaries.</summary>
internal sealed partial class Evaluator
{
    private const int MaximumGroups = 3;

    /// <summary>Values that together stand for all items: those of one place with the same duties are one summary.</summary>
    /// <param name="staysInLoop">What a loop around has passed, what it stands at and what it has before it are kept apart.</param>
    private ImmutableArray<Value> Summarize(ContainerObject container, bool staysInLoop = false)
    {
        var groups = new List<Value>();
        var items = WithSharesJoined(Loosened(container).Anonymize(k => Rows.IsNumber(k.Item)).Totalled().Present.Where(i => i is not ConstantValue { IsNull: true }).Distinct().ToArray());
        var isTold = KindsOf(items) <= MaximumGroups;
        var running = S.Objects.Values.OfType<IterationObject>().Where(i => staysInLoop && i is { Current: not null, HasGroups: true } && RunsOver(i, new ReferenceValue(container.Id))).ToArray();
        var others = S.Objects.Values.OfType<ContainerObject>().Where(c => c.Id != container.Id && c.Present.Any() && IsNamed(c.Id)).ToArray();
        foreach (var item in items)
        {
            var told = isTold ? ToldOf(item) : null;
            var index = IsApart(item) ? -1 : groups.FindIndex(g => !IsApart(g) && IsPassedWith(g, item) && IsHeldWith(g, item) && AreAlike(g, item) && (told is null || ToldOf(g) == told));
            if (index < 0 && groups.Count >= MaximumGroups)
                index = groups.FindIndex(g => g.GetType() == item.GetType() && IsRepeat(g) == IsRepeat(item) && IsPassedWith(g, item) && (groups.Count >= 2 * MaximumGroups || IsHeldWith(g, item)));
            if (index < 0)
                groups.Add(item);
            else
                groups[index] = Unify(groups[index], item);
        }

        if (S.Object(container.Id) is ContainerObject now && groups.Count > 0)
            S.Put(now with { Items = groups.ToImmutableArray(), Keyed = EquatableArray<KeyedItem>.Empty, IsExact = false });
        return groups.ToImmutableArray();

        bool IsApart(Value item) => IsInHand(item) || running.Any(i => item.Equals(i.Current) || (i.Current is TermValue { Kind: TermKind.Tuple } row && row.Arguments.Contains(item))) || (staysInLoop && IsCountedFirst(item));

        // A sum has begun with it: `var bytes = pages[0].TotalBytes;`.
        bool IsCountedFirst(Value item) => item is ReferenceValue one && container.Keyed.Contains(new KeyedItem(Value.Zero, item)) && NumbersOf(one.Id).Count > 0;

        // Elements of `hot.Concat(cold)` are still to be told apart by the list that each came from.
        bool IsHeldWith(Value one, Value other) => others.All(c => c.Present.Contains(one) == c.Present.Contains(other));

        bool IsPassedWith(Value one, Value other) => running.All(i => i.ToCome.Contains(one) == i.ToCome.Contains(other));
    }

    /// <summary>How many groups there are where also what conditions said of them keeps elements apart.</summary>
    private int KindsOf(Value[] items)
    {
        var kinds = new List<(Value Item, string Told)>();
        foreach (var item in items)
        {
            var told = ToldOf(item);
            if (!kinds.Exists(kind => kind.Told == told && AreAlike(kind.Item, item)))
                kinds.Add((item, told));
        }

        return kinds.Count;
    }

    /// <summary>One that a variable has in hand, <c>var heaviest = pages.MaxBy(p => p.Bytes);</c>, stays apart from the others.</summary>
    private bool IsInHand(Value item) => item is ReferenceValue reference && S.Object(reference.Id) is CopyObject { IsMany: false } && IsNamed(reference.Id);

    /// <summary>Made in the same place, and the same is left to do.</summary>
    private bool AreAlike(Value left, Value right)
    {
        if (left is ReferenceValue && right is ReferenceValue)
        {
            if (S.Object<InstanceObject>(left) is { } made && S.Object<InstanceObject>(right) is { } another)
                return SymbolEqualityComparer.Default.Equals(made.Type, another.Type) && S.MembersOf(made.Id).All(m => m.Value is not ReferenceValue || S.Get(new Variable(right, m.Key.Member)) is not { } its || AreAlike(m.Value, its));
            if (S.Object<CopyObject>(left) is not { } one || S.Object<CopyObject>(right) is not { } other)
                return S.Object<ContainerObject>(left) is not null && S.Object<ContainerObject>(right) is not null && AreAllEmpty(left) == AreAllEmpty(right);
            return ReferenceEquals(one.Site, other.Site) && one.Dangling == other.Dangling && one.NonDangling == other.NonDangling && one.Release == other.Release && FlagsOf(one.Id) == FlagsOf(other.Id);
        }

        return left is TermValue a && right is TermValue b && a.Kind == b.Kind && a.Arguments.Length == b.Arguments.Length &&
               a.Arguments.Zip(b.Arguments, (x, y) => IsOwnType(x) || IsOwnType(y) ? x.Equals(y) : (x is not ReferenceValue && !(x.Equals(Value.Null) && S.Object<CopyObject>(y) is not null)) || AreAlike(x, y)).All(alike => alike);
    }

    /// <summary>Groups that a condition has found to be empty.</summary>
    private bool AreAllEmpty(Value groups) => S.Object<ContainerObject>(groups) is { IsMany: true, IsEmpty: true, Owner: not null };

    private static bool IsOwnType(Value value) => value is ConstantValue { Content: ITypeSymbol };

    /// <summary>The group is one element that surely is there, not a summary; numbers that are summed up are one, and so are lists of them.</summary>
    private bool IsSingle(Value group) => Rows.IsNumber(group) || IsListOfNumbers(group) || ObjectsIn(group) is { Count: > 0 } ids && ids.All(id => S.Object(id) is { IsMany: false });

    private bool IsListOfNumbers(Value group) => S.Object<ContainerObject>(group) is { } list && list.Present.Any() && list.Present.All(Rows.IsNumber);

    private Value Unify(Value left, Value right)
    {
        if (left.Equals(right))
            return left;

        // Of several types is of none of them alone.
        if (IsOwnType(left) || IsOwnType(right))
            return Value.This;
        if (right is ConstantValue { IsNull: true })
            return left;
        if (left is ConstantValue { IsNull: true })
            return right;
        if (left is ReferenceValue one && right is ReferenceValue other && S.Object(one.Id)?.GetType() == S.Object(other.Id)?.GetType())
        {
            Recency.Fold(S, other.Id, one.Id, _ => true);
            foreach (var both in S.MembersOf(one.Id).Select(m => m.Value).Append(left).Select(v => S.Object<ContainerObject>(v)).OfType<ContainerObject>().ToArray())
                Summarize(both);
            return left;
        }

        if (left is TermValue a && right is TermValue b && a.Kind == b.Kind && a.Arguments.Length == b.Arguments.Length)
            return new TermValue(a.Kind, a.Data, a.Arguments.Select((argument, i) => Unify(argument, b[i])).ToImmutableArray());
        return left is ReferenceValue or TermValue or AmountValue ? left : right;
    }

    /// <summary>
    /// At the head of a loop, elements under keys that nobody can ask for again have none, and of those the collections are one summary:
    /// a loop that searches, or fills groups, would tell more and more of them apart.
    /// </summary>
    /// <param name="isSteady">The loop does not change the local.</param>
    private void ForgetKeys(Func<ISymbol, bool> isSteady)
    {
        var iterated = new HashSet<Value>(S.Objects.Values.OfType<IterationObject>().Select(i => Underlying(i.Source)));
        foreach (var id in S.Objects.Values.OfType<ContainerObject>().Where(c => (!c.IsExact || c.Keyed.Length > 0) && !iterated.Contains(new ReferenceValue(c.Id))).Select(c => c.Id).ToArray())
        {
            if (S.Object(id) is not ContainerObject container)
                continue;
            S.Put(container = WithoutPast(container));
            if (!container.IsExact && container.Keyed.Any(IsUnderArithmetic))
                S.Put(container = container.Anonymize(IsUnderArithmetic));
            var nested = container.Items.Where(IsNested).Concat(container.Keyed.Where(IsForgotten).Select(k => k.Item)).Distinct().Where(item => !IsGoneThrough(item)).GroupBy(item => (KindOf(item), SegmentOf(item, container), AreAllEmpty(item), IsPicked(item, id))).Where(g => g.Skip(1).Any()).ToArray();
            if (nested.Length == 0)
                continue;
            S.Put(container.Anonymize(IsForgotten) with { IsExact = false });
            foreach (var alike in nested)
                alike.OrderBy(v => S.Object(((ReferenceValue)v).Id) is { IsMany: true } ? 0 : 1).Aggregate(Unify);
        }

        bool IsNested(Value item) => item is ReferenceValue reference && (S.Object(reference.Id) is ContainerObject || HoldsCollection(item)) && !IsNamed(reference.Id);

        object KindOf(Value item) => S.Object<InstanceObject>(item)?.Type ?? (object)typeof(ContainerObject);

        bool IsGoneThrough(Value item) => iterated.Any(all => S.Object<ContainerObject>(all)?.Items.Contains(item) == true);

        static int SegmentOf(Value item, ContainerObject container) => container.Segments.TakeWhile(segment => !segment.Items.Contains(item)).Count();

        bool IsForgotten(KeyedItem keyed) => IsNested(keyed.Item) && keyed.Key.Contains(part => part is ReferenceValue reference && !IsNamed(reference.Id));

        // `entries[(low + high) / 2]`; the last element stays the last, and one under an index that is still the same stays there.
        bool IsUnderArithmetic(KeyedItem keyed) =>
            keyed.Key is TermValue { Kind: TermKind.Multiply or TermKind.Operator or TermKind.Add } computed &&
            !S.Variables.Any(v => computed.Kind == TermKind.Add
                ? v.Value.Contains(part => part.Equals(computed))
                : v.Value.Equals(computed) && (v.Key.Owner is not ISymbol local || isSteady(local)));
    }

    private bool HoldsCollection(Value item) => item is ReferenceValue holder && S.MembersOf(holder.Id).Any(member => S.Object<ContainerObject>(member.Value) is not null);

    /// <summary>Another collection has the element, or its key, for a second pass: <c>if (window.Count == 0) idle.Add(peer);</c></summary>
    private bool IsPicked(Value element, int from) =>
        S.Objects.Values.OfType<ContainerObject>().Any(other => other.Id != from && other.Present.Any(held => element.Equals(held is TermValue { Kind: TermKind.KeyOf } key ? key[0] : held)));

    /// <summary>How often the collection has changed tells nothing once none of its sizes is kept, nor does a part of it that was found to be empty.</summary>
    private ContainerObject WithoutPast(ContainerObject container)
    {
        if (container.Version > 1 && ForgetUnkeptSizes(container.Id))
            container = container with { Version = 1 };
        return container.IsExact || container.Items.All(StandsForNone) || !container.Items.Any(StandsForNone) ? container : InEach(container, items => items.Where(item => !StandsForNone(item)));
    }

    private bool StandsForNone(Value item) =>
        IsCopyOrRow(item) && ObjectsIn(item).ConvertAll(S.Object).OfType<CopyObject>().All(copy => copy.StandsForNone);

    private List<int> ObjectsIn(Value value)
    {
        var ids = new List<int>();
        Add(value);
        return ids;

        void Add(Value part) => part.Visit(inner =>
        {
            if (inner is not ReferenceValue reference || ids.Contains(reference.Id) || S.Object(reference.Id) is not { } item)
                return;
            ids.Add(reference.Id);
            if (item is ContainerObject container)
            {
                foreach (var held in container.AllItems)
                    Add(held);
            }

            foreach (var member in S.MembersOf(reference.Id))
                Add(member.Value);
        });
    }

    /// <summary>What the place made earlier of the same objects, and what it made of those, is one with them again.</summary>
    private Value Settle(Value template, int place, string role)
    {
        foreach (var id in ObjectsIn(template))
        {
            if (Ids.Earlier(place, id) is { } earlier)
                Merge(id, earlier);
        }

        foreach (var id in ObjectsIn(template))
        {
            if (Ids.Derived(place, id, role) is var made && ObjectsIn(template).Contains(made))
                Merge(made, id);
        }

        return template;

        void Merge(int from, int into)
        {
            if (S.Object(from) is not { } item || from == into)
                return;
            if (S.Object(into) is null)
                Recency.Rename(S, from, into);
            else if (S.Object(into)!.GetType() == item.GetType())
                Join(from, into);
            else
                return;
            template = template.Rewrite(v => v is ReferenceValue reference && reference.Id == from ? new ReferenceValue(into) : null);
        }
    }

    /// <summary>Elements with different duties become one summary: only what holds for all of them may be said.</summary>
    private void Join(int from, int into)
    {
        var isAlike = S.Object(from) is not CopyObject || AreAlike(new ReferenceValue(from), new ReferenceValue(into));
        Recency.Fold(S, from, into);
        if (!isAlike && S.Object(into) is CopyObject joined)
            S.Put(joined with { IsImprecise = true });
    }

    /// <summary>A copy of the summary that stands for one element; a collection may still hold many.</summary>
    private Value Instantiate(Value template, int iteration, string role)
    {
        template = Settle(template, iteration, role);
        var map = ObjectsIn(template).ToDictionary(id => id, id => Ids.Derived(iteration, id, role));
        var direct = new HashSet<int>();
        AddDirect(template);
        var (own, known) = (OwnNumbersIn(map), KnownBytesOf(map));
        Duplicate(map, item => item.IsMany && !direct.Contains(item.Id));
        CountEach(map);
        CountOwn(own, known, map);
        EnterByKey(template, map);
        TellOfEach(map);
        return NumberOccurrences(template, (id, occurrence) =>
        {
            if (!map.TryGetValue(id, out var one) || occurrence == 1 || S.Object(id) is not CopyObject { IsMany: true })
                return map.TryGetValue(id, out one) ? one : id;

            // Two elements of a pair that one summary stands for are two.
            var another = Ids.Derived(iteration, id, RoleOf(role, occurrence));
            var second = new Dictionary<int, int> { [id] = another };
            Duplicate(second, _ => false);
            CountEach(second);
            return another;
        });

        // What a member of the one holds is one as well.
        void AddDirect(Value value) => value.Visit(part =>
        {
            if (part is not ReferenceValue reference || !direct.Add(reference.Id))
                return;
            foreach (var member in S.MembersOf(reference.Id))
                AddDirect(member.Value);
        });
    }

    /// <summary>A number that counts all that a summary stands for counts each one of it.</summary>
    private void CountEach(Dictionary<int, int> map)
    {
        if (S.Holds(value => value is AmountValue amount && amount.Terms.Any(IsCounted)))
        {
            S.Rewrite(value => value is AmountValue amount && amount.Terms.Any(IsCounted)
                ? AmountValue.Normalize(amount.Terms.Concat(amount.Terms.Where(IsCounted).Select(t => t with { Copy = map[t.Copy] })), amount.Faults)
                : Rows.IsOwnRow(value, map.ContainsKey) ? value : null);
        }

        bool IsCounted(AmountTerm term) => !term.IsPart && map.ContainsKey(term.Copy);
    }

    /// <summary>A summary that stands for nothing any more: numbers count those that were taken from it one by one.</summary>
    private void Uncount(int summary, int[] members) =>
        S.Rewrite(value => value is AmountValue amount && amount.Terms.Any(t => t.Copy == summary) && amount.Terms.Any(t => members.Contains(t.Copy))
            ? amount.Map(t => t.Copy == summary ? null : t)
            : null);

    private static string RoleOf(string role, int occurrence) => occurrence == 1 ? role : role + " " + occurrence;

    /// <summary>
    /// Replaces each reference to a summary by what is given for its first, second … occurrence. A number or condition looks at the same one that stands beside it.
    /// </summary>
    private static Value NumberOccurrences(Value value, Func<int, int, int> replace)
    {
        var counts = new Dictionary<int, int>();
        return value.Rewrite(part =>
        {
            if (part is AmountValue number && Rows.IsOwnRow(value, id => number.Terms.Any(t => t.Copy == id)))
                return number.Map(t => t with { Copy = replace(t.Copy, 1) });

            // So does what a delegate or a task reads: `(lease, Task.Run(() => lease.Count))`.
            if (part is TermValue { IsMeasure: true } or TermValue { Kind: TermKind.Closure or TermKind.Reads })
                return part.Rewrite(inner => inner is ReferenceValue measured ? new ReferenceValue(replace(measured.Id, 1)) : null);

            // A view of a copy's entries is of the copy that they are of.
            if (part is TermValue { Kind: TermKind.Entries, Arguments.Length: > 1 } entries)
                return entries.Rewrite(inner => inner is ReferenceValue viewed ? new ReferenceValue(replace(viewed.Id, 1)) : null);
            if (part is not ReferenceValue reference)
                return null;
            counts[reference.Id] = counts.TryGetValue(reference.Id, out var met) ? met + 1 : 1;
            return new ReferenceValue(replace(reference.Id, counts[reference.Id]));
        });
    }

    /// <summary>Makes another object of each; the result tells the value that stands for the new one.</summary>
    private Func<Value, Value?> Duplicate(Dictionary<int, int> map, Func<AbstractObject, bool> isMany)
    {
        // Room for all of them first: what moves away takes its names with it.
        foreach (var id in map.Values)
            Fresh(id);
        foreach (var pair in map)
        {
            if (S.Object(pair.Key) is { } item)
                S.Put(State.RewriteObject(Recency.Renumber(item, pair.Value, isMany(item)), Renamed));
            foreach (var member in S.MembersOf(pair.Key).ToArray())
                S.Set(new Variable(new ReferenceValue(pair.Value), member.Key.Member), member.Value.Rewrite(Renamed));
        }

        return Renamed;

        Value? Renamed(Value value) => value is ReferenceValue reference && map.TryGetValue(reference.Id, out var id) ? new ReferenceValue(id) : null;
    }
}

using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// One object can stand for the latest that a place made, another for all before it. Folding moves the latest into the summary, and
/// with it every name and every number that mentions it.
/// </summary>
internal static class Recency
{
    /// <summary>Makes <paramref name="from"/> one of those that <paramref name="into"/> stands for.</summary>
    /// <param name="remembers">Tells what is known of the one that stays known of the summary, if it is known of all in it.</param>
    public static void Fold(State state, int from, int into, System.Func<Value, bool>? remembers = null)
    {
        var latest = state.Object(from);
        if (latest is null || from == into)
            return;
        var summary = state.Object(into);
        if (latest is CopyObject one && summary is CopyObject others && one.Version != others.Version)
            CatchUp(state, one.Version < others.Version ? one : others, System.Math.Max(one.Version, others.Version));
        if (summary is not null)
            FoldMembers(state, from, into, remembers);
        var known = remembers is null ? new List<KeyValuePair<Value, Fact>>() : KnownOfBoth(state, from, into, summary is null, remembers);
        state.Put(summary is null ? Renumber(latest, into, latest.IsMany) : StateJoin.JoinObjects(Renumber(latest, into), summary) with { IsMany = true });
        state.RemoveObject(from);
        state.Forget(key => Mentions(key, from) || (summary is not null && Mentions(key, into)));
        if (summary is not null)
            SumUp(state, from, into);
        Rename(state, from, into, merges: summary is not null && !LeaveOut(state, latest, summary, from, into));
        foreach (var fact in known)
            state.Learn(fact.Key, fact.Value);
        if (summary is null)
            return;
        var carriers = state.CarriersOf(into, throughNumbers: false);
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().Where(c => c.Keyed.Any(IsMany) || (c.IsExact && c.Items.Any(HasMany))).ToArray())
        {
            // Many are not under one key, and a key that mentions many is many keys.
            state.Put(container.Anonymize(IsMany) with { IsExact = false });
        }

        bool IsMany(KeyedItem keyed) => HasMany(keyed.Item) || Mentions(keyed.Key, into);

        bool HasMany(Value item) => !Rows.IsNumber(item) && carriers.Exists(id => Mentions(item, id));
    }

    /// <summary>Copies that have changed more or less often become one summary: a size that was up to date stays so.</summary>
    private static void CatchUp(State state, CopyObject behind, int version) =>
        state.Rewrite(value => value is AmountValue amount && amount.Terms.Any(t => t.Copy == behind.Id) ? amount.Map(t => t.Copy == behind.Id && t.Version == behind.Version ? t with { Version = version } : t) : null);

    /// <summary>Where the one or those before it were found to have no bytes, a number is not less complete for leaving them out.</summary>
    private static bool LeaveOut(State state, AbstractObject latest, AbstractObject summary, int from, int into)
    {
        if (!IsWithoutBytes(latest) && !IsWithoutBytes(summary))
            return false;
        var empty = IsWithoutBytes(latest) ? from : into;
        state.Rewrite(value => value is AmountValue amount && amount.Terms.Any(t => t.Copy == empty) ? amount.Map(t => t.Copy == empty ? null : t) : null);
        return true;

        static bool IsWithoutBytes(AbstractObject item) => item is CopyObject { Whole: not 0, Dangling: PortionStates.None, NonDangling: PortionStates.None };
    }

    /// <summary>What the members of both objects hold becomes one as well; what differs otherwise is not known.</summary>
    private static void FoldMembers(State state, int from, int into, System.Func<Value, bool>? remembers)
    {
        var alike = AlikeIn(state, from, into);
        Blur(state, state.MembersOf(from).Concat(state.MembersOf(into)).Where(member => !alike.ContainsKey(new Variable(new ReferenceValue(into), member.Key.Member))).Select(member => member.Value));
        foreach (var member in state.MembersOf(from).OrderBy(m => m.Value is ReferenceValue ? 0 : 1).ToArray())
        {
            var variable = new Variable(new ReferenceValue(into), member.Key.Member);
            if (alike.ContainsKey(variable) || state.Get(member.Key) is not { } one || state.Get(variable) is not { } other || one.Equals(other))
                continue;
            if (one is ConstantValue && other is ConstantValue)
                state.Remove(variable);
            else if (one is ConstantValue { IsNull: true })
                continue;
            else if (other is ConstantValue { IsNull: true })
                state.Set(variable, one);
            else if (one is ReferenceValue left && other is ReferenceValue right && state.Object(left.Id)?.GetType() == state.Object(right.Id)?.GetType())
                Fold(state, left.Id, right.Id, remembers);
            else
                state.Remove(variable);
            if (state.Get(variable) is null)
                state.Remove(member.Key);
        }

        foreach (var member in alike)
        {
            state.Set(member.Key, member.Value);
            state.Remove(new Variable(new ReferenceValue(from), member.Key.Member));
        }
    }

    /// <summary>Which of many objects has the size of which copy, <c>stat.Bytes = batch.TotalBytes;</c>, is not known: of these copies only what holds on all paths is said.</summary>
    private static void Blur(State state, IEnumerable<Value> members)
    {
        foreach (var id in members.OfType<AmountValue>().SelectMany(size => size.Terms).Select(term => term.Copy).Distinct().ToArray())
        {
            if (state.Object(id) is CopyObject { Whole: 0, IsPending: true } copy)
                state.Put(copy with { IsImprecise = true });
        }
    }

    /// <summary>Members that say the same of what else is in the object: <c>row.IsLarge = row.Batch.Count > 9;</c></summary>
    private static Dictionary<Variable, Value> AlikeIn(State state, int from, int into)
    {
        var members = state.MembersOf(from).Select(m => (m.Value, Variable: new Variable(new ReferenceValue(into), m.Key.Member))).ToArray();
        var held = members.Where(m => m.Value is ReferenceValue && state.Get(m.Variable) is ReferenceValue).Select(m => (From: ((ReferenceValue)m.Value).Id, Into: ((ReferenceValue)state.Get(m.Variable)!).Id)).ToArray();
        return members.Where(m => m.Value is not (ReferenceValue or ConstantValue)).Select(m => (m.Variable, Original: m.Value, Moved: held.Aggregate(m.Value, (value, one) => Moved(value, one.From, one.Into))))
            .Where(m => !m.Moved.Equals(m.Original) && m.Moved.Equals(state.Get(m.Variable))).ToDictionary(m => m.Variable, m => m.Moved);
    }

    /// <summary>Numbers in one collection that count members of a summary are kept as their sum, which counts the summary once as long as they do together.</summary>
    private static void SumUp(State state, int from, int into)
    {
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().Where(c => !c.IsTallied && c.Present.Count(IsCount) > 1).ToArray())
            state.Put(container.Anonymize(k => IsCount(k.Item)).Totalled() with { IsExact = false });

        bool IsCount(Value value) => Rows.IsNumber(value) && value.Contains(part => part is AmountValue amount && amount.Terms.Any(t => t.Copy == from || t.Copy == into));
    }

    private static List<KeyValuePair<Value, Fact>> KnownOfBoth(State state, int one, int other, bool isFirst, System.Func<Value, bool> remembers)
    {
        var known = new List<KeyValuePair<Value, Fact>>();
        foreach (var fact in state.Facts)
        {
            if (!IsAboutOnly(fact.Key, one) || !remembers(fact.Key))
                continue;
            var key = Moved(fact.Key, one, other);
            if (isFirst)
                known.Add(new(key, fact.Value));
            else if (Fact.Join(fact.Value, state.FactOf(key)) is { } joined)
                known.Add(new(key, joined));
        }

        return known;
    }

    /// <summary>The condition is on this object, and on no other.</summary>
    public static bool IsAboutOnly(Value condition, int id) =>
        Mentions(condition, id) && !condition.Contains(part => part switch
        {
            ReferenceValue reference => reference.Id != id,
            AmountValue amount => amount.Terms.Any(t => t.Copy != id),
            TermValue { Kind: TermKind.Index or TermKind.NextIndex } => true,
            _ => false,
        });

    /// <summary>The same condition on another object.</summary>
    public static Value Moved(Value condition, int from, int to) => condition.Rewrite(value => value switch
    {
        ReferenceValue reference when reference.Id == from => new ReferenceValue(to),
        AmountValue amount => amount.Map(t => t.Copy == from ? t with { Copy = to } : t),
        _ => null,
    });

    /// <summary>Takes an object out, with all that is known of it.</summary>
    public static void Remove(State state, int id)
    {
        foreach (var member in state.MembersOf(id).ToArray())
            state.Remove(member.Key);
        state.RemoveObject(id);
        state.Forget(key => Mentions(key, id));
    }

    /// <summary>Gives an object another identity.</summary>
    public static void Rename(State state, int from, int to, bool merges = false)
    {
        if (state.Object(from) is { } item)
        {
            state.RemoveObject(from);
            state.Put(Renumber(item, to, item.IsMany));
        }

        var target = new ReferenceValue(to);
        state.Rewrite(Renamed);
        foreach (var other in state.Objects.Values.ToArray())
        {
            if (other is CopyObject copy && copy.Whole == from)
            {
                state.Put(copy with { Whole = to });
            }
        }

        Value? Renamed(Value value) => value switch
        {
            ReferenceValue reference when reference.Id == from => target,
            AmountValue amount when amount.Terms.Any(t => t.Copy == from || t.Copy == to) => RenameTerms(amount, from, to, merges),
            TermValue { Kind: TermKind.Tuple } row when merges && Rows.IsOwnRow(row, id => id == from || id == to) => new TermValue(row.Kind, row.Data, row.Arguments.Select(InOwnRow).ToImmutableArray()),
            _ => null,
        };

        Value InOwnRow(Value column) => column is AmountValue own && own.Terms.Any(t => t.Copy == from) != own.Terms.Any(t => t.Copy == to) ? RenameTerms(own, from, to, merges: false) : column.Rewrite(Renamed);
    }

    /// <summary>What one object stood for, several stand for from here on.</summary>
    public static void Split(State state, int from, IReadOnlyList<int> into)
    {
        foreach (var container in state.Objects.Values.OfType<ContainerObject>().Where(c => c.Items.Any(v => Mentions(v, from))).ToArray())
        {
            state.Put(container with { Items = Parted(container.Items), IsExact = false });
        }

        foreach (var around in state.Objects.Values.OfType<IterationObject>().Where(i => i.Done.Concat(i.ToCome).Any(v => Mentions(v, from))).ToArray())
            state.Put(around with { Done = Parted(around.Done), ToCome = Parted(around.ToCome) });

        state.Rewrite(value => value is AmountValue amount && amount.Terms.Any(t => t.Copy == from)
            ? AmountValue.Normalize(amount.Terms.SelectMany(t => t.Copy == from ? into.Select(id => t with { Copy = id }) : new[] { t }), amount.Faults)
            : null);
        state.Rewrite(Replaced(into[0]));

        ImmutableArray<Value> Parted(IEnumerable<Value> items) =>
            items.SelectMany(item => Mentions(item, from) ? into.Select(id => item.Rewrite(Replaced(id))) : new[] { item }).Distinct().ToImmutableArray();

        System.Func<Value, Value?> Replaced(int id) => value => value is ReferenceValue reference && reference.Id == from ? new ReferenceValue(id) : null;
    }

    public static bool Mentions(Value value, int id) =>
        value.Contains(part => (part is ReferenceValue reference && reference.Id == id) ||
                               (part is AmountValue amount && amount.Terms.Any(t => t.Copy == id)));

    public static AbstractObject Renumber(AbstractObject item, int id, bool isMany = true) => item switch
    {
        CopyObject copy => copy with { Id = id, IsMany = isMany },
        ContainerObject container => container with { Id = id, IsMany = isMany },
        InstanceObject instance => instance with { Id = id, IsMany = isMany },
        _ => item with { Id = id },
    };

    /// <summary>
    /// A number counts the summary as often as it counts each member; where it counts the newcomer otherwise than those before it,
    /// it holds part of the bytes only.
    /// </summary>
    private static AmountValue RenameTerms(AmountValue amount, int from, int to, bool merges)
    {
        if (!merges)
            return amount.Map(t => t.Copy == from ? t with { Copy = to } : t);
        var terms = new List<AmountTerm>(amount.Terms.Where(t => t.Copy != from && t.Copy != to));
        foreach (var portion in AmountValue.Split(MemoryPortion.All))
        {
            var newcomer = amount.Terms.Where(t => t.Copy == from && t.Portion == portion).ToArray();
            var earlier = amount.Terms.Where(t => t.Copy == to && t.Portion == portion).ToArray();
            if (newcomer.Length == 0 && earlier.Length == 0)
                continue;
            // What counts some once and others twice leaves out none.
            var isOneOfEach = newcomer.Length == 1 && earlier.Length == 1;
            var agrees = isOneOfEach && !newcomer[0].IsPart && !earlier[0].IsPart &&
                (newcomer[0].Factor == earlier[0].Factor || (newcomer[0].Factor > 0 && earlier[0].Factor > 0));
            var range = isOneOfEach && newcomer[0].IsPart && earlier[0].IsPart && Equals(newcomer[0].Range, earlier[0].Range) ? newcomer[0].Range : null;
            var sample = earlier.Length > 0 ? earlier[0] : newcomer[0];
            terms.Add(sample with { Copy = to, IsPart = !agrees, Range = range, Factor = agrees ? System.Math.Max(sample.Factor, newcomer[0].Factor) : sample.Factor });
        }

        return AmountValue.Normalize(terms, amount.Faults);
    }
}

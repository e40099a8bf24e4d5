using System.Collections.Immutable;
using System.Linq;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// A loop that counts the entries of which a condition holds, <c>if (entry.Index &lt; first) bytes += entry.Size;</c>, counts what a filter would show. Whether the copy has such entries,
/// and others, stays known, so that a later loop or filter with the opposite condition comes to the rest.
/// </summary>
internal sealed partial class Evaluator
{
    private const string HasSuch = "has such entries";

    /// <summary>Stands for any entry in what is known of a copy; an unknown would be forgotten.</summary>
    private static readonly ConstantValue s_anyEntry = new("any entry");

    private TermValue HasEntryWith(Value copy, Value condition) => new(TermKind.Operator, HasSuch, copy, condition.Rewrite(part => part.Equals(AnyElement) ? s_anyEntry : null));

    /// <summary>The conditions on any element that would count the entry, or leave it out, as the loop has; of those that other code asks too.</summary>
    private ImmutableArray<Value> ConditionsFor(int entry, Value copy, bool isCounted) =>
        S.Facts.Where(fact => fact is { Key: TermValue, Value.Truth: not null } && Recency.IsAboutOnly(fact.Key, entry) && !fact.Key.Contains(part => part is AmountValue))
            .Select(fact => (Asked: fact.Key, OfAny: fact.Key.Rewrite(part => part is ReferenceValue ? AnyElement : null), Holds: fact.Value.Truth == isCounted)).ToArray()
            .Where(one => IsKnownOf(copy, one.OfAny) || IsKnownOf(copy, Not(one.OfAny)) || (_currentOperation is { } loop && IsAskedAfter(one.Asked, loop.Syntax)))
            .Select(one => one.Holds ? one.OfAny : Not(one.OfAny)).OrderBy(condition => condition.GetHashCode()).ToImmutableArray();

    private bool IsKnownOf(Value copy, Value condition) => S.FactOf(HasEntryWith(copy, condition)).Truth is not null;

    /// <summary>The loop is through: notes whether it has met entries of either kind.</summary>
    private void NoteKinds(IterationObject iteration, Value copy)
    {
        if (RangeOf(iteration.Source) is { } shown)
        {
            NoteKind(shown.AsPredicate(), iteration.HasPassed);
        }
        else if (iteration is { IsPart: false, Coverage.Sorting: { Conditions: [var counted, ..] } sorting })
        {
            NoteKind(counted, sorting.HasCounted);
            NoteKind(Not(counted), sorting.HasLeft);
        }

        void NoteKind(Value condition, bool isThere)
        {
            var known = HasEntryWith(copy, condition);
            S.IsDead |= S.FactOf(known).Truth == !isThere;
            S.Learn(known, isThere);
            if (!isThere)
                CountQuietly(((ReferenceValue)copy).Id, SliceRange.ShownBy(condition));
        }
    }

    /// <summary>Whether a view of the copy shows any entry, where an earlier loop has found out.</summary>
    private bool? ShowsAny(Value view) => RangeOf(view) is { } range ? S.FactOf(HasEntryWith(Underlying(view), range.AsPredicate())).Truth : null;

    /// <summary>An entry of a range that an earlier loop has reported is reported.</summary>
    private Value? AsLeftIn(Value view, Value? entry)
    {
        if (ShowsAny(view) == true && S.Object<CopyObject>(entry) is { } one && S.Object(one.Whole) is CopyObject { IsMany: false, IsImprecise: false } copy)
        {
            foreach (var counted in copy.Counted.Where(counted => counted.Range.Equals(RangeOf(view))))
                S.Put(one = one.With(counted.Portion, _ => PortionStates.ReportedAsNumber));
        }

        return entry;
    }

    /// <summary>What no entry of the copy is, this one is not.</summary>
    private void TellOfEntry(Value copy, Value entry)
    {
        foreach (var none in S.Facts.Where(fact => fact is { Key: TermValue { Data: HasSuch } asked, Value.Truth: false } && asked[0].Equals(copy)).Select(fact => (TermValue)fact.Key).ToArray())
            Tell(none[1].Rewrite(part => part.Equals(s_anyEntry) ? entry : null), false);
    }
}

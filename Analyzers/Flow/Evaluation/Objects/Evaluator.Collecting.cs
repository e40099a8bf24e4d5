using System;
using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>What nothing can reach any more, and what is still owed for it.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// Removes what no variable can reach any more. A copy that is removed with something left to do is lost: that is judged here.
    /// </summary>
    public void Collect(State state, Location? at, Thrown? thrown)
    {
        var (reachable, unknowns, unreached, hasKeys, settled) = Reach(state);
        foreach (var variable in unreached)
            LeaveToOwner(state, variable);
        if (settled.Count > 0)
            unknowns.UnionWith(ForgetSettled(state, settled));
        if (_hasRepeats)
        {
            foreach (var repeat in state.Copies.Where(copy => copy is { RepeatOf: not 0, IsMany: false } && reachable.Contains(copy.Id) && !reachable.Contains(copy.RepeatOf)).ToArray())
                ComeFirst(state, repeat.Id);
        }

        var gone = new List<AbstractObject>();
        foreach (var item in state.Objects.Values)
        {
            if (!reachable.Contains(item.Id))
                gone.Add(item);
        }

        foreach (var item in gone)
        {
            if (item is CopyObject copy)
                Judge(state, copy, at, thrown, id => !reachable.Contains(id));
        }

        foreach (var item in gone)
            state.RemoveObject(item.Id);

        if (hasKeys)
        {
            state.Rewrite(part => part is TermValue { Kind: TermKind.KeyOf } key && key[0].Contains(p => p is ReferenceValue reference && !reachable.Contains(reference.Id))
                ? new UnknownValue(Ids.Of(null, key, "key of what is gone"))
                : null);
        }

        Func<Value, bool> isGone = part => part switch
        {
            ReferenceValue reference => !reachable.Contains(reference.Id),
            AmountValue amount => amount.Terms.Any(t => !reachable.Contains(t.Copy)),
            UnknownValue => !unknowns.Contains(part),
            _ => false,
        };
        state.Forget(key => key.Contains(isGone));
    }

    /// <summary>
    /// Numbers and conditions that were computed from settled copies are plain numbers and conditions from here on, each equal to itself as before.
    /// </summary>
    private IEnumerable<Value> ForgetSettled(State state, HashSet<int> settled)
    {
        var terms = new HashSet<Value>();
        foreach (var value in state.Variables.Values.Concat(state.Facts.Keys).Concat(state.Objects.Values.OfType<ContainerObject>().SelectMany(c => c.AllItems.Concat(c.Keyed.Select(k => k.Key)))))
        {
            value.Visit(part =>
            {
                if (part is TermValue term && term.IsMeasure && term.Arguments.Any(a => a is ReferenceValue reference && settled.Contains(reference.Id)))
                    terms.Add(term);
            });
        }

        // The place and the copy tell which computation it was; its other arguments may differ from round to round for ever.
        var plain = new Dictionary<Value, Value>();
        foreach (var alike in terms.Cast<TermValue>().GroupBy(t => (t.Kind, t.Data, t.Arguments.OfType<ReferenceValue>().First().Id)))
        {
            foreach (var (term, index) in alike.OrderBy(t => t.GetHashCode()).Select((t, i) => (t, i)))
                plain[term] = new UnknownValue(Ids.Of(null, alike.Key, "computed", index.ToString(System.Globalization.CultureInfo.InvariantCulture)));
        }

        foreach (var unknown in plain.Values.Cast<UnknownValue>())
            Renew(state, unknown.Origin);
        state.Rewrite(part => plain.TryGetValue(part, out var unknown) ? unknown : null);
        return plain.Values;
    }

    /// <summary>Nothing more can become of the copy, nor be said of it.</summary>
    private static bool IsSettled(State state, int id) =>
        state.Object(id) is CopyObject { IsBorrowed: false, IsPending: false, IsOwned: false, NeedsRelease: false } copy &&
        (copy.Release & ReleaseStates.Owned) == 0 && (copy.Whole == 0 || IsSettled(state, copy.Whole));

    /// <summary>
    /// The objects and unknowns that variables lead to, the variables of objects that nothing leads to, whether there are keys of elements,
    /// and the settled copies that only lead to numbers and conditions.
    /// </summary>
    private static (HashSet<int> Objects, HashSet<Value> Unknowns, List<Variable> Unreached, bool HasKeys, HashSet<int> Settled) Reach(State state, Func<KeyValuePair<Variable, Value>, bool>? except = null, bool throughNumbers = true, bool throughMeasures = true)
    {
        var reachable = new HashSet<int>();
        var computedFrom = new HashSet<int>();
        var unknowns = new HashSet<Value>();
        var hasKeys = false;
        var pending = new List<KeyValuePair<Variable, Value>>();
        foreach (var variable in state.Variables)
        {
            if (except?.Invoke(variable) == true)
                continue;
            if (variable.Key.Instance is ReferenceValue)
                pending.Add(variable);
            else
                Mark(variable.Value);
        }

        // Members of objects count only while the object itself can be reached.
        for (var again = true; again;)
        {
            again = false;
            foreach (var id in computedFrom.Count == 0 || !throughMeasures ? [] : computedFrom.Where(id => !reachable.Contains(id) && !IsSettled(state, id)).ToArray())
            {
                MarkObject(id);
                again = true;
            }

            // What a loop goes through beside its own collection.
            foreach (var item in state.Objects.Values)
            {
                if (item is not IterationObject { Beside: not 0 } other || !reachable.Contains(other.Beside) || reachable.Contains(other.Id))
                    continue;
                MarkObject(other.Id);
                again = true;
            }

            for (var i = pending.Count - 1; i >= 0; i--)
            {
                if (!reachable.Contains(((ReferenceValue)pending[i].Key.Owner).Id))
                    continue;
                Mark(pending[i].Value);
                pending.RemoveAt(i);
                again = true;
            }
        }

        computedFrom.ExceptWith(reachable);
        return (reachable, unknowns, pending.ConvertAll(static member => member.Key), hasKeys, computedFrom);

        void Mark(Value value)
        {
            if (value is TermValue { HasKey: true })
            {
                hasKeys = true;
                value = value.Rewrite(part => part is TermValue { Kind: TermKind.KeyOf } ? Value.Null : null);
            }

            MarkHeld(value);
        }

        void MarkHeld(Value part)
        {
            MarkPart(part);
            if (part is not TermValue term)
                return;
            foreach (var argument in term.Arguments)
            {
                if (argument is ReferenceValue reference && term.IsMeasure)
                    computedFrom.Add(reference.Id);
                else
                    MarkHeld(argument);
            }
        }

        void MarkPart(Value part)
        {
            switch (part)
            {
                case UnknownValue:
                    unknowns.Add(part);
                    break;
                case ReferenceValue reference:
                    MarkObject(reference.Id);
                    break;
                case AmountValue amount when throughNumbers:
                    foreach (var term in amount.Terms)
                        MarkObject(term.Copy);
                    break;
                case TermValue { Kind: TermKind.Enumerator or TermKind.Index or TermKind.NextIndex or TermKind.Node, Data: int iteration }:
                    MarkObject(iteration);
                    break;
            }
        }

        void MarkObject(int id)
        {
            if (id == 0 || !reachable.Add(id))
                return;
            switch (state.Object(id))
            {
                case ContainerObject container:
                    foreach (var item in container.AllItems)
                        Mark(item);
                    foreach (var keyed in container.Keyed)
                        Mark(keyed.Key);
                    if (container.Count is { } count)
                        MarkHeld(count);
                    if (container is { Filled: not null, Length: UnknownValue length })
                        unknowns.Add(length);

                    break;
                case IterationObject iteration:
                    Mark(iteration.Source);
                    MarkObject(iteration.Copies);
                    if (iteration.Current is not null)
                        Mark(iteration.Current);

                    // Nothing but the iteration holds the entry whose index it gives.
                    if (iteration.Current is TermValue { Kind: TermKind.KeyOf } index && state.Object<CopyObject>(index[0]) is { Whole: not 0 })
                        MarkHeld(index[0]);
                    if (iteration.Group is not null)
                        Mark(iteration.Group);
                    foreach (var group in iteration.Done.Concat(iteration.ToCome))
                        Mark(group);
                    break;
                case CopyObject { Whole: not 0 } entry:
                    MarkObject(entry.Whole);
                    break;
            }
        }
    }

    /// <summary>
    /// Copies of the root are judged; of private code that is followed only those of methods that take delegates, since what these do
    /// is known only from the call.
    /// </summary>
    public static bool IsJudged(AcquisitionSite site) => site.Frame.Caller is null || site.IsKnownToCaller || TakersOf(site.Frame).Any();

    /// <summary>The frame's method where it takes a delegate; of a function, the private methods around it whose delegates it calls.</summary>
    public static IEnumerable<IMethodSymbol> TakersOf(Frame frame) => frame.Method switch
    {
        { MethodKind: MethodKind.LambdaMethod or MethodKind.LocalFunction } => frame.Body.Variables.OfType<IParameterSymbol>().Where(parameter => parameter.Type.TypeKind == TypeKind.Delegate)
            .Select(parameter => parameter.ContainingSymbol).OfType<IMethodSymbol>().Where(around => IsPrivate(around) && TakesDelegate(around)),
        { } method when TakesDelegate(method) => [method],
        _ => [],
    };

    /// <summary>The method calls what its caller passes, or what whoever made its object gave to that.</summary>
    public static bool TakesDelegate(IMethodSymbol? method) =>
        method is { MethodKind: MethodKind.Ordinary } &&
        (method.Parameters.Any(p => p.Type.TypeKind == TypeKind.Delegate) || (IsPrivate(method.ContainingType) && method.ContainingType.GetMembers().Any(HoldsDelegate)));

    private static bool HoldsDelegate(ISymbol member) => member switch
    {
        IFieldSymbol field => field.Type.TypeKind == TypeKind.Delegate,
        IMethodSymbol { MethodKind: MethodKind.Constructor } constructor => constructor.Parameters.Any(p => p.Type.TypeKind == TypeKind.Delegate),
        _ => member is IEventSymbol,
    };

    /// <summary>The end of a copy's life on this path.</summary>
    private void Judge(State state, CopyObject copy, Location? at, Thrown? thrown, Func<int, bool>? isGone = null)
    {
        if (state.IsDead || copy.IsBorrowed || copy.Whole != 0 || EndsProcess)
            return;

        // Which entries are in which number, and which of many elements in which list, is known only roughly on a single path, too.
        if (_takesSamples && (copy.IsMany || copy.IsPartlyReported || Verdict.Of(copy.Site).AnyShare))
            return;
        if (!IsJudged(copy.Site))
        {
            if (copy.IsPending || copy.NeedsRelease)
                Verdict.LostInCallees.Add(copy.Site.Location);
            return;
        }

        var missing = copy.Missing;
        var needsRelease = copy.NeedsRelease;
        if (copy.IsImprecise)
        {
            // Joined paths: only what is so on all of them.
            missing = AmountValue.Split(missing).Where(p => copy[p] == PortionStates.Pending).Aggregate(MemoryPortion.None, (all, p) => all | p);
            needsRelease &= copy.Release == ReleaseStates.Open && ((copy.Dangling | copy.NonDangling) & PortionStates.Pending) == 0;
        }

        var record = Verdict.Of(copy.Site);
        record.IsPerhapsLost |= copy.IsPending || copy.NeedsRelease;

        // What was empty tells nothing of how the others come to their report, nor do joined paths.
        var isEmpty = (copy.Dangling | copy.NonDangling) == PortionStates.None;
        if (copy.TakenAt is { } taken && (missing == MemoryPortion.None ? !isEmpty : copy.HasReport))
            record.DischargedWhereTaken.Add(taken);
        if (missing == MemoryPortion.None && !needsRelease)
        {
            if (!copy.IsImprecise && !isEmpty)
                record.NoteGood(state.Path);
            return;
        }

        var isPart = copy.IsPartlyReported || (missing != MemoryPortion.None && missing != copy.Site.Portion);
        Verdict.Lose(copy.Site, new Loss(
            missing, isPart, needsRelease, state.Path, at ?? CurrentLocation ?? copy.Site.Location, thrown ?? state.Unwinding ?? FaultOn(state), copy.TakenAt, copy.IsImprecise, copy.IsMany || copy.IsBeforeItsTurn,
            IsLeftOut: !copy.IsCounted && copy.Site.IsElement && (HasCounted(state, copy.Site) || (IsHeld(state, copy.Id) && HasOthers())),
            IsStillCounted: copy.IsStillCounted));

        // Code goes on with other elements of the collection: `foreach (var page in pages[..count]) bytes += page.Size;`
        bool HasOthers() => isGone is not null && state.Copies.Any(other => other.Site == copy.Site && other.IsPending && !isGone(other.Id));
    }

    /// <summary>
    /// A number that counts some elements of a collection was reported: the others that are in there are the part that it leaves out, whatever becomes of them. What was
    /// taken out before is missing by itself, and so is what a loop passes over that reports its elements one by one.
    /// </summary>
    private void NoteLeftOut(CopyObject reported)
    {
        Verdict.Of(reported.Site).AnySum = true;
        var loops = S.Objects.Values.OfType<IterationObject>().Where(i => i.Current is not null && IsIn(i, reported.Id)).ToArray();
        var beside = S.Objects.Values.OfType<ContainerObject>().Where(c => Holds(c, reported.Id)).ToArray();
        foreach (var copy in S.Copies.Where(c => c is { IsPending: true, IsCounted: false, IsPartlyReported: false } && c.Site == reported.Site && beside.Any(collection => Holds(collection, c.Id))).ToArray())
        {
            if (!loops.Any(i => IsIn(i, copy.Id)))
                S.Put(copy with { IsPartlyReported = true });
        }

        static bool IsIn(IterationObject loop, int id) => loop.Done.Concat(loop.ToCome).Append(loop.Current!).Any(group => Recency.Mentions(group, id));
    }

    /// <summary>A collection holds the copy, by itself or in a tuple or the like.</summary>
    private static bool IsHeld(State state, int id) =>
        state.Objects.Values.OfType<ContainerObject>().Any(c => Holds(c, id));

    private static bool Holds(ContainerObject collection, int id) => collection.AllItems.Any(item => item.Contains(v => v is ReferenceValue reference && reference.Id == id));

    /// <summary>A number counts the bytes of another copy of the site.</summary>
    private static bool HasCounted(State state, AcquisitionSite site) =>
        state.Holds(value => value is AmountValue amount && amount.Terms.Any(t => state.Object(t.Copy) is CopyObject copy && copy.Site == site));
}

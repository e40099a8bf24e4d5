using System;
using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Delegates that the framework runs for each of many elements, <c>names.Select(name => { hits++; return name; }).ToList()</c>: of the runs one or a few are followed, and what they have
/// counted may be any number after that.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>Follows one run of what is run once for each element, of which there may be none.</summary>
    private Value? RunForMany(Value closure, Value element, IOperation at, bool isOneThere = false)
    {
        var before = S.Clone();
        // What it does to a copy that is not its element, it does again for the next.
        if (Assumptions.IsPlain(element) && ActsOnCaptured(closure, at) && _choices.Either())
            InvokeClosure(closure, [Unknown(at, "earlier element")], at);
        if (InvokeClosure(closure, new[] { element }, at) is { } result)
        {
            CountAnyTimes(before, at, mayNotRun: !isOneThere && HasSameCopies(before));
            foreach (var kept in S.Copies.Where(copy => before.Object(copy.Id) is null && IsKept(copy)).ToArray())
                BecomeMany(new ReferenceValue(kept.Id));
            return result;
        }

        LetCall(new[] { closure }, at);
        return null;
    }

    /// <summary>A selector with a <c>throw</c> may come to it for a later element: what it has made for the earlier ones then gets to nobody.</summary>
    /// <returns>That is the way which was followed.</returns>
    private bool ThrowsForLater(Value selector, Value made, IOperation at)
    {
        if (selector is not TermValue { Data: IMethodSymbol { IsAsync: false } function } || CopiesIn(made).Count == 0 || !Context.Graphs.MayThrow(function, Context.CancellationToken) || !_choices.Either())
            return false;
        var mark = _held;
        Hold(made);
        InvokeClosure(selector, [Unknown(at, "later element")], at);
        Drop(mark);
        return true;
    }

    /// <summary>The delegate reports, releases or hands over a copy that a variable around it holds: <c>peers.Select(peer => peer.SendAsync(batch))</c>.</summary>
    private bool ActsOnCaptured(Value closure, IOperation at) =>
        MayAct(closure) && UsedBy((IMethodSymbol)((TermValue)closure).Data!).Select(symbol => S.Get(Variable.Of(symbol))).OfType<ReferenceValue>().Where(IsOneCopy).ToArray() is { Length: > 0 } captured &&
        Shows(closure, () => Unknown(at, "element"), at, before => captured.Any(copy => S.Object<CopyObject>(copy) is { } now && IsTreated(now, before)));

    /// <summary>
    /// One run for all elements does not show what the selector does: it leaves something to the next run, in a variable or collection around it or with another copy, has a finally for its
    /// own element, or goes by keys.
    /// </summary>
    private bool NeedsRounds(Value selector, Value elements, IOperation at) => selector is TermValue { Kind: TermKind.Closure, Data: IMethodSymbol function } && !Acquires(selector) &&
        BodiesFrom(function).ToArray() is var bodies &&
        (UsedBy(function).Any(captured => S.Object<ContainerObject>(S.Get(Variable.Of(captured))) is not null || (MayAct(selector) && bodies.Any(part => part.Body.WritesOf(captured).Any()))) ||
         ActsOnCaptured(selector, at) || (MayAct(selector) && (IsOfKeys(elements) || function.Parameters is [{ Type.MetadataName: "KeyValuePair`2" }] && !Context.Shapes.Of(function.ReturnType).HasCopies && !IsNumeric(function.ReturnType) || bodies.Any(part => part.Body.HasFinally))));

    /// <summary>The selector reports the entries of a copy as they pass, or adds their sizes up: <c>batch.Select(entry => { bytes += entry.Size; return entry.Index; })</c>.</summary>
    private bool ActsOnEntries(TermValue projection, Value entries, IOperation at) =>
        projection.Data is null && S.Object<CopyObject>(Underlying(entries)) is { IsBorrowed: false } copy && MayAct(projection[1]) && !Acquires(projection[1]) &&
        Shows(projection[1], () => ProjectThrough(entries, EntryOf(copy, Ids.Of(Frame, at.Syntax, "some entry"), at, isProjected: true) ?? Unknown(at)), at, before =>
            S.Copies.Any(entry => entry.Whole == copy.Id && before.Object(entry.Id) is not null && IsTreated(entry, before)) || before.Variables.Any(variable => IsSummedUp(variable.Value, S.Get(variable.Key))));

    /// <summary>Whether a trial run of the delegate has such an effect, compared with the state before it; the state stays as it is.</summary>
    private bool Shows(Value closure, Func<Value> element, IOperation at, Func<State, bool> effect) => MayHappen(() =>
    {
        var passed = Hold(element());
        var before = S.Clone();
        InvokeClosure(closure, [S.Get(passed)!], at);
        return effect(before);
    });

    /// <summary>What the run has made is in a collection: <c>all.Add(batch)</c>.</summary>
    private bool IsKept(CopyObject copy) => !copy.IsMany && S.Objects.Values.OfType<ContainerObject>().Any(c => c.Present.Contains(new ReferenceValue(copy.Id)));

    /// <summary>What the latest run has counted, later ones count as well.</summary>
    /// <param name="before">The state before the first of them.</param>
    /// <param name="mayNotRun">Nor did it have to run.</param>
    private void CountAnyTimes(State before, IOperation at, bool mayNotRun)
    {
        if (S.IsDead)
            return;
        foreach (var (place, earlier) in before.Variables.Select(v => (v.Key, v.Value)).ToArray())
        {
            if ((place.Member ?? place.Owner) is ISymbol symbol && S.Get(place) is { } now && !now.Equals(earlier) && Assumptions.IsPlain(earlier) && Assumptions.IsPlain(now) &&
                AnyNumber(earlier, now, at, symbol.Name, mayNotRun) is { } any)
            {
                S.Set(place, any);
            }
        }

        foreach (var filled in before.Objects.Values.OfType<ContainerObject>().Where(c => c.HoldsOnlyData).ToArray())
        {
            if (S.Object(filled.Id) is ContainerObject { HoldsOnlyData: true } now && !now.Present.SequenceEqual(filled.Present))
                S.Put(FilledAnyTimes(filled, now, at, mayNotRun));
        }
    }

    /// <summary>What a variable is after any number of runs: a number that grew is not below what it was. Null where that is what it is now.</summary>
    private Value? AnyNumber(Value earlier, Value now, IOperation at, string name, bool mayNotRun)
    {
        var (grows, shrinks) = (Assumptions.IsLess(S, earlier, now) == true, Assumptions.IsLess(S, now, earlier) == true);
        if (!mayNotRun && !grows && !shrinks)
            return null;
        var (minimum, maximum) = Assumptions.Bounds(S, mayNotRun ? earlier : now);
        var fact = Fact.Nothing with { Minimum = grows ? minimum : long.MinValue, Maximum = shrinks ? maximum : long.MaxValue };
        var any = Unknown(at, name);
        if (!fact.SaysNothing)
            S.Learn(any, fact);
        return any;
    }

    /// <summary>A list that each run adds to has any number of elements, an array of counters any numbers.</summary>
    private ContainerObject FilledAnyTimes(ContainerObject filled, ContainerObject now, IOperation at, bool mayNotRun)
    {
        if (now is { IsExact: true, Keyed.Length: 0 } && now.Items.Length == filled.Items.Length)
            return Changed(now) with { Items = now.Items.Select((item, i) => item.Equals(filled.Items[i]) ? item : AnyNumber(filled.Items[i], item, at, "number " + i, mayNotRun) ?? item).ToImmutableArray() };
        return Changed(now) with { IsExact = false, IsEmpty = mayNotRun && filled.IsEmpty != false ? null : now.IsEmpty };
    }

    /// <summary>The loop comes to each of its elements by itself.</summary>
    private bool IsOverFew(int iteration) => S.Object(iteration) is IterationObject { Source: var source } && S.Object<ContainerObject>(Underlying(source)) is { Acquires: null } few && IteratesExactly(few);

    /// <summary>Whether it ran, and what it did to a copy, may be told by the same flag.</summary>
    private bool HasSameCopies(State before) => S.Copies.All(copy => copy.IsBorrowed || copy.Equals(before.Object(copy.Id)));
}

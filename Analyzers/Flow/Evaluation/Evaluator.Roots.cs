using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>The end of a root: what it hands out, and what is judged then.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateYield(IReturnOperation yield)
    {
        var value = Evaluate(yield.ReturnedValue);
        if (S.IsDead)
            return Value.Null;
        if (Frame.IsStepped)
            return value;
        if (S.Get(Frame.YieldsInto) is { } collected)
        {
            // It is run to its end at once: nothing waits meanwhile.
            AddItem(collected, value, yield);
            return Value.Null;
        }

        if (Frame.Caller is null)
            HandOutYielded(Delivered(value, yield), yield.Syntax.GetLocation());
        NoteSuspension(yield, value);

        // Whoever gets the element may do anything before asking for the next.
        if (Frame.Caller is null)
            LetOthersIn(yield.Syntax);
        return Value.Null;
    }

    /// <summary>Of what private code yields, its consumer may do its part, and the iterator the rest once it goes on.</summary>
    private void HandOutYielded(Value value, Location at)
    {
        HandOut(value, at);
        if (Frame.Root.Method is not { } method || !IsPrivate(method) || S.IsDead)
            return;
        foreach (var copy in CopiesIn(value))
            S.Put(copy with { IsImprecise = true });
    }

    /// <summary>A value leaves the root: from a marked member it hands the duty over, from private code to whoever called it.</summary>
    private void HandOut(Value value, Location at, ParameterContract? output = null)
    {
        var root = Frame.Root;
        var tracks = output is null ? RootContract(root).Tracks : output.Tracks;
        var isRead = tracks is null && output is null && root.Method is { } reader && !IsPrivate(reader);
        var copies = CopiesIn(isRead ? value.Rewrite(part => part is TermValue { Kind: TermKind.Projection, Arguments: [_, TermValue { Data: IMethodSymbol selector }] } && PlainTypes.IsScalar(selector.ReturnType) ? Value.Null : null) : value);

        // Who calls private code may report the numbers that it returns; a copy that was reported itself is not theirs for that.
        if (root.Method is null || IsPrivate(root.Method))
            copies = copies.Union(CountedWithin(value).Select(S.Object).OfType<CopyObject>().Where(c => c.Whole == 0 && !c.IsLeased)).ToList();

        // They see what is in the objects that it returns, too.
        if (root.Method is null || IsPrivate(root.Method))
        {
            copies = copies.Union(CopiesInMembers(value)).ToList();

            // What a delegate keeps is theirs only if there is somebody who calls.
            if (CopiesOfDelegates(value) is { Count: > 0 } kept && (root.Method is null || !new PassedConstants(Context).IsNeverCalled(root.Method)))
                copies = copies.Union(kept).ToList();
        }

        // What was only read out of a copy, the terms of its entries, leaves it here.
        if (isRead && PlainTypes.IsPlain(root.Method!.ReturnType))
            copies.RemoveAll(copy => !PlainTypes.IsPlain(copy.Site.Type));
        if (S.IsDead || copies.Count == 0)
            return;
        if (tracks is { } contract)
        {
            // What a query makes of the entries of a copy that is done with is another copy.
            if (IsProjected(value) && S.Object<CopyObject>(Underlying(value)) is { IsPending: false })
                return;
            Move(value, contract.Portion, at);
            return;
        }

        if (output is null && (RootContract(root).SharesReceiver || RootContract(root).Parameters.Any(p => p.Shares)))
        {
            // The result stands for what came in; what was made here leaves unmarked.
            copies = copies.Where(c => c.Site.Kind != SiteKind.OwnedParameter).ToList();
        }

        var isPrivate = root.Method is null || IsPrivate(root.Method);
        foreach (var copy in copies)
        {
            if (copy.IsBorrowed || (copy.Site.Kind == SiteKind.OwnedField && !copy.IsPending && !(isPrivate && copy.NeedsRelease)))
                continue;

            // An entry is done with when its copy is: `var first = batch[0]; trace.Report(batch); return first;`
            if (!isPrivate && copy.Whole != 0 && S.Object(copy.Whole) is CopyObject { IsPending: false })
                continue;
            if (copy.IsPending && !isPrivate && !copy.IsImprecise)
                Verdict.Note(Verdict.Of(copy.Site).HandedOut, at, S.Path, copy.Missing, string.Empty);
            if (isPrivate)
                Verdict.Of(copy.Site).AnyMove = true;
            if (copy.IsPending || isPrivate)
            {
                S.Put(copy.With(MemoryPortion.All, s => (s & PortionStates.Pending) != 0 ? (s & ~PortionStates.Pending) | PortionStates.Moved : s) with
                {
                    Release = isPrivate || !copy.HasReport ? (copy.Release & ~ReleaseStates.Open) | ReleaseStates.Moved : copy.Release,

                    // What a finally does to it after that shows where the caller goes on with it.
                    IsImprecise = copy.IsImprecise || isPrivate,
                });
            }
        }
    }

    /// <summary>The copies that the objects made here and in the value have in their members, at any depth.</summary>
    private IEnumerable<CopyObject> CopiesInMembers(Value value)
    {
        var (found, seen) = (new List<CopyObject>(), new HashSet<int>());
        Visit(value);
        return found;

        void Visit(Value held)
        {
            foreach (var id in ObjectsIn(held).Where(id => S.Object(id) is not null && seen.Add(id)).ToArray())
            {
                if (S.Object(id) is ContainerObject container)
                    container.AllItems.ToList().ForEach(Visit);
                foreach (var member in S.MembersOf(id).ToArray())
                {
                    found.AddRange(CopiesIn(member.Value));
                    Visit(member.Value);
                }
            }
        }
    }

    /// <summary>The root returns: out parameters hand over, owned fields keep what is theirs, everything else is judged.</summary>
    public void Finish(Frame frame, BodyResult result, ISet<State>? undischarged = null)
    {
        Frame = frame;
        foreach (var state in result.Normal)
        {
            S = state.Clone();
            NoteReleasedResult(frame);
            HandOutThis(frame);
            foreach (var exit in HandOutOutputs(frame).ToArray())
            {
                S = exit;
                Settle(frame, null);
            }
        }

        foreach (var (state, thrown) in result.Thrown)
        {
            S = state.Clone();
            var isFilled = FillsForCallers(frame.Method, state);
            foreach (var exit in isFilled ? HandOutOutputs(frame).ToArray() : new[] { S })
            {
                S = exit;
                Settle(frame, thrown, isFilled);
            }
        }

        if (frame.Method is null && ConstructorThrows.After(frame.Owner, Context.CancellationToken) is { } source)
        {
            foreach (var state in result.Normal)
            {
                S = state.Clone();
                Settle(frame, new Thrown(true, null, source, ImmutableArray<ControlFlowRegion>.Empty));
            }
        }
    }

    /// <summary>What a <c>using</c> releases as the member returns, its callers would look at: <c>return entries.Select(…);</c></summary>
    private void NoteReleasedResult(Frame frame)
    {
        foreach (var kept in S.Variables.Where(variable => !variable.Key.Equals(Variable.Result(frame))).SelectMany(variable => ReadsIn(variable.Value)).ToArray())
            NoteReadTooLate(kept, (SyntaxNode)kept.Data!);
        NoteHandlers(frame);
        foreach (var output in frame.Method is { } member && !IsPrivate(member) ? member.Parameters.Where(parameter => parameter.RefKind == RefKind.Out) : [])
        {
            if (ReleasedWithin(S.Get(Variable.Of(output))) is { } left && !IsRefused(frame) && Writes.In(frame.Graph.OriginalOperation.Syntax, output.Name).LastOrDefault().Node is { } written)
                Verdict.Note(Verdict.Of(left.Site).UsedAfterRelease, written.GetLocation(), S.Path, MemoryPortion.All, string.Empty);
        }

        if (frame.Method is not { } method || S.LeftAt is not { } returned || S.Get(Variable.Result(frame)) is not { } result)
            return;
        foreach (var running in ReadsIn(result))
            NoteReadTooLate(running, returned);
        if (IsPrivate(method))
            return;
        if (ReleasedWithin(result) is { } copy)
            Verdict.Note(Verdict.Of(copy.Site).UsedAfterRelease, returned.GetLocation(), S.Path, MemoryPortion.All, string.Empty);
        else if (frame.Graph.Blocks.Select(block => block.BranchValue).FirstOrDefault(value => value?.Syntax == returned) is { } at)
            NoteRunLater(result, at);
    }

    /// <summary>The member answers that nothing comes out.</summary>
    private bool IsRefused(Frame frame) => S.Get(Variable.Result(frame)) is { } answer && frame.Method!.ReturnType.SpecialType == SpecialType.System_Boolean && Assumptions.Decide(S, answer) != true;

    /// <summary>The exits of a root, once its <c>out</c> parameters have handed over.</summary>
    public List<State> HandOutOutputs(Frame frame, IEnumerable<State> exits)
    {
        Frame = frame;
        return [.. exits.SelectMany(exit => { S = exit.Clone(); return HandOutOutputs(frame); })];
    }

    private IEnumerable<State> HandOutOutputs(Frame frame)
    {
        var states = new List<State> { S };
        if (frame.Method is not { } method)
            return states;
        var contract = RootContract(frame);
        foreach (var parameter in method.Parameters.Where(p => p.RefKind is RefKind.Out or RefKind.Ref))
        {
            var part = contract.Parameter(parameter.Ordinal);
            var next = new List<State>();
            foreach (var state in states)
            {
                if (state.Get(Variable.Of(parameter)) is not { } value)
                {
                    next.Add(state);
                    continue;
                }

                var result = state.Get(Variable.Result(frame));
                foreach (var outcome in new[] { true, false })
                {
                    var isSplit = part.Tracks?.When is not null && result is not null;
                    if (!isSplit && !outcome)
                        break;
                    foreach (var narrowed in isSplit ? Assumptions.Assume(state.Clone(), result!, outcome) : new[] { state })
                    {
                        if (isSplit && outcome != part.Tracks!.Value.When)
                        {
                            next.Add(narrowed);
                            continue;
                        }

                        foreach (var (exit, output) in Delivered(narrowed, narrowed.Get(Variable.Of(parameter)) ?? value, frame.Graph.OriginalOperation))
                        {
                            Within(exit, () => HandOut(output, parameter.Locations[0], part));
                            next.Add(exit);
                        }
                    }
                }
            }

            states = next;
        }

        return states;
    }

    private void Settle(Frame frame, Thrown? thrown, bool isFilled = false)
    {
        var state = S;
        var returned = state.Get(Variable.Result(frame));
        var location = thrown?.Source.GetLocation() ?? state.LeftAt?.GetLocation() ?? EndOf(frame);
        var isPrivate = frame.Method is not null ? IsPrivate(frame.Method) : frame.Owner is { IsStatic: false, ContainingType: { } type } && IsPrivate(type);
        SettleConditionalOwners(state, returned, thrown);
        if (thrown is not null && frame.Method is null or { MethodKind: MethodKind.Constructor })
            LoseConstructed(state, thrown);
        if (isPrivate && frame.Method is { } callee)
        {
            foreach (var copy in callee.Parameters.SelectMany(p => CopiesWithin(state.Get(ArgumentOf(frame, p.Ordinal)))).Where(c => !c.IsBorrowed && c.Site.Kind != SiteKind.OwnedParameter).ToArray())
            {
                Verdict.Of(copy.Site).AnyMove |= copy.IsPending;
                state.Put(copy.With(MemoryPortion.All, _ => PortionStates.None));
            }
        }

        NoteStillHeld(state, frame, thrown);
        foreach (var variable in state.Variables.Keys.ToArray())
        {
            var isOwn = variable.Owner is Frame || (variable.Owner is ISymbol symbol &&
                (frame.Method is null || SymbolEqualityComparer.Default.Equals(symbol.ContainingSymbol, frame.Method.OriginalDefinition) || symbol.ContainingSymbol is not IMethodSymbol));
            if (isOwn)
                state.Remove(variable);
        }

        Collect(state, location, thrown);

        // What fields or captured variables still hold, or captured numbers count: a private member's callers see it there.
        var held = new HashSet<int>(isPrivate && (thrown is null || isFilled)
            ? state.Variables.Where(v => (thrown is null && !frame.HasNoCallers) || v.Key.Owner is ILocalSymbol or IParameterSymbol).SelectMany(v => v.Key.Owner is ILocalSymbol or IParameterSymbol ? CopiesWithin(v.Value) : CopiesIn(v.Value)).Select(c => c.Id).Concat(state.Variables.Where(v => v.Key.Owner is ILocalSymbol or IParameterSymbol).SelectMany(v => CountedIn(v.Value)))
            : Enumerable.Empty<int>());
        foreach (var copy in state.Copies.ToArray())
        {
            if (held.Contains(copy.Id))
            {
                Verdict.Of(copy.Site).AnyMove |= copy.IsPending;
                Verdict.IsLeftToCallers |= !frame.HasNoCallers && !copy.IsBorrowed && (copy.IsPending || copy.NeedsRelease) && LeftToCallers.IsLeftBy(frame.Method, Contracts);
            }
            else
                Judge(state, copy, location, thrown);
        }
    }

    /// <summary>The copies whose bytes are in the numbers of the value.</summary>
    private static IEnumerable<int> CountedIn(Value value)
    {
        var counted = new List<int>();
        value.Visit(part => counted.AddRange(part is AmountValue amount ? amount.Terms.Select(t => t.Copy) : Enumerable.Empty<int>()));
        return counted;
    }

    /// <summary>An object whose constructor throws is nobody's: what it owned already is lost.</summary>
    private void LoseConstructed(State state, Thrown thrown)
    {
        ForgetThis(state, Frame);
        foreach (var variable in state.Variables.Where(v => Value.This.Equals(v.Key.Instance)).ToArray())
        {
            // Who rejects an argument has not taken the others.
            foreach (var copy in CopiesIn(variable.Value).Where(copy => copy.Site.Kind != SiteKind.OwnedParameter || thrown.Type?.Name != nameof(System.ArgumentNullException)))
            {
                state.Put(copy.With(MemoryPortion.All, s => (s & PortionStates.Owned) != 0 ? PortionStates.Pending : s) with
                {
                    Release = (copy.Release & ReleaseStates.Owned) != 0 ? ReleaseStates.Open : copy.Release,
                });
            }

            state.Remove(variable.Key);
        }
    }

    /// <summary>Owned parameters whose contract holds for the other return value only must come back untouched.</summary>
    private void SettleConditionalOwners(State state, Value? returned, Thrown? thrown)
    {
        foreach (var copy in state.Copies.Where(c => c.Site.When is not null && c.Site.Frame.Caller is null).ToArray())
        {
            var answer = returned is TermValue { Kind: TermKind.Task } later ? later[0] : returned;
            var outcome = thrown is not null ? !copy.Site.When : answer is null ? null : Assumptions.Decide(state, answer);

            // An answer that is computed at the end, and has nothing to do with what became of the copy, may be either.
            if (outcome is null && answer is not null && IsTakenOver(copy) && !copy.IsImprecise && answer is not TermValue { Kind: TermKind.Fault })
                outcome = !copy.Site.When;
            if (outcome is null || outcome == copy.Site.When)
                continue;
            if (thrown is null && IsTakenOver(copy) && copy.Site.Symbol is { } parameter &&
                !Verdict.BrokenContracts.Any(b => SymbolEqualityComparer.Default.Equals(b.Subject, parameter)))
            {
                Verdict.BrokenContracts.Add((parameter, copy.Site.Location, $"is discharged although the member returns {(outcome == true ? "true" : "false")}"));
            }

            state.RemoveObject(copy.Id);
        }
    }

    /// <summary>Something was done of what the contract takes over: a portion reported or passed on, or, of a copy that came reported, <c>[OwnsMemory(None, When = true)]</c>, its release.</summary>
    private static bool IsTakenOver(CopyObject copy) => copy.Site.Portion == MemoryPortion.None
        ? (copy.Release & ~ReleaseStates.Open) != 0
        : AmountValue.Split(copy.Site.Portion).Any(portion => (copy[portion] & (PortionStates.AnyReport | PortionStates.Moved | PortionStates.Owned)) != 0);

    public bool IsDischarging(Frame frame) =>
        frame.IsOwnerRun || (frame.Method is { } method && (IsDisposal(method) && method.Name != "Close" || Contracts.For(method) is { ReportsReceiver: not null } or { ReleasesReceiver: true } || DischargesOwner(method)));

    /// <summary><c>static void Free([ReleasesMemory] Page page)</c>, where a page owns copies.</summary>
    private bool DischargesOwner(IMethodSymbol method) =>
        method.Parameters.Any(parameter => Contracts.For(method).Parameter(parameter.Ordinal) is { Reports: not null } or { Releases: true } && parameter.Type is INamedTypeSymbol owner && OwnedFieldsOf(owner).Any());

    private static Location EndOf(Frame frame)
    {
        var syntax = frame.Graph.OriginalOperation.Syntax;
        var last = syntax.GetLastToken();
        return last.RawKind == 0 ? syntax.GetLocation() : last.GetLocation();
    }
}

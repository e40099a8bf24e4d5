using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Notices borrows that are kept, and makes the copies that <c>ToArray</c> takes of them.</summary>
/// <remarks>
/// A borrow from a cache is followed as a copy that owes nothing. A borrow from a copy is a part of that copy. In both
/// cases <see cref="Symbol.Copy"/> is the lender, and its obligation remembers where a borrow is kept.
/// </remarks>
internal static class Borrows
{
    private const string Held = "held across an await or yield";

    private static readonly Field s_wrapped = new("<wrapped>");

    /// <summary>The result of a <c>[LendsMemory]</c> method of a copy or of another borrow.</summary>
    public static Value Lend(PathRun path, Value lender) =>
        new Symbol(SymbolSource.Input, path.Instruction.Type)
        {
            Parent = path.State.Unwrap(lender) is Symbol { Copy: not null } known ? known : null,
            Field = Field.Lent,
            Role = InputRole.Result,
        };

    /// <summary>Lets a new object hold the borrows that its constructor got.</summary>
    public static void Wrap(State state, Symbol wrapper, Value[] arguments)
    {
        if (Array.FindAll(arguments, argument => LendersIn(state, argument).Count > 0) is { Length: > 0 } borrows)
            state.Set(wrapper, s_wrapped, state.Create(HeapObject.Empty.WithItems([.. borrows])));
    }

    /// <summary>A new copy if the source is borrowed, and otherwise the plain result of the call.</summary>
    public static Value CopyPayload(PathRun path, Value source, Value result)
    {
        var state = path.State;
        if (
            !LendersIn(state, source).Exists(lender => !state[lender].Obligation!.IsPayload)
            || Acquiring.Acquire(path, path.Instruction.Get<Acquisition>())
                is not Symbol { Source: SymbolSource.Copy } copy
        )
            return result;
        state.Set(copy, Field.Count, Amounts.Measure(path, copy, Portion.All));
        return copy;
    }

    /// <summary>Code that reports a number from a borrow counts the borrowed bytes itself.</summary>
    public static void CountByHand(State state, Symbol number)
    {
        for (var part = number; part?.Copy is { } lender; part = part.Parent)
        {
            if (!part.IsLent && state[part].Obligation is not { IsBorrow: true })
                continue;
            state.Flag(lender, CopyFlags.BorrowsCounted);
            foreach (
                var copy in state.Copies.Where(copy =>
                    state[copy].Obligation!.IsPayload && state.Unreported(copy) != Portion.None
                )
            )
                state.Flag(copy, CopyFlags.Exempt);
        }
    }

    /// <summary>Runs after a value was put into a field or collection, or taken out of one.</summary>
    public static void Moved(PathRun path, Value? value)
    {
        var state = path.State;
        foreach (var lender in value is null ? [] : LendersIn(state, value))
        {
            var (holder, field) = OuterPlaceOf(state, lender);
            if (
                holder
                    is { Root.Role: InputRole.Result or InputRole.Captured }
                        or { Root.Source: SymbolSource.Computed }
                && holder.OwnerField is null
            )
                path.Abandon(
                    [lender],
                    path.DoubtHere("it is not known how long the object that holds its bytes lives")
                );
            else if (holder is null != state[lender].Obligation!.Kept is null)
                state.Update(lender, obligation =>
                    obligation with
                    {
                        Kept = holder is null
                            ? null
                            : new(
                                path.Site,
                                field is null
                                    ? "stored in a collection that outlives the call"
                                    : $"stored in {field.Words}"
                            ),
                    }
                );
        }
    }

    /// <summary>The method waits while it holds the values.</summary>
    public static void Hold(PathRun path, IEnumerable<Value> values)
    {
        foreach (var lender in values.SelectMany(value => LendersIn(path.State, value)))
        {
            var kept = new Doubt(path.Site, Held);
            if (path.State[lender].Obligation!.IsBorrow)
                Fail(path, lender, kept);
            else if (path.State[lender].Obligation!.IsPayload)
                path.State.Update(lender, obligation => obligation with { Kept = obligation.Kept ?? kept });
        }
    }

    /// <summary>Checks a result. A borrow may be returned only while its lender is counted.</summary>
    public static void Return(PathRun path, Value result, bool mayLend)
    {
        var site = path.Trail is { Step: TrailStep.Leave } exit ? exit.Site : path.Site;
        foreach (var lender in LendersIn(path.State, result))
        {
            if (IsReleased(path.State, lender))
                Fail(path, lender, new(site, "returned"));
            else if (!mayLend && path.State[lender].Obligation!.IsBorrow)
                Fail(path, lender, new(site, "returned from a member without [LendsMemory]"));
        }
    }

    /// <summary>Runs at the end of a lender's life.</summary>
    public static void Judge(PathRun path, Symbol lender, Obligation obligation)
    {
        if (
            obligation is { Kept: { } kept, KeptPortion: null or Portion.None }
            && !obligation.Has(CopyFlags.BorrowsCounted)
            && (obligation.IsBorrow || IsReleased(path.State, lender))
        )
            Fail(path, lender, kept);
        else if (
            obligation is { IsPayload: true, KeptPortion: null, Kept: { Reason: not Held } stored }
            && path.State[lender].Progress.HasFlag(Progress.Counted)
        )
            Fail(path, lender, stored);
    }

    /// <summary>The lenders of the borrows in a value. Copied payload is included, because keeping it matters too.</summary>
    public static List<Symbol> LendersIn(State state, Value value) =>
        state.Copies.IsEmpty || value is not Symbol
            ? []
            :
            [
                .. state
                    .Contents(value)
                    .Where(part =>
                        state.ObligationOf(part.Copy) is { } lender
                        && !lender.Has(CopyFlags.BorrowsCounted)
                        && (part.IsLent || (part == part.Copy && (lender.IsBorrow || lender.IsPayload)))
                    )
                    .Select(part => part.Copy!)
                    .Distinct(),
            ];

    public static bool IsReleased(State state, Symbol lender) =>
        state[lender] is { Obligation.IsPayload: false } content && (content.Progress & Progress.Released) != 0;

    /// <summary>An object from outside the call that holds a borrow, and the field that leads to it.</summary>
    private static (Symbol? Holder, Field? Field) OuterPlaceOf(State state, Symbol lender)
    {
        foreach (var pair in state.Heap.Where(pair => pair.Key is { Source: not SymbolSource.Created, Copy: null }))
        {
            foreach (var (field, _) in pair.Value.Fields.Where(entry => Holds(entry.Value)))
                return (pair.Key, field.Member is null ? pair.Key.DeclaredField : field);
            if (pair.Value.Items?.Any(Holds) == true)
                return (pair.Key, pair.Key.DeclaredField);
        }
        return default;

        // Another outer object is looked at by itself.
        bool Holds(Value value) =>
            value is Symbol { Source: SymbolSource.Created } or Symbol { Copy: not null }
            && LendersIn(state, value).Contains(lender);
    }

    private static void Fail(PathRun path, Symbol lender, Doubt kept)
    {
        var obligation = path.State[lender].Obligation!;
        kept = obligation.Kept ?? kept;
        path.Record(
            path.Violation(ViolationKind.BorrowKept, obligation, kept.Site!) with
            {
                Reason = "it is " + kept.Reason,
            }
        );
        path.State.Flag(lender, obligation.IsBorrow ? CopyFlags.Exempt : CopyFlags.BorrowsCounted);
    }
}

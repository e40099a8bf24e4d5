using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>A borrow is not kept (MT1007). It keeps <see cref="Obligation.Kept"/> of the lender.</summary>
internal sealed class BorrowCheck : Check
{
    private const string Held = "held across an await or yield";

    private static readonly Reason s_unknownLifetime = Remedy.CopyBorrow.For(
        "it is not known how long the object that holds its bytes lives"
    );

    public override void OnCount(PathRun path, Value amount, Accounting how)
    {
        var added = path.Instruction.Op == OpCode.Release ? amount.Times(-1) : amount;
        var terms = added.Terms.Where(term => term.Factor > 0 && !IsExactSize(path.State, term));
        NoteCounted(path, [.. terms, .. LengthsUpTo(path, added)], isReservation: false);
        if (path.Instruction.Op != OpCode.Release)
            NotePossibleSize(path, amount);
    }

    public override void OnReserve(PathRun path, Value amount)
    {
        var ignoresRefusal = path.Instruction.Data is true && Ledger.IsRefused(path);
        if (ignoresRefusal)
            return;
        NoteCounted(path, [.. amount.Terms, .. LengthsUpTo(path, amount)], isReservation: true);
        NotePossibleSize(path, amount);
    }

    /// <summary>What becomes of the borrows is not known. A copy that has lent them is still checked.</summary>
    public override void OnCall(PathRun path, UnknownCall call)
    {
        if (!path.State.HasCheckedCopy)
            return;
        var arguments = call.Callee.Has(CalleeTraits.MayKeepBytes)
            ? call.Arguments.Where(argument => argument != call.Receiver)
            : [];
        foreach (var lender in arguments.SelectMany(argument => Borrows.LendersIn(path.State, argument)))
        {
            if (path.State[lender].Obligation is { IsPayload: false } lent)
                path.Copies.Abandoned.Add((lent.Origin, call.Doubt));
        }

        // A cache of another library keeps the bytes, and may be one that counts them.
        var isForeignCache = call.Callee.Has(CalleeTraits.Stores) && !call.Callee.IsLibrary;
        if (isForeignCache)
            path.Abandon(call.Arguments.SelectMany(argument => Borrows.LendersIn(path.State, argument)), call.Doubt);

        var sent = call.Arguments.Where(argument => IsSent(path.State, argument, call));
        foreach (var lender in sent.SelectMany(message => Borrows.LendersIn(path.State, message)))
        {
            if (path.State.HasReleasedLender(lender))
                ReleaseCheck.UsedAfterRelease(path, lender);
        }
    }

    /// <summary>
    /// Whether the callee is presumed to read a new message, even as a generic argument. A collection or an older object may only be
    /// on its way back to a pool, unless a task gets it.
    /// </summary>
    private static bool IsSent(State state, Value argument, UnknownCall call)
    {
        var mayRead =
            call.Callee.Kind != CalleeKind.Helper && !call.Callee.Has(CalleeTraits.Pure | CalleeTraits.Annotated);
        var isMessage = state[argument].Items is null || call.ResultType?.Has(TypeTraits.Task) == true;
        return mayRead
            && isMessage
            && argument != call.Receiver
            && argument is Symbol { Source: SymbolSource.Created, Type: not null };
    }

    /// <summary>A borrow that is in a field while the member waits is kept, whatever the member does with that field later.</summary>
    public override void OnInterleave(PathRun path)
    {
        var state = path.State;
        var awaits = path.Instruction.Op == OpCode.Suspend && state.Frame.Function.IsAsync;
        foreach (var lender in awaits ? state.Copies : [])
        {
            if (
                state.ObligationOf(lender) is { Kept: { By: RetainedBy.Object } kept, IsBorrow: true } borrow
                && !borrow.Has(BorrowFlags.Counted)
            )
                Fail(path, lender, kept);
        }
    }

    /// <summary>A wait that blocks is presumed to be for the tasks that were started before.</summary>
    public override void OnWait(PathRun path)
    {
        var state = path.State;
        var isAwait = path.Instruction.Op == OpCode.Await && state.Frame.Function.IsAsync;
        foreach (var lender in state.Copies.Where(copy => state[copy].Obligation!.Kept?.By == RetainedBy.Task))
        {
            if (!isAwait)
                state.Update(lender, copy => copy with { Kept = null });
            else if (state.Frame.Function.Kind != FunctionKind.Synthetic)
                state.Update(lender, copy =>
                    copy with
                    {
                        Kept = copy.Kept! with { How = Held, By = RetainedBy.Suspension },
                    }
                );
        }
    }

    public override void OnStore(PathRun path, Store store)
    {
        foreach (var moved in (Value?[])[store.Old, store.New])
        {
            foreach (var lender in moved is null ? [] : Borrows.LendersKeptBy(path.State, moved))
                Locate(path, lender);
        }
    }

    public override void OnSuspend(PathRun path, Value held)
    {
        var frame = path.State.Frame;
        var code = frame.Function.Code;
        var isYield = frame.Position > 0 && code[frame.Position - 1].Op == OpCode.Yield;

        // An 'await foreach' waits only where its iterator does, and the iterator is judged there.
        var isAwaitedEnumerator =
            code[frame.Position + 1] is { Op: OpCode.Resume, Args: [var enumerator] }
            && frame.Registers.TryGetValue(enumerator, out var awaited)
            && awaited == held;
        if (!isYield && !isAwaitedEnumerator)
            Hold(path, Borrows.LendersKeptBy(path.State, held).FindAll(IsStillNeeded));

        bool IsStillNeeded(Symbol lender) => !path.State[lender].Obligation!.Has(CopyFlags.CopiedOn);
    }

    /// <summary>
    /// A consumer that runs on this path is judged for all that the iterator holds. Any other consumer is judged only for the
    /// borrows that it gets.
    /// </summary>
    public override void OnYield(PathRun path, Value element)
    {
        var (state, frame) = (path.State, path.State.Frame);
        if (frame.Stack.LastOrDefault(outer => outer.Function.Kind != FunctionKind.Synthetic) != frame)
            return;
        var held = Borrows.ReadLaterBy(frame).SelectMany(value => Borrows.LendersKeptBy(state, value));
        var given = Borrows.LendersIn(state, element).ConvertAll(lender => state[lender].Obligation!.Origin.Source);
        Hold(path, [.. held.Distinct().Where(lender => !given.Contains(state[lender].Obligation!.Origin.Source))]);
    }

    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        if (boundary == Boundary.Awaited)
            Array.ForEach(values, value => Hold(path, Borrows.LendersKeptBy(path.State, value)));
        else if (boundary == Boundary.Started && MayStartWork(path.State.Frame))
            Array.ForEach(values, value => Start(path, value));
        else if (boundary is Boundary.Exposed or Boundary.Lent or Boundary.Returned or Boundary.ReturnedByDelegate)
            Return(path, values[0], mayLend: boundary != Boundary.Exposed);
        else if (boundary == Boundary.LentOutOfSight)
            LendOutOfSight(path, values[0]);
    }

    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        var state = path.State;
        if (state.ObligationOf(copy) is not { Kept: { } kept } lender || exception is { IsExplicit: false })
            return;

        var isUncounted = !lender.Has(BorrowFlags.Counted) && (lender.IsBorrow || state.HasReleasedLender(copy));
        if (isUncounted && lender.KeptPortion is null or Portion.None)
            Fail(path, copy, kept);
    }

    /// <summary>The lengths of borrows that the path has tested, and knows to be at most the amount. A limit counts those bytes too.</summary>
    private static IEnumerable<(Symbol Symbol, double Factor)> LengthsUpTo(PathRun path, Value amount) =>
        from tested in path.State.Copies.IsEmpty ? [] : path.Facts.All.Keys.ToList()
        let lengths = Array.FindAll(tested.Terms, term => IsLengthOfBorrow(path.State, term.Symbol))
        let total = lengths.Aggregate(Value.Zero, (sum, term) => sum.Plus(term.Symbol))
        let mayHaveBytes = path.Facts.RangeOf(total).Max > 0
        where mayHaveBytes && path.Facts.RangeOf(amount.Minus(total)).Min >= 0
        from term in lengths
        select (term.Symbol, 1.0);

    private static bool IsLengthOfBorrow(State state, Symbol number) =>
        number.Field == Field.Count && number.Parent is { } bytes && Borrows.HasBorrow(state, bytes);

    /// <summary>An amount from the length of copied payload is its size, which has to be released again.</summary>
    private static bool IsExactSize(State state, (Symbol Symbol, double Factor) term) =>
        term.Symbol is { IsSizeOfCopy: true, Copy: { } copy } && state[copy].Obligation!.IsPayload;

    /// <summary>Code that reports a number from a borrow, or from a destination of payload, counts those bytes itself.</summary>
    private static void NoteCounted(PathRun path, (Symbol Symbol, double Factor)[] terms, bool isReservation)
    {
        var state = path.State;
        var unreported = state
            .Copies.Where(copy => state[copy].Obligation!.IsPayload && state.Unreported(copy) != Portion.None)
            .ToList();
        foreach (var part in PayloadCopies.SourcesOf(state, terms))
        {
            // A report of a copy's own size is for that copy. A reservation is for further bytes.
            var isSource =
                part.IsLent
                || state[part].Obligation is { } lender && (lender.IsBorrow || (isReservation && !lender.IsPayload));

            // A refusal excuses the copies that exist, and none that the path makes afterwards.
            if (isSource && !(isReservation && Ledger.IsRefused(path)))
                state.Flag(part.Copy!, FlagsForCounted(state, part.Copy!, isReservation));
            if (isSource && terms is [({ Source: SymbolSource.Input }, 1 or -1)])
                path.Abandon(
                    unreported.Where(copy => state[copy].Obligation!.Origin.Source.IsExpanded),
                    path.DoubtHere(
                        Remedy.KeepAmount.For("the string is longer than its source, whose length is counted")
                    )
                );
            foreach (var copy in unreported.Where(copy => isSource || PayloadCopies.IsPlaceOf(state, copy, part)))
                state.Flag(copy, CopyFlags.Exempt);
            PayloadCopies.NoteCounted(state, part);
        }
    }

    /// <summary>The size of a borrow may be a constant that its type has chosen, or a number that an object around it computes.</summary>
    private static void NotePossibleSize(PathRun path, Value amount)
    {
        var state = path.State;
        var measured = amount.IsConstant
            ? state.Copies.Where(copy => TypeTestsOf(state, copy).Any())
            : PayloadCopies
                .SourcesOf(state, amount.Terms)
                .Where(part => part.Source == SymbolSource.Created && !part.MayHave(TypeTraits.Library))
                .SelectMany(wrapper => Borrows.LendersIn(state, wrapper));
        foreach (var borrow in measured.Where(copy => state[copy].Obligation!.IsBorrow).ToList())
            state.Flag(borrow, AmountFlags.MayBeCounted);
    }

    private static IEnumerable<(IrType Type, bool HasPassed)> TypeTestsOf(State state, Symbol value) =>
        from test in state.Facts.All.Keys.OfType<Symbol>()
        where test.Formula is { Function: IrType, Operands: [var tested] } && tested == value
        select ((IrType)test.Formula!.Function, state.Facts.Is(test, 1));

    /// <summary>Why it may be right to keep a borrow.</summary>
    private static Reason? DoubtAbout(State state, Symbol borrow) =>
        state[borrow].Obligation!.Kept is { IsDetached: true } ? s_unknownLifetime
        : state[borrow].Obligation!.Has(AmountFlags.MayBeCounted)
            ? Remedy.KeepAmount.For("the amount that is counted may be its size")
        : TypeTestsOf(state, borrow).Any(test => test is { HasPassed: true, Type.HasOnlyNumbers: true })
            ? Remedy.CopyBorrow.For("an entry of this type may have no payload")
        : null;

    /// <summary>Only the reservations of the analyzed member are watched. A callee that reserves has a check of its own.</summary>
    private static BorrowFlags FlagsForCounted(State state, Symbol lender, bool isReservation)
    {
        var isInMember = state.Frame.Stack.Count(frame => frame.Function.Kind != FunctionKind.Synthetic) == 1;
        var isOnlyReserved = isReservation && isInMember && !state[lender].Obligation!.Has(BorrowFlags.Counted);
        return BorrowFlags.Counted | (isOnlyReserved ? BorrowFlags.Reserved : BorrowFlags.None);
    }

    /// <summary>False if the call that comes next does all its work at once, and returns a task that has ended.</summary>
    private static bool MayStartWork(Frame frame) =>
        frame.Function.Code.Skip(frame.Position).FirstOrDefault(step => step.Op is OpCode.Call or OpCode.Invoke)?.Data
            is not Callee { Kind: CalleeKind.Helper or CalleeKind.Source } callee
        || callee.Has(CalleeTraits.Virtual)
        || BackgroundUseCheck.MayStartWork(callee);

    /// <summary>A task holds the value from now on. Where a copy has lent it, the task matters only at the release of that copy.</summary>
    private static void Start(PathRun path, Value value)
    {
        foreach (var lender in Borrows.LendersIn(path.State, value))
            path.State.Update(lender, copy =>
                copy.Origin.Source.Loan == Loan.None
                    ? copy
                    : copy with
                    {
                        Kept = copy.Kept
                            ?? KeptHere(path, copy, "given to a task that is not awaited") with
                            {
                                By = RetainedBy.Task,
                            },
                    }
            );
    }

    /// <summary>Notes whether an object that outlives the call holds a borrow from the lender now.</summary>
    private static void Locate(PathRun path, Symbol lender)
    {
        var state = path.State;
        var (holder, field) = OuterPlaceOf(state, lender);
        var hasUnknownLifetime =
            holder is { Root.Role: InputRole.Result or InputRole.Captured } or { Root.Source: SymbolSource.Computed };
        if (hasUnknownLifetime && holder!.OwnerField is null)
        {
            path.Abandon([lender], path.DoubtHere(s_unknownLifetime));
            return;
        }

        var isDetached = holder is not null && holder.Holders.Any(HasLeftItsCollection);
        state.Update(lender, copy =>
            copy with
            {
                Kept = holder is null
                    ? null
                    : (copy.Kept ?? KeptIn(path, lender, field)) with
                    {
                        IsDetached = isDetached,
                    },
            }
        );

        bool HasLeftItsCollection(Symbol part) =>
            part is { Field: null, Parent: { } list } && state[list].Items?.Contains(part) == false;
    }

    public static Retention KeptIn(PathRun path, Symbol lender, Field? field) =>
        KeptHere(
            path,
            path.State[lender].Obligation!,
            "stored in " + (field?.Words ?? "a collection that outlives the call")
        ) with
        {
            Field = field,
        };

    private static Retention KeptHere(PathRun path, Obligation lender, string how) =>
        path.InCallee(lender) is { } inner ? new(path.SiteFor(lender), how) { InCallee = inner } : new(path.Site, how);

    /// <summary>The method waits while it holds borrows from these lenders.</summary>
    private static void Hold(PathRun path, List<Symbol> lenders)
    {
        foreach (var lender in lenders)
        {
            var kept = new Retention(path.Site, Held, RetainedBy.Suspension);
            if (path.State[lender].Obligation!.IsBorrow)
                Fail(path, lender, kept);
            else if (path.State[lender].Obligation!.IsPayload)
                path.State.Update(lender, obligation => obligation with { Kept = obligation.Kept ?? kept });
            if (MayBeInAllowance(path.State, lender))
                path.State.Flag(lender, AmountFlags.MayBeCounted);
        }
    }

    /// <summary>The size of a growing buffer is not known in advance, so code may reserve an upper limit for it.</summary>
    private static bool MayBeInAllowance(State state, Symbol copy) =>
        state[copy].Obligation!.Destination?.Has(TypeTraits.Growing) == true
        && state.Copies.Any(room => state[room].Obligation!.Has(ReservationFlags.Allowance) && !state.IsReleased(room));

    /// <summary>A borrow may be returned only while its lender is counted.</summary>
    private static void Return(PathRun path, Value result, bool mayLend)
    {
        var site = path.LastJump ?? path.Site;
        foreach (var lender in Borrows.LendersIn(path.State, result))
        {
            if (path.State.HasReleasedLender(lender))
                Fail(path, lender, new(site, "returned", RetainedBy.Caller));
            else if (!mayLend && path.State[lender].Obligation!.IsBorrow)
                Fail(path, lender, new(site, "returned from a member without [LendsMemory]", RetainedBy.Caller));
        }
    }

    private static void LendOutOfSight(PathRun path, Value result)
    {
        foreach (var lender in Borrows.LendersIn(path.State, result))
        {
            if (path.State[lender].Obligation is { IsBorrow: true } borrow)
                path.Record(path.Violation(ViolationKind.LentOutOfSight, borrow, path.LastJump ?? path.Site));
        }
    }

    /// <summary>An object from outside the call that holds a borrow, and the field that leads to it.</summary>
    private static (Symbol? Holder, Field? Field) OuterPlaceOf(State state, Symbol lender)
    {
        var isFromCache = state[lender].Obligation!.IsBorrow;
        foreach (var pair in state.Heap.Where(pair => IsOuter(pair.Key)))
        {
            foreach (var (field, content) in pair.Value.Fields)
            {
                var declared = field.Member is null ? pair.Key.DeclaredField : field;
                if (Keeps(declared, content))
                    return (pair.Key, declared);
            }

            if (pair.Value.Items?.Any(item => Keeps(pair.Key.DeclaredField, item)) == true)
                return (pair.Key, pair.Key.DeclaredField);
        }
        return default;

        // The collection in which a cache has lent its entries is a borrow itself.
        bool IsOuter(Symbol holder) =>
            holder is { Source: not SymbolSource.Created, Copy: null }
            && !(isFromCache && lender.Holders.Contains(holder));

        // Another outer object is looked at by itself.
        bool Keeps(Field? field, Value value) =>
            value is Symbol inner
            && !IsOuter(inner)
            && Borrows.LendersKeptBy(state, inner).Contains(lender)
            && !(isFromCache && field?.IsLinkTo?.Invoke(lender.Type!) == true);
    }

    /// <summary>Records the fault, and flags the lender so that it is not found again.</summary>
    public static void Fail(PathRun path, Symbol lender, Retention kept)
    {
        var obligation = path.State[lender].Obligation!;
        kept = obligation.Kept ?? kept;
        if (obligation.IsBorrow && DoubtAbout(path.State, lender) is { } reason)
        {
            path.Abandon([lender], new(kept.Site, reason));
            return;
        }

        path.Record(
            path.Violation(ViolationKind.BorrowKept, obligation with { Kept = kept }, kept.Site) with
            {
                Reason = "it is " + kept.How,
                InCallee = kept.InCallee,
            }
        );
        path.State.Update(lender, done => done.IsBorrow ? done.With(CopyFlags.Exempt) : done.With(BorrowFlags.Counted));
    }
}

using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Flows;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>
/// Decides how a call is treated. Lowering has turned a written contract into instructions, and a model always runs. A callee
/// with source runs if its inferred contract says that it does more than borrow. Every other call is unknown.
/// </summary>
internal sealed class CallPolicy(PathRun path, Callee callee, Value[] arguments)
{
    private const int MaxOptionalDepth = 2;

    /// <summary>How many instructions a callee may have, with its own callees, to be run at a call.</summary>
    private const int NearWeight = 400;

    /// <inheritdoc cref="NearWeight"/>
    private const int FarWeight = 1_500;

    private readonly State _state = path.State;
    private readonly ExecutionOptions _options = path.Explorer.Options;
    private readonly Symbol? _receiver = callee.Has(CalleeTraits.Instance) ? arguments[0] as Symbol : null;

    public bool HasKnownTarget => !callee.Has(CalleeTraits.Virtual) || HasKnownType(_receiver);

    /// <summary>The type of an object that the path has created, and of the analyzed object, decides a virtual call.</summary>
    public static bool HasKnownType(Symbol? receiver) =>
        receiver is { Source: SymbolSource.Created } or { Role: InputRole.This };

    /// <summary>Whether an exploration without slices could run the callee. A sliced one does not lower it to find out.</summary>
    public static bool MayRunForResult(PathRun path, Callee callee) =>
        callee.Kind == CalleeKind.Helper && (IsResultOutsideSlice(path) || callee.IsSmall);

    /// <summary>The owners that go to another type, or to a helper that is too large to run, each with what may happen to it there.</summary>
    public IEnumerable<(Symbol Owner, Flow Contract)> OwnersByContract()
    {
        var isJudgedByContract =
            callee.Kind is CalleeKind.Source or CalleeKind.Helper
            && !callee.Has(CalleeTraits.Annotated | CalleeTraits.Constructor)
            && HasKnownTarget
            && _options.Counter is null;
        for (var i = 0; isJudgedByContract && i < arguments.Length; i++)
        {
            var isOwner = arguments[i] is Symbol { Role: not InputRole.This } && arguments[i].Has(TypeTraits.Owner);
            if (!isOwner || Owners.IsDisposalOfOther(callee, _receiver))
                continue;
            if (callee.Kind == CalleeKind.Source || !Fits(ContractOf(i)))
                yield return ((Symbol)arguments[i], ContractOf(i));
        }
    }

    /// <summary>Whether an argument other than this one leads to copies.</summary>
    public bool HasCopiesBesides(Value argument) => arguments.Any(other => other != argument && LeadsToCopies(other));

    /// <summary>All arguments but the copies that the callee only borrows. Those stay checked if it is too large to run.</summary>
    public Value[] ArgumentsAtRisk() =>
        [
            .. arguments.Where(
                (argument, index) => _state.ObligationOf(argument as Symbol) is null || !ContractOf(index).OnlyBorrows
            ),
        ];

    public Treatment Decide()
    {
        if (callee.Kind == CalleeKind.Inline)
            return Treatment.Run;
        if (_options.Counter is { } counter)
            return CounterCallPolicy.Decide(path, counter, callee, arguments);
        if (callee.Kind is CalleeKind.Library or CalleeKind.External || callee.Has(CalleeTraits.Annotated))
            return Treatment.Unknown;
        if (callee.Has(CalleeTraits.Virtual) && (!HasKnownType(_receiver) || callee.Body is null))
            return callee.Kind == CalleeKind.Helper && arguments.Any(LeadsToCopies) ? Treatment.Run : Treatment.Unknown;
        if (Owners.IsDisposalOfOther(callee, _receiver))
            return _options.RunsDisposals && Owners.IsNew(_receiver!) && Fits(ContractOf(0))
                ? Treatment.Run
                : Treatment.Unknown;

        // The call is the release of this copy. What its body does to the object is no use after that.
        if (
            callee.Has(CalleeTraits.Disposal)
            && _receiver is { Source: SymbolSource.Copy }
            && _state.IsReleased(_receiver)
        )
            return Treatment.Borrow;
        if (MustRun())
            return Treatment.Run;

        // The strongest need decides.
        var treatment = Enumerable.Range(0, arguments.Length).Select(ForArgument).Append(ForNewCopies()).Min();
        return treatment == Treatment.Borrow && IsWorthItsResult() ? Treatment.RunForResult : treatment;
    }

    /// <summary>What the callee does with an argument. Without inferred contracts, that is anything.</summary>
    private Flow ContractOf(int argument) =>
        _options.Flows?.OfArgument(callee, argument) ?? new() { Whole = Effect.Escapes };

    private bool Fits(Flow flow) =>
        _options.Reach == Reach.Unlimited || flow.Weight <= (_options.Reach == Reach.Far ? FarWeight : NearWeight);

    /// <summary>Whether to run a callee for the content of an owner that existed before. Its own check has that content too.</summary>
    private bool FitsForContent(Flow flow) => _options.Reach != Reach.Near && Fits(flow);

    private bool MustRun()
    {
        var isSuspect = _options.Suspects.Count > 0 && _options.Suspects.Contains(callee.Body);

        // The analyzed constructor goes on in the one that it calls.
        var isChained = _receiver?.Role == InputRole.This && callee.Has(CalleeTraits.Constructor);
        return isSuspect || isChained || (callee.Kind == CalleeKind.Helper && UsesCopiesIn(_state.Statics));
    }

    private Treatment ForNewCopies()
    {
        if (!callee.Has(CalleeTraits.MakesCopies) || _options.Flows is not { } flows || callee.Body is not { } body)
            return Treatment.Borrow;

        var yield = _options.YieldOf(callee);
        return yield == Yield.Nothing || IsOutOfFocus(flows.Of(body, FlowStart.NewCopies)) ? Treatment.Borrow
            : Fits(flows.Of(body, FlowStart.NewCopies)) ? Treatment.Run
            : yield is Yield.Copy ? Treatment.Acquire
            : Treatment.LoseResult;
    }

    /// <summary>The exploration follows one source, and that is the result of a call which is not among these functions.</summary>
    private bool IsOutOfFocus(Flow made) =>
        _options.Focus is { Kind: AcquisitionKind.Call } focus
        && focus.Site != path.Instruction.Site
        && !made.Functions.Any(function => function.Code.Any(instruction => instruction.Site == focus.Site));

    private Treatment ForArgument(int index)
    {
        var argument = arguments[index];
        if (argument is Symbol { Role: InputRole.This } self)
            return ForAnalyzedObject(self, index);
        if (argument is Symbol owner && owner.Has(TypeTraits.Owner))
            return ForOwner(owner, index);

        if (!LeadsToCopies(argument) && !_state.IsReleased(argument))
            return ForOtherValue(index);
        var contract = ContractOf(index);

        // A buffer that is no borrow is checked only for its lifetime.
        var isPlainBuffer = argument.Has(TypeTraits.ByteBuffer) && Borrows.LendersIn(_state, argument).Count == 0;
        var onlyBorrows = !contract.Has(~(isPlainBuffer ? Effect.Borrows | Effect.TakesBytes : Effect.Borrows));
        return onlyBorrows ? (ShowsFaultWhenRead(argument) ? Treatment.Run : Treatment.Borrow)
            : Fits(contract) ? Treatment.Run
            : Treatment.TooLarge;
    }

    /// <summary>Any value may be released twice, or be a parameter that must not be reported.</summary>
    private Treatment ForOtherValue(int index)
    {
        if (IsViewThatIsPassedOn(index))
            return Treatment.Run;

        if (!callee.Has(CalleeTraits.SettlesArguments))
            return Treatment.Borrow;
        var contract = ContractOf(index);
        return contract.Has(Effect.Reports | Effect.Releases) && Fits(contract) ? Treatment.Run : Treatment.Borrow;
    }

    /// <summary>A view cannot release its buffer, so a callee that is too large to run leaves the buffer checked.</summary>
    private bool IsViewThatIsPassedOn(int index) =>
        Views.ShownIn(_state, arguments[index]) is [_, ..] buffers
        && ContractOf(index) is var contract
        && (contract.Has(Effect.Keeps | Effect.Returns) || buffers.Exists(buffer => _state.IsReleased(buffer)))
        && contract.Weight <= NearWeight;

    /// <summary>The checks of an owner's members make sure that each leaves the owner in order. So a large one need not run.</summary>
    private Treatment ForOwner(Symbol owner, int index)
    {
        var contract = ContractOf(index);
        if (IsFull(owner))
        {
            if (!contract.ChangesFullOwner)
                return Treatment.Borrow;
        }
        else if (contract.OnlyBorrows)
        {
            return ShowsFaultWhenRead(owner) ? Treatment.Run : Treatment.Borrow;
        }

        var isMadeHere = Owners.IsNew(owner) || owner.Source == SymbolSource.Copy;
        var isContentKnown = callee.Kind == CalleeKind.Helper || LeadsToCopies(owner);
        return (isMadeHere ? Fits(contract) : isContentKnown && FitsForContent(contract))
            ? Treatment.Run
            : Treatment.Unknown;
    }

    /// <summary>Whether an owner holds an open copy. That matters only to the code of other types: a helper knows its fields.</summary>
    private bool IsFull(Symbol owner) =>
        owner.Source == SymbolSource.Copy
        || (
            callee.Kind == CalleeKind.Source
            && _state.CarriedBy(owner).Concat(_state.CopiesIn(owner)).Any(_state.IsOpen)
        );

    private Treatment ForAnalyzedObject(Symbol self, int index)
    {
        if (
            _state[self]
                .Fields.Any(entry =>
                    LeadsToCopies(entry.Value)
                    && callee.MayAccess(entry.Field)
                    && HasOpenWork(self, entry.Field, entry.Value)
                )
        )
            return Treatment.Run;
        return !self.Has(TypeTraits.Owner) || !ContractOf(index).AffectsContent ? Treatment.Borrow
            : FitsForContent(ContractOf(index)) ? Treatment.Run
            : Treatment.Unknown;
    }

    /// <summary>Whether a field holds something that the callee's own check does not expect there.</summary>
    private bool HasOpenWork(Symbol self, Field field, Value content)
    {
        if (field.Owned is { } owned)
            return ShowsFaultWhenRead(content)
                || _state.CopiesIn(content).Exists(copy => (_state.Unreported(copy) & ~owned.Portion) != 0);
        return _state[content].IsRunnable
            || _state.CopiesBehind([content]).Exists(copy => _state.IsReleased(copy) || !IsOwned(copy));

        bool IsOwned(Symbol copy) => _state.OwnedCopies(self).Exists(held => held.Copy == copy);
    }

    private bool UsesCopiesIn(Symbol holder) =>
        _state[holder].Fields.Any(entry => LeadsToCopies(entry.Value) && callee.MayAccess(entry.Field));

    /// <summary>Whether a value leads to a copy, to a size of one, or to code that may deal with one.</summary>
    private bool LeadsToCopies(Value value) =>
        !value.IsConstant
        && _state
            .Reach([value], entersOwner: false)
            .Exists(symbol =>
                _state[symbol].IsRunnable
                || (symbol.Role == InputRole.Borrowed && callee.Kind == CalleeKind.Helper)
                || (symbol.LeadsToCopy() && _state.ObligationOf(symbol.Copy) is not null)
            );

    /// <summary>A flow does not say whether a callee reads a released value, or runs a delegate. Its body does.</summary>
    private bool ShowsFaultWhenRead(Value value) =>
        callee.Kind == CalleeKind.Helper
        && _state
            .Reach([value], entersOwner: false)
            .Exists(symbol => _state.IsReleased(symbol.Copy ?? symbol) || _state[symbol].IsRunnable);

    /// <summary>Whether to run a small callee, so that its result, its stores and its <c>throw</c> statements are exact.</summary>
    private bool IsWorthItsResult()
    {
        if (_state.Frame.OptionalDepth >= MaxOptionalDepth || _options.Reach == Reach.Near)
            return false;

        // Outside the slice, a helper matters only if it ends the path of a copy, or uses one after the call.
        if (IsResultOutsideSlice(path))
            return callee.Kind == CalleeKind.Helper
                && !_state.Copies.IsEmpty
                && callee.IsSmall
                && (MayEndPath(callee.Body!) || MayUseArgumentLater(callee.Body!));

        return (callee.Kind == CalleeKind.Helper || ReadsNewObject() || IsPartOfKnownObject()) && callee.IsSmall;
    }

    private static bool IsResultOutsideSlice(PathRun path) =>
        path.State.Frame.Slice is { } slice
        && !(slice.Reads(path.Instruction.Result) && path.Instruction.Type?.Has(TypeTraits.Scalar) == true);

    /// <summary>The path knows the fields of an object that it has created, and a free result could contradict them.</summary>
    private bool ReadsNewObject() =>
        _receiver is null
        && arguments.Any(argument => argument is Symbol { Source: SymbolSource.Created, Type: not null })
        && _state.CopiesBehind(arguments).Count == 0
        && callee.Body?.Code.Any(instruction =>
            instruction.Data is Acquisition or Accounting or Callee { Kind: CalleeKind.Helper }
        ) == false;

    private bool IsPartOfKnownObject() =>
        (callee.Property is not null || callee.Has(CalleeTraits.Constructor))
        && !callee.Has(CalleeTraits.Virtual)
        && HasKnownType(_receiver)
        && _state[_receiver!].Unread != Unread.Input;

    private bool MayUseArgumentLater(Function body) =>
        (body.IsAsync || body.IsIterator || body.Code.Any(instruction => instruction.Op == OpCode.Closure))
        && _state.CopiesBehind(arguments, entersOwner: false).Count > 0;

    private static bool MayEndPath(Function body) =>
        CallTree.Contains(body, instruction => instruction.Op is OpCode.Throw or OpCode.Stop, _ => false);
}

/// <summary>Ordered from the strongest need to the weakest.</summary>
internal enum Treatment
{
    /// <summary>The body runs, because it may change what happens to a copy.</summary>
    Run,

    /// <summary>It may do more than borrow a copy, and is too large to run. The copy is undecided.</summary>
    TooLarge,

    /// <summary>It is too large to run, and what it returns depends on its path. The result is undecided.</summary>
    LoseResult,

    /// <summary>It is too large to run, and every path of it returns a new copy.</summary>
    Acquire,

    /// <summary>The body is not known, or leaves owners in order. It is presumed to borrow.</summary>
    Unknown,

    /// <summary>The body does nothing with copies, and runs only for precision.</summary>
    RunForResult,

    /// <summary>The body is known to leave all copies where they are.</summary>
    Borrow,
}

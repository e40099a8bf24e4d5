using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>Knows the instructions from which a new copy can still appear. A path that has none ends when it leaves them.</summary>
internal sealed class RemainingWork(ExecutionOptions options)
{
    private readonly Dictionary<Function, bool[]> _slices = [];
    private bool? _isForSummary;

    /// <summary>Ends a path that has no work left, or lets it return at once if a summary needs its case. Returns whether it did.</summary>
    public bool TrySkipRest(PathRun path)
    {
        var (state, entry) = (path.State, path.State.Frame);
        while (entry.Caller is { } caller)
            entry = caller;
        _isForSummary ??= entry.Function.Code.Any(instruction => instruction.Data is Boundary.Summarized);
        if ((_isForSummary.Value && entry == state.Frame) || HasWorkLeft(state))
            return false;

        path.Effort.Take(Shortcuts.Shortened);
        if (_isForSummary.Value && entry.Instruction.Op == OpCode.Call)
        {
            state.Frame = entry.Clone(null);
            path.Advance(new Symbol(SymbolSource.Input) { Role = InputRole.Result });
        }
        else
        {
            Lifetimes.Finish(path, null);
        }

        return true;
    }

    private bool HasWorkLeft(State state)
    {
        if (state.HasCheckedCopy || options.ChecksNumbers || options.Counter is not null)
            return true;
        for (var frame = state.Frame; frame is not null; frame = frame.Caller)
        {
            // A caller's current call is covered by the frames above it.
            var (slice, current) = (Of(frame.Function), frame.Instruction);
            if (
                frame == state.Frame
                    ? slice[frame.Position]
                    : slice[frame.Position + 1] || (current.Region.Handler is { } handler && slice[handler.Position])
            )
                return true;
        }

        return state.Heap.Values.Any(content =>
            content.Behavior is Closure or Iterator or CopySource || content.Progress.HasFlag(Progress.Released)
        );
    }

    private bool[] Of(Function function)
    {
        if (_slices.TryGetValue(function, out var slice))
            return slice;
        slice = _slices[function] = new bool[function.Code.Length];

        // An unannotated parameter may be reported anywhere.
        var hasBorrowed = function.Code.Any(instruction => instruction.Data is InputRole.Borrowed);
        var hasOwned = function.Code.Any(instruction => instruction.Data is Field { Owned: not null });
        var pending = new Stack<int>(
            Enumerable
                .Range(0, slice.Length)
                .Where(position =>
                    hasBorrowed
                    || IsSeed(function.Code[position])
                    || (hasOwned && function.Code[position].Op == OpCode.Release)
                )
        );
        while (pending.Count > 0)
        {
            var position = pending.Pop();
            if (!slice[position])
            {
                foreach (var previous in function.Liveness.Predecessors(position))
                    pending.Push(previous);
            }
            slice[position] = true;
        }

        return slice;
    }

    private bool IsSeed(Instruction instruction) =>
        instruction.Data switch
        {
            Acquisition { Loan: Loan.None or Loan.Borrow } or Field { Owned: not null } => true,
            Accounting { Form: ArgumentForm.Number } when options.Amounts is not null => true,
            Accounting { MayRepeat: false } => instruction.Op == OpCode.Release,
            Callee { Kind: CalleeKind.Inline } callee => instruction.Op == OpCode.Closure
                || callee.Body!.Kind != FunctionKind.Synthetic,
            Callee callee => callee.Has(CalleeTraits.MakesCopies | CalleeTraits.SettlesArguments)
                || (callee.Kind is CalleeKind.Helper or CalleeKind.Source && options.MayChangeOwner(callee)),
            _ => false,
        };
}

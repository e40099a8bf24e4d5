using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>Knows the instructions from which a new copy can still appear. A path that has none ends when it leaves them.</summary>
internal sealed class Slice(ExecutionOptions options)
{
    private readonly Dictionary<Function, bool[]> _slices = [];

    /// <summary>Gives an unknown result for an operation on a collection, unless its arguments have to do with copies.</summary>
    public static Value? TrySkip(PathRun path, Value[] arguments, bool changesFirst)
    {
        var state = path.State;
        if (
            state
                .Reach(arguments, entersOwner: false)
                .Exists(symbol =>
                    symbol.LeadsToCopy()
                    || symbol.Root.Role == InputRole.Borrowed
                    || symbol.OwnerField?.Owned is not null
                    || (
                        state[symbol].Behavior is { } behavior
                        && (
                            behavior is not Closure closure
                            || EffectSummaries.Contains(closure.Callee.Body!, HasEffect, _ => false)
                        )
                    )
                )
        )
        {
            return null;
        }

        path.Effort.Take(Shortcuts.Sliced);
        var doubt = path.DoubtHere(Widening.Reason);
        if (changesFirst && arguments is [Symbol list, ..])
        {
            state.Heap[list] = state[list].WithoutItems(doubt);
            state.HasChangedOwner |= list.OwnerField is not null;
        }

        foreach (var argument in arguments.OfType<Symbol>())
        {
            if (state[argument].Fields is [({ Kind: FieldKind.Reference } cell, _)])
                state.Set(argument, cell, Symbol.Unknown(doubt, cell.Type));
        }

        return Arithmetic.Unknown(path, arguments, doubt);

        static bool HasEffect(Instruction instruction) =>
            instruction
                is {
                        Op: OpCode.Invoke
                            or OpCode.Throw
                            or OpCode.SetItem
                            or OpCode.Append
                            or OpCode.Insert
                            or OpCode.RemoveAt
                    }
                    or { Op: OpCode.Store, Data: Field { Kind: FieldKind.Mutable } }
                    or {
                        Data: Acquisition
                            or Accounting
                            or Field { Owned: not null }
                            or Callee { Kind: CalleeKind.Private }
                    };
    }

    public bool HasWorkLeft(State state)
    {
        if (!state.Copies.IsEmpty)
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
            content.Behavior is Closure or Iterator or CopySource
            || content is { Obligation: null, Progress: Progress.Released }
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
                function.Liveness.Predecessors(position).ForEach(pending.Push);
            slice[position] = true;
        }

        return slice;
    }

    private bool IsSeed(Instruction instruction) =>
        instruction.Data switch
        {
            Acquisition { Loan: not Loan.Payload } or Field { Owned: not null } => true,
            Accounting { MayRepeat: false } => instruction.Op == OpCode.Release,
            Callee { Kind: CalleeKind.Inline } callee => instruction.Op == OpCode.Closure
                || callee.Body!.Kind != FunctionKind.Synthetic,
            Callee callee => options.AffectsCaller(callee)
                || callee.Has(CalleeTraits.Virtual) && callee.Kind == CalleeKind.Private,
            _ => false,
        };
}

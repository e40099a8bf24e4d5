using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>The rules by which a copy becomes undecided because code that is not followed may deal with it.</summary>
internal static class Escapes
{
    public const string RunsLater = "it is left to a delegate or sequence that runs later";

    /// <summary>Gives up on the copies in the values, and on those that are stored there later.</summary>
    public static void Escape(PathRun path, IEnumerable<Value> values, Doubt doubt)
    {
        var state = path.State;
        var reached = state.Reach(values, entersOwner: false);
        path.Abandon(state.CopiesBehind(reached, entersOwner: false), doubt);
        foreach (var symbol in reached)
        {
            var content = state[symbol];
            if (content.Behavior is CopySource { Layout.IsLazy: true } source)
                path.Copies.Abandoned.Add((source.Origin, doubt));
            if (content.Behavior is Closure closure)
                path.Coverage.Skipped.Add(closure.Callee);
            if (CodeOf(content) is { } code && content.Behavior is Iterator && Does(code, OpCode.Acquire))
                path.Copies.Abandoned.Add((null, doubt));
            var isContainer =
                content.Behavior is null
                && symbol.Copy is null
                && (symbol.Source == SymbolSource.Created || content.Items is not null);

            // What other code puts into an owned collection is in order there, so this path need not see it.
            var staysEmpty = content.Items is [] && symbol is { Source: SymbolSource.Input, Field.Owned: not null };
            if (isContainer)
                state.Heap[symbol] = (staysEmpty ? content : content.WithoutItems(doubt)) with { Escape = doubt };
        }
    }

    /// <summary>A value escapes with the object that it is stored in, if other code can use that object.</summary>
    public static void EscapeInto(PathRun path, Symbol holder, Value value)
    {
        var content = path.State[holder];
        var wrapperDoubt = content.Obligation is { Layout.IsWrapper: true } ? content.Doubt : null;
        if ((content.Escape ?? holder.Doubt ?? wrapperDoubt) is { } doubt)
            Escape(path, [value], doubt);
    }

    /// <summary>Lets the delegates, iterators and private objects in the values escape. Returns whether one may account for a copy.</summary>
    public static bool EscapeBehaviors(PathRun path, Value[] values, Doubt doubt, bool onlyWithCopies = false)
    {
        var state = path.State;
        var mayAccount = false;
        foreach (var symbol in state.Reach(values, entersOwner: onlyWithCopies))
        {
            var content = state[symbol];
            if (content.Behavior is CopySource { Layout.IsLazy: true } && !onlyWithCopies)
                Escape(path, [symbol], doubt);
            if (content.Behavior is Closure closure)
                path.Coverage.Skipped.Add(closure.Callee);
            if (
                symbol.Source == SymbolSource.Created
                && symbol.Type?.Has(TypeTraits.Callback) == true
                && !onlyWithCopies
                && !(
                    path.Instruction.Data is Callee callee
                    && (
                        callee.Kind == CalleeKind.Helper
                        || (callee.Has(CalleeTraits.Constructor) && symbol == values[0])
                    )
                )
            )
            {
                mayAccount = true;
                Escape(path, [symbol], doubt);
            }

            if (CodeOf(content) is not { } code)
                continue;
            var accounts =
                Does(code, OpCode.Report, OpCode.Release, OpCode.Transfer, OpCode.Dispose)
                || (
                    content.Behavior is Closure
                    && path.Instruction.Type?.Has(TypeTraits.Task) == true
                    && Does(code, OpCode.Measure)
                )
                || (code.Kind != FunctionKind.Synthetic && Does(code, OpCode.Invoke));
            if (
                accounts
                || (content.Behavior is Closure || code.Kind != FunctionKind.Synthetic)
                    && Does(
                        code,
                        OpCode.Store,
                        OpCode.SetItem,
                        OpCode.Append,
                        OpCode.Insert,
                        OpCode.RemoveAt,
                        OpCode.Abandon,
                        OpCode.Acquire
                    )
            )
            {
                mayAccount = true;
                Escape(path, [symbol], doubt);
                if (!onlyWithCopies && state.Reach([symbol]).Find(other => other.Role == InputRole.This) is { } owner)
                {
                    var fields = FieldsUsedBy(code);
                    path.AssumeOwnerState(PathRun.IdleWorker);

                    Escape(
                        path,
                        state[owner]
                            .Fields.Where(entry => entry.Field.Owned is null && fields.Contains(entry.Field.Id))
                            .Select(entry => entry.Value),
                        doubt
                    );
                    SideEffects.ForgetFields(state, owner, doubt, field => fields.Contains(field.Id));
                }
            }
        }

        return mayAccount;
    }

    private static Function? CodeOf(HeapObject content) =>
        content.Behavior switch
        {
            Closure closure => closure.Callee.Body,
            Iterator iterator => iterator.Frame?.Function,
            _ => null,
        };

    private static bool Does(Function code, params OpCode[] effects) =>
        CallTree.Contains(
            code,
            instruction =>
                (effects.Contains(instruction.Op) && !IsLocal(instruction))
                || instruction.Data is Callee { Kind: CalleeKind.Helper } callee
                    && !callee.IsSmall
                    && effects.Length > 1,
            callee => callee.Kind == CalleeKind.Helper && callee.IsSmall
        );

    private static bool IsLocal(Instruction instruction) =>
        instruction.Data is Field { Kind: FieldKind.ReadOnly or FieldKind.Reference };

    private static HashSet<ulong> FieldsUsedBy(Function code) =>
        [
            .. CallTree
                .Reachable(code, callee => callee.IsSmall)
                .Select(instruction => instruction.Data)
                .OfType<Field>()
                .Select(field => field.Id),
        ];
}

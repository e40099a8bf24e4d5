using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>The rules by which a copy becomes undecided because code that is not followed may deal with it.</summary>
internal static class Escapes
{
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
                path.Seen.Abandoned.Add((source.Origin, doubt));
            if (content.Behavior is Closure closure)
                path.Seen.Skipped.Add(closure.Callee);
            if (CodeOf(content) is { } code && content.Behavior is Iterator && Does(code, OpCode.Acquire))
                path.Seen.Abandoned.Add((null, doubt));
            if (
                content.Behavior is null
                && symbol.Copy is null
                && (symbol.Source == SymbolSource.Created || content.Items is not null)
            )
                state.Heap[symbol] = content.WithoutItems(doubt) with { Escape = doubt };
        }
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
                path.Seen.Skipped.Add(closure.Callee);
            if (
                symbol.Source == SymbolSource.Created
                && symbol.Type?.Has(TypeTraits.Callback) == true
                && !onlyWithCopies
                && !(
                    path.Instruction.Data is Callee callee
                    && (
                        callee.Kind == CalleeKind.Private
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
                    OpaqueCalls.Invalidate(path, owner, doubt, field => fields.Contains(field.Id));
                }
            }
        }

        return mayAccount;
    }

    /// <summary>Handles a report or release of a value that is not known to be a copy. It may be one under another name.</summary>
    public static void AccountForOther(PathRun path, Symbol value, IrType? type, bool isNegated = false)
    {
        var (state, op) = (path.State, isNegated ? OpCode.Release : path.Instruction.Op);
        if (
            state.Facts.Is(value, Constants.Null)
            || (value.Source == SymbolSource.Created && state[value].Doubt is null && type is not null)
            || state.CopiesIn(value).Count > 0
        )
            return;
        for (var holder = value; holder is not null; holder = holder.Parent)
        {
            if (holder.Role == InputRole.OtherCopy)
                return;
        }

        if (value.Root is { Role: InputRole.Borrowed, Site: { } parameter })
        {
            path.AssumeOwnerState();
            if (
                (
                    op == OpCode.Report
                    || path.Instruction.Data is Accounting { Portion: not Portion.None, Form: not ArgumentForm.Result }
                        && op == OpCode.Transfer
                )
                && (type?.Has(TypeTraits.Library) == false || type?.Element is not null || path.Seen.Sources.Count == 0)
                && !path.Seen.ReportedParameters.ContainsKey(parameter)
                && !path.IsOver
            )
                path.Seen.ReportedParameters.Add(parameter, path.Site);
            return;
        }

        if (
            op != OpCode.Dispose
            && (
                value.OwnerField is not null
                    ? type is null || value.Parent!.Role != InputRole.This || op == OpCode.Report
                    : value.Root is { Role: InputRole.Plain or InputRole.This, Site: not null }
            )
        )
            path.AssumeOwnerState();
        foreach (var copy in state.Copies)
        {
            if (
                state.ObligationOf(copy) is not { IsBorrow: false } obligation
                || (op == OpCode.Dispose && obligation.Layout.Disposal == Disposal.None)
            )
                continue;
            var doubt = value.Doubt ?? state[value].Doubt;
            var isSameType =
                type is null
                || type.Has(TypeTraits.Generic)
                || Related(type, obligation.Layout.Type!)
                || (type.Element is { } element && Related(element, obligation.Layout.Type!));
            if (
                (isSameType || (doubt is not null && op == OpCode.Report))
                && (
                    doubt is not null && state.IsOpen(copy)
                    || (
                        type is null
                            ? obligation.Has(CopyFlags.SizeLent) && state.IsOpen(copy)
                            : path.LoanOf(copy) is not null
                                && value.Id > copy.Id
                                && !(value.Parent?.Role == InputRole.This && obligation.IsContent)
                    )
                )
            )
                path.Abandon([copy], path.LoanOf(copy) ?? doubt!);
        }

        static bool Related(IrType one, IrType other) => one.IsSubtypeOf(other) || other.IsSubtypeOf(one);
    }

    private static Function? CodeOf(HeapObject content) =>
        content.Behavior switch
        {
            Closure closure => closure.Callee.Body,
            Iterator iterator => iterator.Frame?.Function,
            _ => null,
        };

    private static bool Does(Function code, params OpCode[] effects) =>
        EffectSummaries.Contains(
            code,
            instruction =>
                (effects.Contains(instruction.Op) && !IsLocal(instruction))
                || instruction.Data is Callee { Kind: CalleeKind.Private } callee
                    && !callee.Has(CalleeTraits.Small)
                    && effects.Length > 1,
            callee => callee.Kind == CalleeKind.Private && callee.Has(CalleeTraits.Small)
        );

    private static bool IsLocal(Instruction instruction) =>
        instruction.Data is Field { Kind: FieldKind.ReadOnly or FieldKind.Reference };

    private static HashSet<ulong> FieldsUsedBy(Function code) =>
        [
            .. EffectSummaries
                .Reachable(code, callee => callee.Has(CalleeTraits.Small))
                .Select(instruction => instruction.Data)
                .OfType<Field>()
                .Select(field => field.Id),
        ];
}

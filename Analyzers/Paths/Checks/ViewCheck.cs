using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>A view of a buffer is neither read (MT2005) nor given out (MT1007) once the buffer is released.</summary>
/// <remarks>It sets <see cref="Obligation.Kept"/>, which <see cref="BorrowCheck"/> judges at the end of the buffer's life.</remarks>
internal sealed class ViewCheck : Check
{
    /// <summary>The other views stand for their buffer, so <see cref="ReleaseCheck"/> sees their uses.</summary>
    public override void OnUse(PathRun path, Value value, UseKind kind, IReadOnlyList<Symbol> copies)
    {
        foreach (var buffer in kind == UseKind.Scalar ? [] : Views.ShownBy(path.State, value).Except(copies))
        {
            if (Views.IsGone(path.State, buffer))
                ReleaseCheck.UsedAfterRelease(path, buffer);
        }
    }

    public override void OnReturn(PathRun path, Value result)
    {
        var (state, frame) = (path.State, path.State.Frame);
        if (!state.Copies.Any(copy => Views.IsGone(state, copy)))
            return;
        // The own check of another type does not see what its caller's delegate returns, so the call has to show that.
        var call = frame.Function.Code.Any(step => step.Op == OpCode.Invoke) ? path.ForeignCall() : null;
        Leave(result, "returned");

        // The caller of a member that returns false does not read its out parameters.
        foreach (var given in path.Facts.Is(result, 0) ? [] : VariablesOfCaller(state, frame.Caller!))
            Leave(given, "given to the caller");

        void Leave(Value value, string how)
        {
            foreach (var buffer in Views.ShownIn(state, value).Where(buffer => Views.IsGone(state, buffer)))
            {
                // A view of the caller's buffer is judged where the caller uses it.
                if (state[buffer].Obligation!.Origin.Depth < frame.Depth && frame.Caller!.Caller is not null)
                    continue;
                BorrowCheck.Fail(path, buffer, new(call ?? LastJumpIn(path, frame.Function) ?? path.Site, how));
                state.Flag(buffer, CopyFlags.Exempt);
            }
        }
    }

    /// <summary>A private field may be a scratch variable. Whether a later call reads it is for the history of its object.</summary>
    public override void OnStore(PathRun path, Store store)
    {
        var state = path.State;
        foreach (var buffer in new[] { store.Old, store.New }.OfType<Value>().SelectMany(ViewedIn).Distinct())
        {
            var collection = state.Heap.FirstOrDefault(pair =>
                OutlivesCall(pair.Key) && pair.Value.Items?.Any(item => ViewedIn(item).Contains(buffer)) == true
            );
            var kept = collection.Key is null ? null : BorrowCheck.KeptIn(path, buffer, collection.Key.DeclaredField);
            state.Update(buffer, copy => copy with { Kept = kept is null ? null : copy.Kept ?? kept });
        }

        // A buffer that is stored itself may go to an owner.
        IEnumerable<Symbol> ViewedIn(Value value) => Views.ShownIn(state, value).Where(buffer => buffer != value);
    }

    /// <summary>The <c>return</c> statement. A disposal that has run since then may have had jumps of its own.</summary>
    private static Site? LastJumpIn(PathRun path, Function function) =>
        Trail
            .Between(null, path.Trail)
            .FindLast(step => step.Step == TrailStep.Leave && function.Code.Any(jump => jump.Site == step.Site))
            ?.Site;

    private static bool OutlivesCall(Symbol holder) => holder is { Copy: null, Root.IsArgument: true };

    /// <summary>What the <c>ref</c> and <c>out</c> arguments hold. A variable that is declared for the buffer itself is no view.</summary>
    private static IEnumerable<Value> VariablesOfCaller(State state, Frame caller) =>
        from register in caller.Instruction.Args
        where caller.Registers.ContainsKey(register) && state[caller.Registers[register]].IsReferenceCell
        let variable = state[caller.Registers[register]].Fields[0]
        where
            variable.Value is not Symbol { Source: SymbolSource.Copy }
            || variable.Field.Type?.Has(TypeTraits.View) == true
        select variable.Value;
}

using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Checks;

/// <summary>
/// Notes the paths on which a copy is stored, returned or passed to an owner, whether or not an attribute says so. Other
/// code may use the copy afterwards, so a code fix must not release it on such a path.
/// </summary>
internal sealed class KeptCopyCheck : Check
{
    public List<KeptPath> Paths { get; } = [];

    /// <summary>The parameters of members that were not followed and got a copy.</summary>
    public HashSet<(Acquisition Source, Callee Callee, int Argument)> Passes { get; } = [];

    public override void OnCall(PathRun path, UnknownCall call)
    {
        for (
            var i = 0;
            i < call.Arguments.Length
                && call.Callee.Kind is CalleeKind.Source or CalleeKind.External
                && !call.OnlyBorrows;
            i++
        )
        {
            if (path.State.ObligationOf(call.Arguments[i] as Symbol) is { } passed)
                Passes.Add((passed.Origin.Source, call.Callee, i));
        }

        // A new object may keep its arguments. A new string has only copied them.
        if (call.Callee.Has(CalleeTraits.Constructor) && call.Receiver?.Has(TypeTraits.Scalar) != true)
            Flag(path.State, call.Arguments);
    }

    public override void OnExit(PathRun path, Boundary boundary, Value[] values)
    {
        if (boundary is Boundary.Exposed or Boundary.Lent or Boundary.Returned or Boundary.ReturnedByDelegate)
            Flag(path.State, values);
    }

    /// <summary>Flags the new copies that the receiver, an argument or a static field leads to.</summary>
    public override void OnFinish(PathRun path, Thrown? exception)
    {
        var state = path.State;
        var outer = state.Heap.Keys.Where(symbol => symbol is { Copy: null, Root.IsArgument: true });
        foreach (var copy in UsableThrough(state, outer.Append(state.Statics), entersOwner: true))
        {
            if (state[copy].Obligation is { IsContent: false })
                state.Flag(copy, PlaceFlags.OutlivesCall);
        }
    }

    public override void OnEnd(PathRun path, Symbol copy, Thrown? exception)
    {
        if (path.State[copy] is { Obligation: { IsKept: true } obligation } content)
            Paths.Add(new(obligation, (content.Progress & (Progress.Released | Progress.Subtracted)) != 0));
    }

    /// <summary>Flags the copies that code which gets the values can use.</summary>
    private static void Flag(State state, IEnumerable<Value> values)
    {
        foreach (var copy in UsableThrough(state, values, entersOwner: false))
            state.Flag(copy, PlaceFlags.OutlivesCall);
    }

    /// <summary>The size of a copy stays valid after its release. The copy, its entries and its views do not.</summary>
    private static IEnumerable<Symbol> UsableThrough(State state, IEnumerable<Value> values, bool entersOwner) =>
        state.Copies.IsEmpty
            ? []
            : state
                .Reach(values, entersOwner)
                .Where(symbol =>
                    symbol.Source != SymbolSource.Size
                    && symbol.LeadsToCopy()
                    && !state.ObligationAround(symbol).IsCharge
                )
                .Select(symbol => symbol.Copy!);
}

/// <summary>A path on which a copy is stored, returned or passed to an owner.</summary>
/// <param name="Copy">Its last state.</param>
/// <param name="IsReleased">The same path releases it.</param>
internal sealed record KeptPath(Obligation Copy, bool IsReleased);

using MemTrace.Analyzers.Domain;

namespace MemTrace.Analyzers.Execution;

/// <summary>
/// Notes the paths on which a copy is stored, returned or passed to an owner, whether or not an attribute says so. Other
/// code may use the copy afterwards, so a code fix must not release it on such a path.
/// </summary>
internal static class KeptCopies
{
    /// <summary>Flags the copies that code which gets the values can use.</summary>
    public static void Flag(State state, IEnumerable<Value> values)
    {
        foreach (var copy in UsableThrough(state, values, entersOwner: false))
            state.Flag(copy, CopyFlags.OutlivesCall);
    }

    /// <summary>Flags the new copies that the receiver, an argument or a static field leads to when the member ends.</summary>
    public static void FlagAtExit(State state)
    {
        var outer = state.Heap.Keys.Where(symbol => symbol is { Copy: null, Root.IsArgument: true });
        foreach (var copy in UsableThrough(state, outer.Append(state.Statics), entersOwner: true))
        {
            if (state[copy].Obligation is { IsContent: false })
                state.Flag(copy, CopyFlags.OutlivesCall);
        }
    }

    /// <summary>Runs at the end of a copy's life.</summary>
    public static void Record(PathRun path, Symbol copy)
    {
        if (path.State[copy] is { Obligation: { IsKept: true } obligation } content && !path.IsOver)
            path.Seen.KeptPaths.Add(
                new(obligation, (content.Progress & (Progress.Released | Progress.Subtracted)) != 0)
            );
    }

    /// <summary>The size of a copy stays valid after its release. The copy, its entries and its views do not.</summary>
    private static IEnumerable<Symbol> UsableThrough(State state, IEnumerable<Value> values, bool entersOwner) =>
        state.Copies.IsEmpty
            ? []
            : state
                .Reach(values, entersOwner)
                .Where(symbol => symbol.Source != SymbolSource.Size && symbol.LeadsToCopy())
                .Select(symbol => symbol.Copy!);
}

/// <summary>A path on which a copy is stored, returned or passed to an owner.</summary>
/// <param name="Copy">Its last state.</param>
/// <param name="IsReleased">The same path releases it.</param>
internal sealed record KeptPath(Obligation Copy, bool IsReleased);

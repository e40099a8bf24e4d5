using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>
/// Ends the copies that an iteration has left in a collection of an older object, if nothing more can be found about them.
/// The next iteration then sees that collection as the member saw it at its start, so the states of the loop repeat.
/// </summary>
internal static class StoredCopies
{
    public static void EndAtLoopHead(PathRun path)
    {
        var (state, frame) = (path.State, path.State.Frame);
        var isLoopOfProgram = frame.Function.Kind != FunctionKind.Synthetic && frame.IsAtLoopHead;
        if (!isLoopOfProgram || !state.Copies.Any(copy => IsSettled(state, copy)))
            return;
        foreach (var list in state.Heap.Keys.Where(IsOlderCollection).ToList())
        {
            var copies = state.CopiesHeldBy(list);
            if (copies.Count > 0 && copies.TrueForAll(copy => IsSettled(state, copy)))
                TryEnd(path, list, copies);
        }

        // A history has to show what becomes of each copy, and an owned collection has 'OwnedLists'.
        bool IsOlderCollection(Symbol list) =>
            list is { Source: SymbolSource.Input, Copy: null, OwnerField: null or { Owned: null } }
            && list.Field?.Owned is null
            && state[list].IsList
            && !path.Explorer.Options.IsHistory;
    }

    private static List<Symbol> CopiesHeldBy(this State state, Symbol list) =>
        state.Contents(list).FindAll(state.Copies.Contains);

    /// <summary>It is undecided, or it is a plain value whose length is counted, or only another implementation has it.</summary>
    private static bool IsSettled(State state, Symbol copy)
    {
        var stored = state[copy].Obligation!;
        var isCounted =
            stored is { Layout.IsPlain: true, LaterUse: null, ExtraAmount: null }
            && stored.Has(CopyFlags.AsNumber)
            && state[copy].Progress == Progress.Reported;
        return stored.Has(CopyFlags.InExistingObject)
            && (stored.Has(CopyFlags.Exempt) || isCounted || stored.Origin.IsInImplementation);
    }

    private static void TryEnd(PathRun path, Symbol list, List<Symbol> copies)
    {
        var (state, print) = (path.State, path.Explorer.Fingerprint);
        var unknown = state[list] with { Items = null, Unread = Unread.Input };
        print.ReadAsIf(state, list, unknown);
        if (copies.Exists(print.IsLive))
            return;
        copies.ForEach(copy => Lifetimes.Judge(path, copy, null));
        state.Heap[list] = unknown;
    }
}

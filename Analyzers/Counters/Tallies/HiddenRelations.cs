using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Counters.Tallies;

/// <summary>Finds the paths that depend on something about a counter or its collections that the models leave open. They prove no fault.</summary>
internal static class HiddenRelations
{
    public static void OnCall(PathRun path, UnknownCall call)
    {
        var (state, scope) = (path.State, path.Explorer.Options.Counter!);
        // copy.ChargeTo(_trace)
        var getsTrace =
            !scope.Counter.IsCounter
            && !call.Callee.Has(CalleeTraits.Annotated | CalleeTraits.Constructor)
            && !call.Callee.IsLibrary
            && call.Arguments.Any(argument =>
                argument != call.Receiver && (argument as Symbol)?.Field == scope.Counter
            );
        if (getsTrace)
            Doubt(path, Remedy.ChangeBoth.For($"{call.Callee.Words} gets the trace, and may count the element"));

        // After '_items.IndexOfKey(key)', the code knows whether the key is there, and the path does not.
        if (
            call.Arguments is [var list, _, ..]
            && call.Callee.IsLibrary
            && scope.CollectionOf(state, list) is not null
            && call.ResultType?.Has(TypeTraits.Scalar) == true
        )
            state.Tally = state.Tally.With(TallyFlags.IsStale);
    }

    /// <summary><c>[.. _parts[i], .. _parts[i + 1]]</c> gets only the length of a few sample bytes.</summary>
    public static void OnInsertion(PathRun path, Symbol entry)
    {
        var bytes =
            path.State[entry][Field.Value] is Symbol { Source: SymbolSource.Created } made
            && made.Has(TypeTraits.ByteBuffer)
                ? path.State[made].Items
                : null;
        if (
            bytes
                ?.OfType<Symbol>()
                .Any(part => path.Explorer.Options.Counter!.EntryAround(path.State, part) is not null) == true
        )
            Doubt(path, Remedy.ShareSize.For("the element is made of others, and may be as large as those"));
    }

    /// <summary>Runs before a join drops the facts.</summary>
    public static void CheckTests(PathRun path)
    {
        foreach (var fact in path.Facts.All)
        {
            if (fact.Key.Terms is not [var (one, _), var (other, _)])
                continue;
            // if (_items.Count != before): a change gives a collection any new length.
            if (one.Field == Field.Count && other.Field == Field.Count && one.Parent == other.Parent)
                Doubt(path, Remedy.ChangeBoth.For("two lengths of the collection are compared"));
            // if (item == EndMarker)
            else if (
                fact.Value.Range is { Min: 0, Max: 0 }
                && (IsSharedObject(path, one) || IsSharedObject(path, other))
            )
                Doubt(path, Remedy.SplitCollection.For("the element may be a shared marker without a size"));
        }
    }

    private static bool IsSharedObject(PathRun path, Symbol value) =>
        value.Parent == path.State.Statics && !value.Has(TypeTraits.Scalar);

    private static void Doubt(PathRun path, Reason reason) =>
        path.State.Tally = path.State.Tally with { Doubt = path.State.Tally.Doubt ?? path.DoubtHere(reason) };
}

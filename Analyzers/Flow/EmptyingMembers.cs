using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Linq;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Members that everybody may call and that surely leave an owned field with nothing to discharge, or nothing under the key that they are passed: after <c>Flush()</c> the field may be filled again,
/// after <c>Evict(key)</c> the place of the key. Each is analysed once, by itself.
/// </summary>
internal sealed class EmptyingMembers(AnalysisContext context)
{
    private static readonly ConditionalWeakTable<Graphs, ConcurrentDictionary<ISymbol, Emptied>> s_known = new();

    private static readonly Emptied s_nothing = new([], [], []);

    /// <summary>What the member empties on every way to its end.</summary>
    /// <param name="method">A member of the type.</param>
    /// <param name="owned">The owned fields of the type.</param>
    public Emptied EmptiedBy(IMethodSymbol method, ImmutableArray<IFieldSymbol> owned)
    {
        var known = s_known.GetValue(context.Graphs, _ => new ConcurrentDictionary<ISymbol, Emptied>(SymbolEqualityComparer.Default));
        return known.TryGetValue(method, out var emptied) ? emptied : known.GetOrAdd(method, OwnerRun.Of(context, method.ContainingType, method)?.Ask(run => Find(run, owned)) ?? s_nothing);
    }

    private static Emptied Find(OwnerRun run, ImmutableArray<IFieldSymbol> owned)
    {
        var entry = run.Enter();
        var keys = run.Frame.Method!.Parameters.Where(parameter => parameter.RefKind == RefKind.None).Select(parameter => (Parameter: parameter, Value: entry.Get(Variable.Of(parameter)))).Where(key => key.Value is UnknownValue).ToArray();
        var exits = run.From(entry).Normal;
        if (exits.Count == 0)
            return s_nothing;
        var fields = owned.Where(field => exits.All(exit => run.Evaluator.OwesNothing(exit, field))).ToImmutableArray();
        var places = owned.Except(fields, SymbolEqualityComparer.Default).OfType<IFieldSymbol>().SelectMany(field => keys.Where(key => exits.All(exit => run.Evaluator.HasNothingUnder(exit, field, key.Value!))).Select(key => (field, key.Parameter)));
        var cleared = fields.Where(field => exits.All(exit => run.Evaluator.HasNoElements(exit, field)));
        return new Emptied(fields, [.. cleared], [.. places]);
    }

    /// <param name="Fields">The owned fields in which nothing is left.</param>
    /// <param name="Cleared">Those of them that are collections without an element: in the others the discharged copies may still stand.</param>
    /// <param name="Places">The owned collections with nothing left under a key, and the parameter that is the key.</param>
    internal sealed record Emptied(ImmutableArray<IFieldSymbol> Fields, ImmutableArray<IFieldSymbol> Cleared, ImmutableArray<(IFieldSymbol Field, IParameterSymbol Key)> Places);
}

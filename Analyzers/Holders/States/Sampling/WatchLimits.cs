using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the fields whose bytes a watch can miss, however it is written. The analysis doubts it there, and no fix writes one.</summary>
internal static class WatchLimits
{
    /// <summary>The cause, or null.</summary>
    public static string? Of(ISymbol field, UnconstructedObjects unconstructed)
    {
        // A timer reads the field on a thread of its own.
        if (HasValuePerFlow(field))
            return "each thread or asynchronous flow has its own value";
        return !field.IsStatic && unconstructed.CauseFor(field.ContainingType) is { } cause
            ? $"its class {cause}"
            : null;
    }

    private static bool HasValuePerFlow(ISymbol field) =>
        ((field as IPropertySymbol)?.BackingField() ?? field).HasAttribute(nameof(ThreadStaticAttribute))
        || AccessSlot.TypeOf(field) is { } type
            && type.SelfAndBases()
                .Any(part => IsSystem(part) && ModelTable.Shipped.HasTag(ModelTag.Ambient, part.Name, "*"));
}

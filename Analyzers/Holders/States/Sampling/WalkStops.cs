using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Holders.Solving;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Tells where the runtime's walk of a watched field ends before the payload.</summary>
internal static class WalkStops
{
    public const string Reason = "a watch does not look into unfinished tasks, delegates or native memory";

    /// <summary>Whether one lies between a field and the bytes of a store.</summary>
    public static bool Hide(Arrival store)
    {
        var path = AccessPath.Prepend(store.Field!, store.Stored.Path);
        return store.IsBehindPointer
            || path.IsBehindCall
            || path.Slots.Any(slot =>
                slot == AccessSlot.Captured || (slot.Type is { } type && PartsOf(type).Exists(HasResult))
            );
    }

    /// <summary>The same from the type of a collection, as deep as MT1011 looks: its elements, and their members.</summary>
    public static bool MayHide(ITypeSymbol collection) =>
        PartsOf(collection)
            .Where(part => !IsSystem(part))
            .SelectMany(element => element.SelfAndBases())
            .SelectMany(element => element.GetMembers())
            .Where(member => !member.IsStatic)
            .Select(AccessSlot.TypeOf)
            .OfType<ITypeSymbol>()
            .Append(collection)
            .SelectMany(PartsOf)
            .Any(HasResult);

    private static List<ITypeSymbol> PartsOf(ITypeSymbol type) =>
        Graphs.Closure([type], outer => outer.TypeKind == TypeKind.Delegate ? [] : ArgumentsOf(outer));

    /// <summary>A task stands for its result, so no access path shows it.</summary>
    private static bool HasResult(ITypeSymbol type) =>
        type
            is INamedTypeSymbol
            {
                Name: nameof(Task) or nameof(ValueTask) or nameof(TaskCompletionSource<>),
                TypeArguments: [{ IsUnmanagedType: false }]
            }
        && IsSystem(type);
}

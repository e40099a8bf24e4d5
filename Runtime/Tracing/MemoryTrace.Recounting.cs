using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <content>Compares the trace with everything that some objects, the roots, keep alive.</content>
public sealed partial class MemoryTrace
{
    private const string RecountNeedsDynamicCode = "Under Native AOT, no root is walked, and the result is incomplete.";

    /// <summary>The last reading of the roots of <see cref="WatchAll"/>. It is null before the first one, and on a child.</summary>
    /// <remarks>Once all those roots are collected or unregistered, it has no roots and no holders.</remarks>
    public MemoryRecount? LastRecount => Parent is null ? EnsureTree().Samplers?.Watches.Roots.Last : null;

    /// <summary>The bytes from <see cref="Add"/>, without those of the nodes below.</summary>
    internal long OwnAddedBytes => GetStatistics(includeDescendants: false).AddedBytes;

    /// <summary>Calls <see cref="Measure"/>, walks the roots on this thread, and compares their bytes with this node's.</summary>
    /// <param name="roots">Objects, such as services or a service provider. A <see cref="Type"/> means its static fields.</param>
    /// <returns>The result. A part that cannot be read does not throw, but sets <see cref="MemoryRecount.IsIncomplete"/>.</returns>
    /// <exception cref="ArgumentNullException">The array or a root is null.</exception>
    /// <exception cref="ArgumentException">There is no root, or one is a struct or an open generic type.</exception>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public MemoryRecount Recount(params object[] roots)
    {
        ThrowIfInvalid(roots);
        var recount = ExactRecount.Take(this, roots);
        return new MemoryRecount(recount.Held, recount.Counted, recount.Gauges);
    }

    /// <summary>Walks the roots at each reading, and raises the total to what they hold. Several calls share one walk.</summary>
    /// <remarks>
    /// The owners of the tree's gauges and watches are roots too, and so are the program's static fields if a root is a service provider.
    /// The difference is charged here as watched bytes, so <see cref="LimitsWatchedBytes"/> applies to it.
    /// </remarks>
    /// <param name="roots">As for <see cref="Recount"/>. They are held weakly, so the caller must keep them alive.</param>
    /// <returns>The registration. Dispose it to stop watching these roots.</returns>
    /// <exception cref="ArgumentNullException">The array or a root is null.</exception>
    /// <exception cref="ArgumentException">There is no root, or one is a struct or an open generic type.</exception>
    /// <exception cref="InvalidOperationException">This node is not the root of its tree.</exception>
    [RequiresDynamicCode(RecountNeedsDynamicCode)]
    public IDisposable WatchAll(params object[] roots)
    {
        ThrowIfInvalid(roots);
        if (Parent is not null)
            throw new InvalidOperationException(
                $"'{Path}' is a child. Call WatchAll on '{Root.Name}', because it compares with the whole tree."
            );

        return RootWatches.Register(this, PrepareWatch(WatchKind.Holder), roots);
    }

    /// <summary>This node, and all below it.</summary>
    internal IEnumerable<MemoryTrace> Subtree() => GetChildren().SelectMany(child => child.Subtree()).Prepend(this);

    private static void ThrowIfInvalid(object[] roots)
    {
        ArgumentNullException.ThrowIfNull(roots);
        if (roots.Length == 0)
            throw new ArgumentException("Pass at least one root.", nameof(roots));

        for (int at = 0; at < roots.Length; at++)
        {
            string? fault = roots[at] switch
            {
                null => throw new ArgumentNullException(nameof(roots), $"The root at index {at} is null."),
                ValueType copy => $"is a copy of the struct {copy.GetType()}. Pass the object that has it",
                Type { ContainsGenericParameters: true } open =>
                    $"is the open generic type {open}. Give it type arguments",
                _ => null,
            };
            if (fault is not null)
                throw new ArgumentException($"The root at index {at} {fault}.", nameof(roots));
        }
    }
}

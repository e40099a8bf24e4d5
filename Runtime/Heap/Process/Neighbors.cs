using System.Reflection;

namespace MemTrace;

/// <summary>Follows the links at which a recount stops, such as those from a timer to all others. Not thread-safe.</summary>
/// <remarks>It reads a whole list at once, because a node that is removed meanwhile loses its links.</remarks>
internal sealed class Neighbors
{
    // Nothing else may keep what these lead to. A list of the whole process has a row of its own. The names are internal to .NET.
    private static readonly (string Class, string Field, string? Row)[] s_links =
    [
        ("System.Threading.TimerQueue", "_shortTimers", HolderNames.Timers),
        ("System.Threading.TimerQueue", "_longTimers", HolderNames.Timers),
        ("System.Threading.TimerQueueTimer", "_next", HolderNames.Timers),
        ("System.Threading.TimerQueueTimer", "_prev", HolderNames.Timers),
        ("System.Diagnostics.DiagnosticListener", "_next", "DiagnosticListener.AllListeners"),
        (LibraryReferences.CallbackNode, "Registrations", null),
        ("System.Diagnostics.ActivitySource", "_listeners", null),
        ("System.Diagnostics.Metrics.MeterListener", "_enabledMeasurementInstruments", null),
    ];

    private readonly HashSet<object> _followed = new(ReferenceEqualityComparer.Instance);

    /// <summary>The links of a class that a growth test follows.</summary>
    public static FollowedLink[] LinksOf(Type type) =>
        [
            .. from field in HeapLayout.FieldsOf(type)
            from link in s_links
            where link.Field == field.Name && link.Class == field.DeclaringType!.FullName
            select new FollowedLink(field, link.Row),
        ];

    /// <summary>What the links of an object lead to, each with the row of its list. It follows those of an object only once.</summary>
    public List<(object Neighbor, string? Row)> Collect(object start, TypeFacts type)
    {
        List<(object Neighbor, string? Row)> found = [];
        if (_followed.Add(start))
            Follow(start, type);
        for (int at = 0; at < found.Count; at++)
        {
            if (found[at] is (var node, Row: not null))
                Follow(node, TypeFacts.Of(node.GetType()));
        }

        return found;

        void Follow(object node, TypeFacts facts)
        {
            foreach (FollowedLink link in facts.Links)
            {
                if (link.Field.GetValue(node) is { } neighbor && (link.Row is null || _followed.Add(neighbor)))
                    found.Add((neighbor, link.Row));
            }
        }
    }
}

/// <param name="Field">The link.</param>
/// <param name="Row">The row of what it leads to. Null if that is the row of its own object.</param>
internal sealed record FollowedLink(FieldInfo Field, string? Row);

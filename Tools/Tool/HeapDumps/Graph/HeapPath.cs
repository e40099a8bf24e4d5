namespace MemTrace.Tool.HeapDumps.Graph;

/// <summary>The way from a root to an object, short enough for one or two lines.</summary>
/// <param name="Root">Where it starts.</param>
/// <param name="Steps">The fields and variables. Null stands for several that are left out.</param>
internal sealed record HeapPath(RootKind Root, IReadOnlyList<Place?> Steps)
{
    public const int MaxSteps = 8;

    /// <summary>The first step, one of the program and two gaps take the others.</summary>
    private const int LastSteps = MaxSteps - 4;

    public static HeapPath To(int node, HeapGraph graph, RootTree paths)
    {
        List<Place> places = [.. paths.UpFrom(node).Select(step => graph.Places[paths.ReferenceTo(step).Place])];
        places.Reverse();
        List<Place> steps = [];
        foreach (var place in places.Where(place => place.Kind != PlaceKind.Root && place != Place.Libraries))
        {
            if (steps.Count == 0 || steps[^1] != place)
                steps.Add(place);
        }

        return new(places[0].RootKind, steps.Count <= MaxSteps ? [.. steps] : Shorten(steps));
    }

    /// <summary>The last step in the program stays, because the user can change that one.</summary>
    private static List<Place?> Shorten(List<Place> steps)
    {
        var lastOwn = steps.FindLastIndex(step => step.Assembly is not "");
        List<Place?> kept = [];
        for (var index = 0; index < steps.Count; index++)
        {
            if (index == 0 || index == lastOwn || index >= steps.Count - LastSteps)
                kept.Add(steps[index]);
            else if (kept[^1] is not null)
                kept.Add(null);
        }

        return kept;
    }
}

internal enum RootKind
{
    /// <summary>A <c>GCHandle</c>, or one of the runtime.</summary>
    Handle,
    Static,
    Stack,

    /// <summary>The queue of objects that wait for their finalizers.</summary>
    Finalizer,
}

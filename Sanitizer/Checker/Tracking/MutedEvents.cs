namespace MemTrace.Sanitizer.Tracking;

/// <summary>While it lives, the pool events of this thread come from the checker itself, and are ignored.</summary>
internal readonly ref struct MutedEvents
{
    [ThreadStatic]
    private static int s_depth;

    public MutedEvents() => s_depth++;

    public static bool OnThisThread => s_depth > 0;

    public void Dispose() => s_depth--;
}

namespace MemTrace.Hosting;

/// <summary>Bounds the time and the memory of a walk. A step is an object or an array element.</summary>
/// <param name="ExactSteps">After these, arrays are sampled.</param>
/// <param name="MaxSteps">After these, the walk is cut off.</param>
/// <param name="IsLong">Whether no walk with a larger budget can follow.</param>
internal readonly record struct WalkBudget(int ExactSteps, int MaxSteps, bool IsLong)
{
    private const int MaxLongSteps = 1_000_000;

    // A step allocates up to a quarter of this, so the walk leaves most of the free heap to the application.
    private const int FreeBytesPerStep = 256;

    /// <summary>For a caller that waits.</summary>
    public static WalkBudget Short => new(ExactSteps: 4096, MaxSteps: 16_384, IsLong: false);

    public static WalkBudget Long()
    {
        MemoryUsage heap = new GarbageCollectorMemoryUsage().Read();
        int steps = (int)
            Math.Clamp((heap.LimitBytes - heap.UsedBytes) / FreeBytesPerStep, Short.MaxSteps, MaxLongSteps);
        return new(steps / 2, steps, IsLong: true);
    }
}

namespace MemTrace;

/// <summary>What bounds a <see cref="HeapWalker"/>.</summary>
internal sealed record WalkOptions
{
    public static WalkOptions Exact { get; } = new();

    /// <summary>Null for a walk that is exact, and never gives up.</summary>
    public ReadingBudget? Budget { get; init; }

    /// <summary>Ends the walk of a list that grows faster than it is read.</summary>
    public int MaxObjects { get; init; } = 1 << 27;

    /// <summary>Tests replace it to stand for a runtime that cannot be asked.</summary>
    public Func<InitializedClasses?> FindInitializedClasses { get; init; } = static () => InitializedClasses.OfRuntime;

    /// <summary>Tests replace it to stand for a runtime with another format.</summary>
    public Func<PausedMethods?> FindPausedMethods { get; init; } = static () => PausedMethods.OfRuntime;

    /// <summary>Replaces <see cref="object.GetType"/> in tests, which act in the middle of a walk that way.</summary>
    public Func<object, Type>? ReadType { get; init; }
}

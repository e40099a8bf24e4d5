namespace MemTrace.Hosting;

/// <summary>The cost of an entry, and what else was learned on the way.</summary>
/// <param name="Cost">What to charge.</param>
/// <param name="Unfinished">A task or <see cref="Lazy{T}"/> in the value whose result is missing from the cost.</param>
/// <param name="Overcharged">Other entries, with the bytes that they count as their own and that have turned out to be shared.</param>
/// <param name="Sampler">The sampler of the value's type, if the value can change its size.</param>
/// <param name="Steps">The work that it took.</param>
/// <param name="UnclearService">The type of a service in the value, of which it is unknown how much the cache keeps alive.</param>
/// <param name="HasRunOutOfMemory">Whether the walk has failed, and must be repeated.</param>
internal readonly record struct EntryMeasurement(
    EntryCost Cost,
    object? Unfinished = null,
    Dictionary<TracedEntry, long>? Overcharged = null,
    DriftSampler? Sampler = null,
    long Steps = 0,
    Type? UnclearService = null,
    bool HasRunOutOfMemory = false
);

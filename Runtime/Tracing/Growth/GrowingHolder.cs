namespace MemTrace;

/// <summary>A row that grows steadily in a <see cref="MemoryGrowth"/>. Immutable.</summary>
public sealed class GrowingHolder
{
    internal GrowingHolder(string name, IEnumerable<GrowingType> types)
    {
        Name = name;
        Types =
        [
            .. types.OrderByDescending(type => type.BytesPerRun).ThenBy(type => type.Name, StringComparer.Ordinal),
        ];
        BytesPerRun = Types.Sum(type => type.BytesPerRun);
    }

    /// <summary>A name as in <see cref="RecountedHolder.Name"/>, or a static field, <c>timers</c>, <c>loaded assemblies</c> or <c>the rest of the heap</c>.</summary>
    public string Name { get; }

    /// <summary>By how many bytes it has grown with each run, in the second half of the runs.</summary>
    public double BytesPerRun { get; }

    /// <summary>The types that grow, fastest first. Their bytes add up to <see cref="BytesPerRun"/>.</summary>
    public IReadOnlyList<GrowingType> Types { get; }

    /// <inheritdoc cref="RecountedHolder.Fields"/>
    internal string[] Fields { get; init; } = [];

    /// <inheritdoc cref="LeakTrails.FindPath"/>
    internal string Path { get; init; } = "";

    /// <inheritdoc cref="LeakTrails.FindCallbacks"/>
    internal string[] Callbacks { get; init; } = [];

    /// <summary>A sentence with the name, the bytes and the types.</summary>
    public override string ToString() => GrowthMessage.Describe(this);
}

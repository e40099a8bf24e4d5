namespace MemTrace;

/// <summary>A type whose objects grow steadily in a <see cref="GrowingHolder"/>. Immutable.</summary>
public sealed class GrowingType
{
    internal GrowingType(string name, double countPerRun, double bytesPerRun) =>
        (Name, CountPerRun, BytesPerRun) = (name, countPerRun, bytesPerRun);

    /// <inheritdoc cref="RecountedType.Name"/>
    public string Name { get; }

    /// <summary>How many more objects the row has after each run. Zero for an array or a string that only gets longer.</summary>
    public double CountPerRun { get; }

    /// <summary>By how many bytes they grow with each run, without the objects that they refer to.</summary>
    public double BytesPerRun { get; }

    /// <summary>What one run adds, as in <c>2 Order</c> or <c>a longer Int32[]</c>.</summary>
    public override string ToString() =>
        CountPerRun > 0 ? $"{GrowthMessage.Format(CountPerRun)} {Name}" : $"a longer {Name}";
}

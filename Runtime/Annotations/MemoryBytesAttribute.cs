namespace MemTrace;

/// <summary>
/// How many bytes of the portion the instance holds; on a static or extension method, the first parameter.
/// </summary>
[AttributeUsage(AttributeTargets.Property | AttributeTargets.Field | AttributeTargets.Method)]
public sealed class MemoryBytesAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="portion">The portion that the number counts.</param>
    public MemoryBytesAttribute(MemoryPortion portion = MemoryPortion.All) => Portion = portion;

    /// <summary>The portion that the number counts.</summary>
    public MemoryPortion Portion { get; }
}

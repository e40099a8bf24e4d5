namespace MemTrace;

/// <summary>
/// Calling the member reports the argument's bytes, or, on a method, the receiver's. A numeric parameter reports the bytes of the
/// copy that the number was computed from.
/// </summary>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Method)]
public sealed class ReportsMemoryAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="portion">The portion that is reported.</param>
    public ReportsMemoryAttribute(MemoryPortion portion = MemoryPortion.All) => Portion = portion;

    /// <summary>The portion that is reported.</summary>
    public MemoryPortion Portion { get; }

    /// <summary>When set, the bytes are reported only if the method returns this value.</summary>
    public bool When { get; set; }
}

namespace MemTrace;

/// <summary>
/// The obligation to report the portion, and to release where the type has a release half, moves to the callee, or to the object
/// that holds the field.
/// </summary>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Field | AttributeTargets.Property)]
public sealed class OwnsMemoryAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="portion">The portion whose report moves; <see cref="MemoryPortion.None"/> takes copies that are already reported.</param>
    public OwnsMemoryAttribute(MemoryPortion portion = MemoryPortion.All) => Portion = portion;

    /// <summary>The portion whose report moves.</summary>
    public MemoryPortion Portion { get; }

    /// <summary>When set, the obligation moves only if the method returns this value.</summary>
    public bool When { get; set; }
}

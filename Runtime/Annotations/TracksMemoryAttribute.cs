namespace MemTrace;

/// <summary>
/// The value that comes out is a copy of cached entries: whoever receives it must have its bytes reported to the memory trace.
/// </summary>
[AttributeUsage(
    AttributeTargets.Method | AttributeTargets.Constructor | AttributeTargets.Property | AttributeTargets.Delegate |
    AttributeTargets.Parameter | AttributeTargets.ReturnValue)]
public sealed class TracksMemoryAttribute : Attribute
{
    /// <summary>Creates the attribute.</summary>
    /// <param name="portion">The portion that is still to be reported; <see cref="MemoryPortion.None"/> for a copy that is already reported.</param>
    public TracksMemoryAttribute(MemoryPortion portion = MemoryPortion.All) => Portion = portion;

    /// <summary>The portion that is still to be reported.</summary>
    public MemoryPortion Portion { get; }

    /// <summary>On an <c>out</c> parameter: the return value with which the copy comes out.</summary>
    public bool When { get; set; }
}

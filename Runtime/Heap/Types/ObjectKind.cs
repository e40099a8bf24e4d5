namespace MemTrace;

/// <summary>What a row lists as one type.</summary>
/// <param name="Type">The class of the objects.</param>
/// <param name="PausedMethod">Under runtime async, all paused methods have one class. This name tells them apart.</param>
internal readonly record struct ObjectKind(Type Type, string? PausedMethod = null)
{
    /// <inheritdoc cref="HolderNames.OfType"/>
    public string Name => PausedMethod ?? HolderNames.OfType(Type);
}

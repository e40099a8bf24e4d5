namespace MemTrace;

/// <summary>
/// The number is a counter of bytes. Adding to it reports, and subtracting from it releases. Setting it to zero releases
/// the bytes of everything that the object owns.
/// </summary>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Property)]
public sealed class CountsMemoryAttribute : Attribute { }

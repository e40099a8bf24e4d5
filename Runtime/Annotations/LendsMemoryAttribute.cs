namespace MemTrace;

/// <summary>
/// The result is a borrow: it gives access to bytes that are counted for the receiver. The caller may read a borrow and
/// pass it to calls. To keep the bytes, the caller needs a reported copy.
/// </summary>
[AttributeUsage(AttributeTargets.Method | AttributeTargets.Property | AttributeTargets.Parameter)]
public sealed class LendsMemoryAttribute : Attribute { }

namespace MemTrace;

/// <summary>
/// The result is a borrow: it gives access to bytes that are counted for the receiver. The caller may read a borrow and
/// pass it to calls. To keep the bytes, the caller needs a reported copy.
/// </summary>
/// <remarks>
/// On the field that stores a cache's entries, whatever is read from the field is a borrow. Use that for a cache that
/// only fills the buffer of its caller.
/// </remarks>
[AttributeUsage(
    AttributeTargets.Method | AttributeTargets.Property | AttributeTargets.Parameter | AttributeTargets.Field
)]
public sealed class LendsMemoryAttribute : Attribute
{
    /// <summary>
    /// Whether only holders that can grow are checked: collections, buffers that are appended to, background tasks, and
    /// waits outside the cache. One value in a field then gets no warning. It has no effect on a member of an entry or a copy.
    /// </summary>
    public bool GrowingOnly { get; set; }
}

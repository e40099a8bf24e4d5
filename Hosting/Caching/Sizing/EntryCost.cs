namespace MemTrace.Hosting;

/// <summary>The memory that an entry or a shared object keeps alive. The default stands for no entry.</summary>
/// <param name="Bytes">The bytes that it alone keeps, with its overhead.</param>
/// <param name="Shared">The objects that others may keep too, or null.</param>
/// <param name="Source">Where the size comes from.</param>
internal readonly record struct EntryCost(long Bytes, SharedObject[]? Shared, SizeSource Source)
{
    /// <summary>Its own bytes, and those of the shared objects that have no second holder now.</summary>
    public long ExclusiveBytes
    {
        get
        {
            long bytes = Bytes;
            foreach (SharedObject shared in Shared.AsSpan())
                bytes += shared.Holders <= 1 ? shared.Cost.Bytes : 0;
            return bytes;
        }
    }
}

namespace MemTrace;

/// <summary>What one object of each of the library's own types costs, in bytes; measured once, and from then on a constant to the compiler.</summary>
internal static class ObjectSizes
{
    public static readonly long CachedEntries = HeapSize.Of<CachedEntries>();

    public static readonly long CopyAccount = HeapSize.Of<CopyAccount>();

    public static readonly long EntryCache = HeapSize.Of<EntryCache>();

    /// <summary>A ledger with the objects that it always has.</summary>
    public static readonly long Ledger = HeapSize.Of<CopyLedger>() + HeapSize.Of<CacheCharges>() + HeapSize.Of<ReusePool>() + HeapSize.Of<PayloadLedger>();

    public static readonly long OwnedArrays = HeapSize.Of<OwnedArrays>();

    public static readonly long PartCharges = HeapSize.Of<PartCharges>();
}

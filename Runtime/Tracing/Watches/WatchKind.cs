namespace MemTrace;

/// <summary>Decides which watched field is charged for an object that several reach.</summary>
public enum WatchKind
{
    /// <summary>The field is charged only for the objects that no cache has.</summary>
    Holder,

    /// <summary>The storage of a cache. It is charged before any holder.</summary>
    Cache,

    /// <summary>Storage that something else counts. Its objects are charged to no watched field.</summary>
    CountedCache,
}

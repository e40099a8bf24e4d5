namespace MemTrace;

/// <summary>Who keeps the objects of a <see cref="Region"/>.</summary>
internal enum RegionKind
{
    Program,

    /// <summary>An entry cache or its copies.</summary>
    EntryCache,

    /// <summary>The framework's services. Their arrays are no buffers.</summary>
    Services,

    /// <summary>A pool. Its arrays are no buffers.</summary>
    Pool,
}

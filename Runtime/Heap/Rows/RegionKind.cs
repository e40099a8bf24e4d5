namespace MemTrace;

/// <summary>Who keeps the objects of a <see cref="Region"/>. Only the first two kinds have buffers.</summary>
internal enum RegionKind
{
    Program,

    /// <summary>An entry cache or its copies.</summary>
    EntryCache,

    /// <summary>A container's own tables.</summary>
    Container,

    /// <summary>The framework's services.</summary>
    Services,

    /// <summary>A pool, or the fixed buffer that a class inherits from .NET.</summary>
    Pool,

    /// <summary>A test double.</summary>
    Double,
}

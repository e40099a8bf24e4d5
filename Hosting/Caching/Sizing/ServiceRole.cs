namespace MemTrace.Hosting;

/// <summary>What its type says about whether an object lives on without the cache.</summary>
internal enum ServiceRole
{
    Data,

    /// <summary>It belongs to the process, as a logger or a thread does.</summary>
    Infrastructure,

    /// <summary>It fits a singleton's registration. Only <see cref="Singletons"/> can tell it from data of the same type.</summary>
    PossibleSingleton,

    /// <summary>A service scope. It keeps what it has made after its disposal, so it counts unless it is the root.</summary>
    Scope,

    /// <summary>
    /// An HTTP request, a configuration or a cache. It can have much data, but also leads to the whole server. So what a
    /// value keeps of it cannot be counted, which is logged unless it is a singleton.
    /// </summary>
    Opaque,
}

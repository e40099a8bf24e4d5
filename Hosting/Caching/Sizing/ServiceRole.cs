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

    /// <summary>An HTTP request. It leads to the whole server, so what the cache keeps of it cannot be counted.</summary>
    Request,
}

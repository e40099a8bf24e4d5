namespace MemTrace;

/// <summary>The order in which the holders of a recount get their objects. An object stays with the first that reaches it.</summary>
internal enum Turn
{
    /// <summary>Long-lived objects list their fields, so that all of those are known before one is walked.</summary>
    Holders,

    EntryCaches,
    Copies,
    PayloadTables,

    /// <summary>The fields of annotated caches.</summary>
    Caches,

    /// <summary>The container of the host that a growth test without roots acts on, as if the test had passed it.</summary>
    FirstContainer,

    Fields,

    /// <summary>A container lists its services, so that none of them gets another.</summary>
    Containers,

    Services,

    /// <summary>The static fields that no root names. Many only refer to what a service has.</summary>
    Statics,

    Awaits,

    /// <summary>Pools, waiters, and the collections that only the framework's services keep.</summary>
    Rest,

    Doubles,
}

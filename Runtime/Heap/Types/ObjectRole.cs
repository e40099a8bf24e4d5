namespace MemTrace;

/// <summary>What the objects of a class mean to the walk of a recount.</summary>
internal enum ObjectRole
{
    Plain,

    /// <summary>It is neither counted nor entered, by any walk.</summary>
    Stop,

    Delegate,

    /// <summary>The variables that lambdas of the program have captured.</summary>
    Closure,

    /// <summary>A suspended method of the program, or its task.</summary>
    Await,

    /// <summary>A cancellation source, or a suspended method of a library. It leads to objects that have nearer holders.</summary>
    Waiters,

    /// <summary>An array pool or a memory pool.</summary>
    Pool,

    /// <summary>A service provider, or a part of one.</summary>
    Container,

    /// <summary>A service of the framework.</summary>
    Service,

    /// <summary>A library's collection that may have the program's data. A container may have it as a service.</summary>
    Storage,

    /// <summary>The state of an <see cref="MemTrace.EntryCache"/>.</summary>
    EntryCache,

    /// <summary>Its table of buffers, which also has those that only copies keep alive.</summary>
    PayloadTable,

    Copy,
}

namespace MemTrace;

/// <summary>Whose assembly a class is in.</summary>
internal enum Origin
{
    /// <summary>The program, with its packages.</summary>
    Program,

    /// <summary>The .NET libraries, MemTrace, and the collections that a container uses.</summary>
    Library,

    /// <summary>The host, its logging, and ASP.NET Core.</summary>
    Services,

    /// <summary>A service of the framework that holds the program's data.</summary>
    MemoryCache,

    /// <summary>A container for dependency injection, also from a package.</summary>
    Container,

    /// <summary>An assembly that references a test framework.</summary>
    Tests,

    /// <summary>A library for tests or mocks.</summary>
    TestLibrary,

    /// <summary>The generated classes of mocks and interceptors. They may derive from a class of the program.</summary>
    Proxies,
}

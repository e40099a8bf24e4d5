namespace MemTrace.Tool.Measuring.Graph;

/// <summary>A part of the program that refers to objects. It has the names of the metadata, so it leads to one symbol.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Assembly">Empty for a library.</param>
/// <param name="Type">Such as <c>Shop.Outer`1+Inner</c>. For a library, its namespace or its cache's class.</param>
/// <param name="Member">The field, or the method that the user wrote. Empty if it is not known.</param>
internal sealed record Place(PlaceKind Kind, string Assembly, string Type, string Member)
{
    /// <summary>What the libraries keep alive by themselves.</summary>
    public static Place Libraries { get; } = InLibrary("");

    /// <summary>A running thread has no exact roots, so its method is not known either.</summary>
    public static Place RunningThread { get; } = new(PlaceKind.Local, "", "", "");

    public bool IsField => Kind is PlaceKind.Field or PlaceKind.Static;

    public static Place InLibrary(string @namespace) => new(PlaceKind.Library, "", @namespace, "");
}

internal enum PlaceKind
{
    /// <summary>An instance field of a class in the solution.</summary>
    Field,

    /// <summary>A static field in the solution, also one for each thread.</summary>
    Static,

    /// <summary>Any field of a library's cache.</summary>
    LibraryCache,

    /// <summary>A variable of a suspended asynchronous method.</summary>
    Await,

    /// <summary>A variable that a lambda or an iterator has captured.</summary>
    Capture,

    /// <summary>A variable on a thread's stack.</summary>
    Local,

    /// <summary>A library's own reference, which no claim follows. One leads from a task to the code that waits for it.</summary>
    Library,
}

namespace MemTrace.Tool.HeapDumps.Graph;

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

    public static Place FinalizerQueue { get; } = Root("finalizer queue");

    public static Place Handles { get; } = Root("GC handles");

    /// <summary>Those that a dump does not name, such as the static fields of generic classes.</summary>
    public static Place OtherStatics { get; } = Root("static fields");

    /// <summary>The stacks of threads that run no method of the program.</summary>
    public static Place OtherStacks { get; } = Root("stacks of libraries");

    /// <summary>It only names a step of a path. Its objects belong to whoever has the owner.</summary>
    public bool IsOnlyStep => Kind is PlaceKind.LibraryField or PlaceKind.LibraryStatic or PlaceKind.Root;

    public bool IsOfLibrary => IsOnlyStep || Kind == PlaceKind.Library;

    /// <summary>What a path that starts here starts at.</summary>
    public RootKind RootKind =>
        Kind is PlaceKind.Static or PlaceKind.LibraryStatic || this == OtherStatics ? RootKind.Static
        : Kind == PlaceKind.Local || this == OtherStacks ? RootKind.Stack
        : this == FinalizerQueue ? RootKind.Finalizer
        : RootKind.Handle;

    public bool IsField => Kind is PlaceKind.Field or PlaceKind.Static;

    public static Place InLibrary(string @namespace) => new(PlaceKind.Library, "", @namespace, "");

    private static Place Root(string name) => new(PlaceKind.Root, "", "", name);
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

    /// <summary>A library's own reference, which no row follows. One leads from a task to the code that waits for it.</summary>
    Library,

    /// <summary>Any other instance field of a library's class. Collections and delegates have none, since every library uses them.</summary>
    LibraryField,

    /// <summary>A static field of a library's class.</summary>
    LibraryStatic,

    /// <summary>A root that is no field and no variable of the program.</summary>
    Root,
}

namespace MemTrace.Tool.HeapDumps.Graph;

/// <summary>A type on the heap. Each instantiation of a generic type is one.</summary>
/// <param name="name">As in <see cref="Place.Type"/>.</param>
internal sealed class HeapType(string name)
{
    public string Name => name;

    /// <summary>The solution declares it. That holds for no array.</summary>
    public bool IsOwn { get; init; }

    /// <summary>A library's collection, or an array of references. An array of numbers is a buffer.</summary>
    public bool IsLibraryCollection { get; init; }

    /// <summary>The solution declares it, and it is enumerable.</summary>
    public bool IsOwnCollection { get; init; }

    /// <summary>It is a part of .NET's service container.</summary>
    public bool IsOfContainer { get; } =
        name.StartsWith("Microsoft.Extensions.DependencyInjection.", StringComparison.Ordinal);

    /// <summary>Null unless it is a class that the user has written, and has references.</summary>
    public ClassShape? Shape { get; init; }

    public bool HasReferences { get; init; } = true;

    /// <summary>The name of its base class.</summary>
    public string? BaseName { get; init; }

    /// <summary>The library that answers for its objects if no holder does. Null if that is whoever refers to them.</summary>
    public Place? Library { get; init; }
}

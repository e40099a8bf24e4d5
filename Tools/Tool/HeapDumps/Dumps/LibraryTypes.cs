using MemTrace.Tool.HeapDumps.Graph;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>What the name of a library's type tells about it.</summary>
internal static class LibraryTypes
{
    private static readonly string[] s_collectionPrefixes =
    [
        "System.Collections.",
        "System.Threading.Channels.",
        "System.Threading.Tasks.Dataflow.",
    ];

    public static bool IsCollection(string name)
    {
        var isHelper =
            name.Contains('+', StringComparison.Ordinal) || name.Contains("Comparer", StringComparison.Ordinal);
        return name == "System.IO.Pipelines.Pipe" || (!isHelper && IsPartOfCollection(name));
    }

    /// <summary>Any code uses collections, delegates and wrappers such as <c>Lazy</c>, so their fields do not tell who keeps an object.</summary>
    public static bool IsGeneral(string name)
    {
        var isWrapper = LibraryOf(name) is null && name.Contains('`', StringComparison.Ordinal);
        return isWrapper || name is "System.Delegate" or "System.MulticastDelegate" || IsPartOfCollection(name);
    }

    /// <summary>Every library uses strings, delegates and collections, so those name none.</summary>
    public static Place? LibraryOf(string name)
    {
        var @namespace = name[..Math.Max(0, name.Split('+')[0].LastIndexOf('.'))];
        return @namespace is "" or "System" || @namespace.StartsWith("System.Collections", StringComparison.Ordinal)
            ? null
            : Place.InLibrary(@namespace);
    }

    private static bool IsPartOfCollection(string name) =>
        s_collectionPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
}

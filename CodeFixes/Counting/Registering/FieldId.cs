using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Counting;

/// <summary>A field, named so that edits and frameworks do not matter.</summary>
/// <param name="Id">Its documentation ID.</param>
/// <param name="Path">The file that declares it.</param>
internal sealed record FieldId(string Id, string Path)
{
    /// <summary>With its class, as the trace names it. An id such as <c>F:Shop.Cache`1._pages</c> gives <c>Cache._pages</c>.</summary>
    public string Name => Id.Split(':', '.') is [.., var type, var name] ? $"{type.Split('`')[0]}.{name}" : Id;

    public static FieldId Of(ISymbol field) =>
        new(field.GetDocumentationCommentId() ?? field.Name, field.Locations[0].SourceTree!.FilePath);
}

/// <summary>The members of the runtime's <c>WatchKind</c> for the storage of a cache.</summary>
internal enum CacheWatch
{
    Cache,
    CountedCache,
}

using MemTrace.Tool.HeapDumps.Graph;
using MemTrace.Tool.HeapDumps.Source;

namespace MemTrace.Tool.HeapDumps.Reports;

/// <summary>A <see cref="HeapPath"/> in the words of a report. JSON stores it as it is.</summary>
internal sealed record RowPath(string Root, IReadOnlyList<string> Steps)
{
    private const string Gap = "...";

    public static RowPath Of(HeapPath path) =>
        new(NameOf(path.Root), [.. path.Steps.Select(step => step is null ? Gap : PlaceNames.Short(step))]);

    /// <summary>Such as <c>static > Host._services > Scope._disposables</c>.</summary>
    public override string ToString() => string.Join(" > ", Steps.Prepend(Root));

    private static string NameOf(RootKind root) =>
        root switch
        {
            RootKind.Static => "static",
            RootKind.Stack => "stack",
            RootKind.Finalizer => "finalizer queue",
            _ => "handle",
        };
}

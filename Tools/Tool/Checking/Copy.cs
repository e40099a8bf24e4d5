using MemTrace.Tool.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Checking;

/// <summary>A place that acquires a copy, or a counter, with its verdict.</summary>
/// <param name="Place">The call, the parameter or the counter.</param>
/// <param name="Verdict">No severity or suppression changes it.</param>
/// <param name="RentName">For a call that rents from a pool of the .NET libraries: the method's name, where the sanitizer places it.</param>
internal sealed record Copy(SourceRange Place, PlaceVerdict Verdict, SourceRange? RentName)
{
    public bool IsCounter { get; init; }

    public static Copy? Of(JudgedPlace place, Compilation compilation, bool isCounter) =>
        SourceRange.Of(place.Location) is { } range
            ? new(range, place.Verdict, RentNameAt(place.Location, compilation)) { IsCounter = isCounter }
            : null;

    /// <summary>Each place once, with the worst verdict that any framework gives it.</summary>
    public static List<Copy> Merge(IEnumerable<Copy> copies) =>
        [
            .. copies
                .OrderByDescending(copy => copy.Verdict == PlaceVerdict.Faulty)
                .ThenByDescending(copy => copy.Verdict == PlaceVerdict.Undecided)
                .DistinctBy(copy => copy.Place),
        ];

    private static SourceRange? RentNameAt(Location location, Compilation compilation)
    {
        var tree = location.SourceTree!;
        if (
            tree.GetRoot().FindNode(location.SourceSpan, getInnermostNodeForTie: true)
            is not InvocationExpressionSyntax call
        )
            return null;

        var method = compilation.GetSemanticModel(tree).GetSymbolInfo(call).Symbol;
        var isRent =
            method?.Name == "Rent"
            && method.ContainingType.OriginalDefinition.ToString()
                is "System.Buffers.ArrayPool<T>"
                    or "System.Buffers.MemoryPool<T>";
        return isRent ? SourceRange.Of(call.Expression.GetLastToken().GetLocation()) : null;
    }
}

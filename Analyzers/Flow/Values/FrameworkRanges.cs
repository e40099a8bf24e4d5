using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>Between which bounds the framework's numbers are: a month is from 1 to 12, and <c>IndexOf</c> gives -1 or more.</summary>
internal static class FrameworkRanges
{
    private static readonly (long Minimum, long Maximum) s_any = (long.MinValue, long.MaxValue);

    /// <summary>The bounds of a property of the framework's.</summary>
    public static (long Minimum, long Maximum) Of(IPropertySymbol property) => (property.ContainingType?.Name, property.Name) switch
    {
        ("DateTime" or "DateTimeOffset" or "DateOnly" or "TimeOnly", var part) => OfCalendar(part),
        ("TimeSpan", "Hours") => (-23, 23),
        ("TimeSpan", "Minutes" or "Seconds") => (-59, 59),
        ("TimeSpan", "Milliseconds") => (-999, 999),
        ("Environment", "ProcessorCount") => (1, long.MaxValue),
        ("Stopwatch", "ElapsedMilliseconds" or "ElapsedTicks") => (0, long.MaxValue),
        (_, "Length" or "Count" or "LongLength") => (0, long.MaxValue),
        _ => s_any,
    };

    private static (long Minimum, long Maximum) OfCalendar(string part) => part switch
    {
        "Year" => (1, 9999),
        "Month" => (1, 12),
        "Day" => (1, 31),
        "DayOfYear" => (1, 366),
        "Hour" => (0, 23),
        "Minute" or "Second" => (0, 59),
        "Millisecond" or "Microsecond" => (0, 999),
        "Ticks" => (0, long.MaxValue),
        _ => s_any,
    };

    /// <summary>The bounds of what a method of the framework's returns, whatever it is passed.</summary>
    public static (long Minimum, long Maximum) Of(IMethodSymbol method) => method.Name switch
    {
        "IndexOf" or "LastIndexOf" or "IndexOfAny" or "LastIndexOfAny" or "IndexOfAnyExcept" or "IndexOfAnyInRange" or "FindIndex" or "FindLastIndex" => (-1, long.MaxValue),
        "Peek" or "ReadByte" when IsOfInput(method) => (-1, long.MaxValue),
        "Read" or "ReadAsync" when IsOfInput(method) => (method.Parameters.IsEmpty ? -1 : 0, long.MaxValue),
        "Count" or "LongCount" or "RemoveAll" or "RemoveWhere" or "GetByteCount" or "GetBytes" or "GetCharCount" or "GetChars" or "GetLength" or "ReadAtLeast" or "ReadAtLeastAsync" or "ReadBlock" or "ReadBlockAsync" => (0, long.MaxValue),
        _ => s_any,
    };

    /// <summary>Streams and readers tell how much they have read; <c>Volatile.Read</c> and a queue's <c>Peek</c> give any number.</summary>
    private static bool IsOfInput(IMethodSymbol method) => method.ContainingType.Name == "Console" || method.ContainingNamespace.Name == "IO" || method.ContainingNamespace.ContainingNamespace?.Name == "IO";
}

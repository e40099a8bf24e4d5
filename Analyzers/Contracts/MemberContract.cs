using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using System.Linq;

namespace MemTrace.Analyzers.Contracts;

/// <summary>One attribute: the portion it names, and the return value under which alone it holds (null: always).</summary>
internal readonly record struct PortionContract(MemoryPortion Portion, bool? When = null);

/// <summary>What the attributes on one method, property or field say; accessors take part in their property's contract.</summary>
/// <param name="Marks">Those on the member itself.</param>
/// <param name="Parameters">One for each parameter of the definition, in order; empty for fields.</param>
internal sealed record MemberContract(MemoryMarks Marks, ImmutableArray<MemoryMarks> Parameters)
{
    public static readonly MemberContract None = new(MemoryMarks.None, []);

    public PortionContract? Tracks => Marks.Tracks;

    public PortionContract? ReportsReceiver => Marks.Reports;

    public bool ReleasesReceiver => Marks.Releases;

    public bool SharesReceiver => Marks.Shares;

    public bool ChangesReceiver => Marks.Changes;

    public MemoryPortion? Bytes => Marks.Bytes;

    public PortionContract? Owns => Marks.Owns;

    public bool Lends => Marks.Lends;

    public bool GrowingOnly => Marks.GrowingOnly;

    public bool Counts => Marks.Counts;

    /// <summary>The call reports its receiver, or an argument.</summary>
    public bool Reports => ReportsReceiver is not null || Parameters.Any(static parameter => parameter.Reports is not null);

    /// <summary>The call releases its receiver, or an argument.</summary>
    public bool Releases => ReleasesReceiver || Parameters.Any(static parameter => parameter.Releases);

    /// <summary>A member that takes a number and returns an object which is reported already has reserved that many bytes.</summary>
    public bool ReturnsReservation(IMethodSymbol method) =>
        TakesNumber(method) && Parameters.Select(static parameter => parameter.Tracks).Append(Tracks).Any(static tracks => tracks?.Portion == MemoryPortion.None);

    public static bool TakesNumber(IMethodSymbol method) => method.Parameters is [var amount, ..] && NumericTypes.IsNumeric(amount.Type);

    public MemoryMarks Parameter(int ordinal) =>
        ordinal >= 0 && ordinal < Parameters.Length ? Parameters[ordinal] : MemoryMarks.None;
}

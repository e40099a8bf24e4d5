using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Tool.Explain;

/// <summary>Something that has happened on a path.</summary>
/// <param name="Site">Where it happens.</param>
/// <param name="Call">The call in the analyzed member, if the site is in a callee.</param>
/// <param name="After">The branches that the path has taken before.</param>
/// <param name="Copy">The subject of the text. Null if the text is a whole sentence.</param>
/// <param name="Text">Such as <c>is released</c>.</param>
internal sealed record PathEvent(Site Site, Site? Call, Trail? After, SeenCopy? Copy, string Text)
{
    /// <summary>How many violations the exploration had found before.</summary>
    public int EarlierViolations { get; init; }

    /// <summary>A call or an <c>await</c> may throw here. No path follows that exception, so the later events are of the normal path.</summary>
    public bool IsUnguardedWait { get; init; }
}

/// <summary>One copy of an exploration.</summary>
internal sealed class SeenCopy(Obligation first, CopyLog log)
{
    /// <summary>It moves to the call when a helper returns the copy.</summary>
    public Origin Origin { get; set; } = first.Origin;

    /// <summary>How it has ended on each path, in words.</summary>
    public HashSet<string> Endings { get; } = [];

    public string? Variable { get; set; }

    public string Name => NameOf(Origin, Variable ?? log.NameOf(Origin));

    /// <summary>Copies from one source differ in the branches that came before them.</summary>
    public bool Is(Obligation copy) => copy.Origin.Source == first.Origin.Source && copy.Start == first.Start;

    public static string NameOf(Origin origin, string? variable) =>
        origin.Source switch
        {
            { Kind: not AcquisitionKind.Call, Layout: ListLayout } list => $"an element of '{list.Name}'",
            { Kind: AcquisitionKind.Field } field => $"the content of '{field.Name}'",
            { Kind: AcquisitionKind.Parameter } parameter => $"'{parameter.Name}'",
            { Loan: Loan.Charge } => $"the amount ({origin.Site})",
            { Loan: Loan.Borrow } lender when variable is null => $"the borrow from '{lender.Name}' ({origin.Site})",
            _ => variable is null ? $"the copy from '{origin.Source.Name}' ({origin.Site})" : $"'{variable}'",
        };
}

namespace MemTrace.Sanitizer.Reporting;

internal enum FaultKind
{
    SecondReturn,
    ForeignArray,
    WriteAfterReturn,
}

/// <summary>A misuse of a pool. Equal faults are reported once, with a count.</summary>
/// <param name="Kind">What went wrong.</param>
/// <param name="Rent">Null for an array that is not rented from any pool.</param>
/// <param name="Return">The first return.</param>
/// <param name="SecondReturn">Null for the other kinds.</param>
internal sealed record Fault(FaultKind Kind, Site? Rent, Site Return, Site? SecondReturn = null);

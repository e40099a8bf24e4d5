namespace MemTrace;

/// <summary>A running request that a <see cref="Reserve"/> has admitted.</summary>
/// <param name="Reserve">Its lender.</param>
/// <param name="Borrower">Its endpoint.</param>
/// <param name="Account">The account that has lent the bytes.</param>
/// <param name="Bytes">What it is expected to allocate.</param>
/// <param name="UnexplainedBytes">The growth that no request explained when it began.</param>
internal sealed record Loan(
    Reserve Reserve,
    Borrower Borrower,
    ReserveAccount Account,
    long Bytes,
    long UnexplainedBytes
)
{
    /// <summary>Call it once, when the request has ended.</summary>
    public void Return(RequestCost cost) => Reserve.TakeBack(this, cost);
}

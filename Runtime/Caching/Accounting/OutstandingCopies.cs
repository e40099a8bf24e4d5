using System.Diagnostics.CodeAnalysis;

namespace MemTrace;

/// <summary>
/// The accounts of one cache's copies that are not released, oldest first. The counts may be read from any thread. A
/// mutable struct: keep it in a field.
/// </summary>
internal struct OutstandingCopies
{
    private HoldingList _accounts;
    private volatile int _unreported;
    private volatile int _unreleased;

    public readonly int Unreported => _unreported;

    public readonly int Unreleased => _unreleased;

    [UnscopedRef]
    public ref HoldingList Accounts => ref _accounts;

    public void Add(CopyAccount account)
    {
        _accounts.Add(account);
        _unreported++;
    }

    public void MarkReported(CopyAccount account, CachedEntries copy, PartCharges charges)
    {
        (account.Copy, account.Charges) = (copy, charges);
        _unreleased++;
        _unreported--;
    }

    public void Remove(CopyAccount account)
    {
        if (account.Charges is null)
            _unreported--;
        else
            _unreleased--;

        _accounts.Remove(account);
        (account.Copy, account.Charges, account.Origin) = (null, null, default);
    }
}

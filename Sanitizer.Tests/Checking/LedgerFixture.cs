using System.Buffers;
using System.Runtime.CompilerServices;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Tests.Checking;

/// <summary>A ledger with real pool events. Its methods stand for intercepted calls, and direct calls to the pool for a library's.</summary>
[Collection(typeof(PoolEventsCollection))]
public abstract class LedgerFixture : IDisposable
{
    protected LedgerFixture()
    {
        Events = new PoolEventListener(Ledger);
        Ledger.Register([RentSite, OtherRentSite, ReturnSite, OtherReturnSite], atModuleStart: true);
    }

    internal Ledger Ledger { get; } = new();
    internal PoolEventListener Events { get; }
    protected ArrayPool<byte> Pool { get; } = ArrayPool<byte>.Create();
    protected Site RentSite { get; } = new("App", "ArrayPool.Rent", "A.cs", 1, 5);
    protected Site ReturnSite { get; } = new("App", "ArrayPool.Return", "A.cs", 2, 5);
    protected Site OtherRentSite { get; } = new("App", "ArrayPool.Rent", "B.cs", 3, 5);
    protected Site OtherReturnSite { get; } = new("App", "ArrayPool.Return", "B.cs", 4, 5);

    public void Dispose() => Events.Dispose();

    protected byte[] Rent(int length = 16, Site? site = null) =>
        Ledger.Rent(RealPool<byte>.Of(Pool), length, site ?? RentSite);

    protected void Return(byte[]? array, Site? site = null, bool clear = false) =>
        Ledger.Return(RealPool<byte>.Of(Pool), array, clear, site ?? ReturnSite);

    [MethodImpl(MethodImplOptions.NoInlining)]
    protected void Leak(Site? site = null) => Rent(site: site)[0] = 1;

    /// <summary>Runs code in a frame of its own, so that no local of the test keeps its arrays alive.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    protected static void InOwnFrame(Action action) => action();

    internal Fault[] Faults() => [.. Ledger.CreateReport().Faults.Select(record => record.Fault)];

    internal SiteReport ReportOf(Site site) => Ledger.CreateReport().Sites.Single(entry => entry.Site == site);
}

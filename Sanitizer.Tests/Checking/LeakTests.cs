using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Testing;

namespace MemTrace.Sanitizer.Tests.Checking;

public sealed class LeakTests : LedgerFixture
{
    [Fact]
    public void OnlyACollectedArray_IsALeak()
    {
        Leak();
        Return(Rent());
        byte[] inUse = Rent();

        SiteCounts counts = ReportOf(RentSite).Counts;
        Assert.Equal(
            new SiteCounts
            {
                Rented = 3,
                Returned = 1,
                Leaked = 1,
            },
            counts
        );
        Assert.Equal(1, counts.Outstanding);
        GC.KeepAlive(inUse);
    }

    [Fact]
    public void ReturnInAFinalizer_IsNoLeak()
    {
        InOwnFrame(() => _ = new FinalizableOwner(this));

        Assert.Equal(new SiteCounts { Rented = 1, Returned = 1 }, ReportOf(RentSite).Counts);
    }

    [Fact]
    public void Sites_AreSortedByTheShareThatLeaked()
    {
        Leak();
        Leak();
        Return(Rent());
        Leak(OtherRentSite);

        Assert.Equal([OtherRentSite, RentSite], Ledger.CreateReport().LeakingSites.Select(entry => entry.Site));
    }

    [Fact]
    public async Task Sample_HasTheTestAndOnlyTheUsersFrames()
    {
        Ledger.BeginTest(new TestScope("Reads"));
        await Task.Yield();
        Leak();

        Sample sample = Assert.Single(ReportOf(RentSite).Samples);
        Assert.Equal("Reads", sample.Test);
        Assert.Equal(
            [$"{typeof(LedgerFixture)}.Leak", $"{typeof(LeakTests)}.{nameof(Sample_HasTheTestAndOnlyTheUsersFrames)}"],
            sample.Stack.TakeLast(2)
        );
        Assert.All(sample.Stack, frame => Assert.StartsWith(typeof(LeakTests).Namespace, frame));
    }

    [Fact]
    public void RareLeakInAShortRun_HasAStack()
    {
        Ledger.BeginTest(new TestScope("Reads"));
        for (int i = 0; i < 500; i++)
            Return(Rent());
        Leak();

        Assert.NotEmpty(Assert.Single(ReportOf(RentSite).Samples).Stack);
    }

    [Fact]
    public void UnreturnedLibraryRental_IsListedButNeverFails()
    {
        Ledger.BeginTest(new TestScope("Reads"));
        Pool.Rent(16);

        Report report = Ledger.CreateReport();
        Assert.Contains(report.Libraries.Samples, sample => sample.Test == "Reads");
        Assert.False(report.Fails(leaksAreErrors: true));
    }

    private sealed class FinalizableOwner(LeakTests tests)
    {
        private readonly byte[] _array = tests.Rent();

        ~FinalizableOwner() => tests.Return(_array);
    }
}

using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Tests.Checking;

public sealed class LibraryTests : LedgerFixture
{
    [Fact]
    public void ArrayThatALibraryRented_MayBeReturnedOnce()
    {
        byte[] array = Pool.Rent(16);
        Return(array);
        Assert.Empty(Faults());

        Return(array);
        Assert.Equal([new Fault(FaultKind.SecondReturn, Site.Library, ReturnSite, ReturnSite)], Faults());
    }

    [Fact]
    public void ArrayThatALibraryReturned_MayBeRentedAgain()
    {
        Pool.Return(Rent());
        Return(Pool.Rent(16));

        Assert.Empty(Faults());
        Assert.Equal(new SiteCounts { Rented = 1, Returned = 1 }, ReportOf(RentSite).Counts);
    }

    [Fact]
    public void ReturnAfterALibrarysReturn_IsASecondReturn()
    {
        byte[] array = Rent();
        Pool.Return(array);
        Return(array);

        Assert.Equal([new Fault(FaultKind.SecondReturn, RentSite, Site.Library, ReturnSite)], Faults());
    }

    [Fact]
    public void SecondReturnByALibrary_IsFoundAndUndone()
    {
        byte[] array = Rent();
        Return(array);
        Pool.Return(array);

        Assert.Equal([new Fault(FaultKind.SecondReturn, RentSite, ReturnSite, Site.Library)], Faults());
        Assert.NotSame(array, Pool.Rent(16));
    }

    [Fact]
    public void EventsOfAnotherArrayWithTheSameId_CauseNoFault()
    {
        byte[] array = Rent();
        var id = BufferId.Of(array);
        Ledger.LibraryRented(id);
        Ledger.LibraryReturned(id);
        Return(array);
        Ledger.LibraryReturned(id);

        Assert.Empty(Faults());
        Assert.Equal(new SiteCounts { Rented = 1, Returned = 1 }, ReportOf(RentSite).Counts);
    }

    [Fact]
    public void ParallelCallsOfProjectAndLibrary_AllMatch()
    {
        Parallel.For(0, 4000, _ =>
        {
            Pool.Return(Rent());
            Return(Pool.Rent(16));
            Pool.Return(Pool.Rent(16));
            Return(Rent());
        });

        Assert.Empty(Faults());
        Assert.Equal(new SiteCounts { Rented = 8000, Returned = 8000 }, ReportOf(RentSite).Counts);
    }

    [Fact]
    public void CallsWhileEventsArePaused_AreUndecided_AndEarlierLeaksStay()
    {
        Leak();
        InOwnFrame(() =>
        {
            byte[] array = Rent();
            Events.Pause();
            Pool.Return(array);
            Assert.Same(array, Pool.Rent(16));
        });
        byte[] unseen = Pool.Rent(16);
        Events.Resume();
        Return(unseen);

        Assert.Empty(Faults());
        Assert.Equal(
            new SiteCounts
            {
                Rented = 2,
                Leaked = 1,
                Undecided = 1,
            },
            ReportOf(RentSite).Counts
        );
        Assert.Equal(1, ReportOf(ReturnSite).Counts.Undecided);
    }

    [Fact]
    public void RentalAfterAMissedReturn_IsNoLeak()
    {
        InOwnFrame(() =>
        {
            byte[] array = Rent();
            Events.Pause();
            Pool.Return(array);
            Events.Resume();
            Pool.Return(Rent());
            Assert.Same(array, Pool.Rent(16));
        });

        Assert.Equal(
            new SiteCounts
            {
                Rented = 2,
                Returned = 1,
                Undecided = 1,
            },
            ReportOf(RentSite).Counts
        );
    }

    [Fact]
    public void ListenerThatStartsLate_ProvesNoArrayForeign()
    {
        byte[] early = Pool.Rent(16);
        var late = new Ledger();
        using var events = new PoolEventListener(late);
        late.Register([ReturnSite], atModuleStart: false);

        late.Return(RealPool<byte>.Of(Pool), early, clear: false, ReturnSite);

        Assert.Empty(late.CreateReport().Faults);
    }
}

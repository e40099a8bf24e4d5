using System.Runtime.CompilerServices;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Testing;

namespace MemTrace.Sanitizer.Tests.Checking;

public sealed class TestScopeTests : LedgerFixture
{
    [Fact]
    public async Task Fault_FailsOnlyTheTestThatCausedIt()
    {
        Ledger.BeginTest(new TestScope("Correct"));
        Return(Rent());

        Fault? fault = await Task.Run(() =>
        {
            Ledger.BeginTest(new TestScope("Faulty"));
            byte[] array = Rent();
            Return(array);
            array[0] = 1;
            return Ledger.EndTest(failed: false)?.Fault;
        });

        Assert.Equal(new Fault(FaultKind.WriteAfterReturn, RentSite, ReturnSite), fault);
        Assert.Null(Ledger.EndTest(failed: false));
        Assert.Equal(1, Assert.Single(Ledger.CreateReport().Faults).Count);
    }

    [Fact]
    public void EachFaultyTest_GetsItsOwnStack()
    {
        Ledger.BeginTest(new TestScope("Earlier"));
        Return(new byte[16]);
        Ledger.EndTest(failed: false);
        Ledger.BeginTest(new TestScope("Later"));
        ReturnForeignArray();

        string message = RunSummary.DescribeWithStack(Ledger.EndTest(failed: false)!);

        Assert.StartsWith("Foreign array returned at A.cs:2.", message);
        Assert.Contains($"at {typeof(TestScopeTests).FullName}.{nameof(ReturnForeignArray)}", message);
        Assert.Equal(2, Assert.Single(Ledger.CreateReport().Faults).Count);
    }

    [Fact]
    public void EndWithoutABeginning_FailsNoTest()
    {
        Return(new byte[16]);

        Assert.Null(Ledger.EndTest(failed: true));
    }

    [Fact]
    public void ExceptionThatXunitCaught_IsAFailure()
    {
        var aggregator = new Xunit.v3.ExceptionAggregator();
        aggregator.Run(() => throw new IOException());

        Assert.True(new TestScope("Throws") { LastException = aggregator.ToException() }.ThrewIntoXunit());
    }

    [Fact]
    public void ExceptionThatTheTestExpected_IsNoFailure()
    {
        Exception expected = Assert.Throws<IOException>(void () => throw new IOException());

        Assert.False(new TestScope("Expects") { LastException = expected }.ThrewIntoXunit());
    }

    [Fact]
    public void FailedTest_ListsItsReturns_LatestFirst()
    {
        foreach (bool failed in new[] { false, true })
        {
            Ledger.BeginTest(new TestScope($"Failed: {failed}"));
            Return(Rent());
            Return(Rent(), OtherReturnSite);
            Ledger.EndTest(failed);
        }

        FailedTest test = Assert.Single(Ledger.CreateReport().FailedTests);
        Assert.Equal("Failed: True", test.Name);
        Assert.Equal([new Route(RentSite, OtherReturnSite), new Route(RentSite, ReturnSite)], test.Returns);
    }

    [Fact]
    public void TestThatOptsOut_ReusesArrays_AndMayShareThemWithCheckedCode()
    {
        byte[] fromFixture = Rent();
        Ledger.BeginTest(new TestScope("Reuses", OptOut.RealPool));
        Return(fromFixture);
        byte[] array = Rent();
        Return(array);
        Assert.Same(array, Rent());
        Ledger.EndTest(failed: false);
        Return(array);

        Assert.Empty(Faults());
        Assert.Equal(new SiteCounts { Rented = 1, Returned = 1 }, ReportOf(RentSite).Counts);
    }

    [Fact]
    public void Categories_ComeFromTheMethodAndItsClasses()
    {
        Assert.Equal(OptOut.NoAllocation, OptOutCategories.Of(typeof(Derived), nameof(Derived.Measures)));
        Assert.Equal(OptOut.RealPool, OptOutCategories.Of(typeof(Derived), nameof(ToString)));
        Assert.Equal(OptOut.None, OptOutCategories.Of(typeof(TestScopeTests), nameof(ToString)));
    }

    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.NoOptimization)]
    private void ReturnForeignArray() => Return(new byte[16]);

    [Trait("Category", "MemTrace.RealPool")]
    private class Base
    {
        [Trait("Category", "MemTrace.NoAllocation")]
        public static void Measures() { }
    }

    private sealed class Derived : Base;
}

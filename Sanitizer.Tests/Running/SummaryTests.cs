using System.Buffers;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Testing;
using MemTrace.Sanitizer.Tests.Checking;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Tests.Running;

public sealed class SummaryTests : LedgerFixture
{
    [Fact]
    public void LateWrite_NamesTheRentAndTheReturn()
    {
        byte[] array = Rent();
        Return(array);
        array[0] = 1;

        Assert.Contains("Write after the return. The array was rented at A.cs:1 and returned at A.cs:2.", Text());
    }

    [Fact]
    public void WrongPool_NamesTheRent()
    {
        Return(Ledger.Rent(RealPool<byte>.Of(ArrayPool<byte>.Create()), 16, RentSite));

        Assert.Contains("Foreign array returned at A.cs:2. It was rented from another pool at A.cs:1.", Text());
    }

    [Fact]
    public void LeaksBeyondTheFirstTwenty_AreCounted()
    {
        Site[] sites = [.. Enumerable.Range(1, 22).Select(line => new Site("App", "ArrayPool.Rent", "C.cs", line, 5))];
        Ledger.Register(sites, atModuleStart: true);
        Array.ForEach(sites, Leak);

        string text = Text();

        Assert.Equal(20, text.Split('\n').Count(line => line.StartsWith("  Leak at C.cs:", StringComparison.Ordinal)));
        Assert.Contains("The report has 2 more leaking sites.", text);
    }

    [Fact]
    public void BufferThatCouldNotBeChecked_IsMentioned()
    {
        Events.Pause();
        Return(new byte[16]);
        Events.Resume();

        Assert.Contains("1 buffer could not be checked", Text());
    }

    [Fact]
    public void BufferThatALibraryKeepsFromATest_IsMentioned()
    {
        Ledger.BeginTest(new TestScope("Opens"));
        Pool.Rent(16);
        Ledger.EndTest(failed: false);

        Assert.Contains("Libraries rented buffers during tests", Text());
    }

    private string Text() => RunSummary.Write(Ledger.CreateReport(), "App", "report.json");
}

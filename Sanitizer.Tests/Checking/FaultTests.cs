using System.Buffers;
using MemTrace.Sanitizer.Reporting;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Tests.Checking;

public sealed class FaultTests : LedgerFixture
{
    [Fact]
    public void SecondReturn_AfterAnotherRent_NamesAllThreeSites()
    {
        byte[] array = Rent();
        Return(array);
        Rent();
        Return(array, OtherReturnSite);

        Assert.Equal([new Fault(FaultKind.SecondReturn, RentSite, ReturnSite, OtherReturnSite)], Faults());
    }

    [Fact, LongTest]
    public void ArrayThatLeftTheQuarantine_HasBothFaultsFound()
    {
        byte[] array = Rent();
        Return(array);
        array[^1] = 1;
        for (int i = 0; i < Quarantine.MaxArrays; i++)
            Return(Rent());
        Return(array);

        Assert.Equal([FaultKind.WriteAfterReturn, FaultKind.SecondReturn], Faults().Select(fault => fault.Kind));
    }

    [Fact]
    public void ForeignArrays_AreOneFault_AndThePoolStillThrows()
    {
        Return(new byte[16]);
        Assert.Throws<ArgumentException>(() => Return(new byte[17]));

        FaultRecord record = Assert.Single(Ledger.CreateReport().Faults);
        Assert.Equal(new Fault(FaultKind.ForeignArray, null, ReturnSite), record.Fault);
        Assert.Equal(2, record.Count);
    }

    [Fact]
    public void ArrayOfAnotherPool_IsForeign()
    {
        Return(Ledger.Rent(RealPool<byte>.Of(ArrayPool<byte>.Shared), 16, RentSite));

        Assert.Equal([new Fault(FaultKind.ForeignArray, RentSite, ReturnSite)], Faults());
    }

    [Fact]
    public void EmptyAndInvalidArguments_BehaveAsWithThePool()
    {
        Return(Rent(0));
        Return([]);

        Assert.Throws<ArgumentNullException>(() => Return(null));
        Assert.Throws<ArgumentOutOfRangeException>(() => Rent(-1));
        Assert.Empty(Faults());
    }

    [Theory]
    [InlineData(false, 0xDD)]
    [InlineData(true, 0)]
    public void Return_FillsTheArray(bool clear, byte expected)
    {
        byte[] array = Rent();
        array[3] = 7;
        Return(array, clear: clear);

        Assert.All(array, value => Assert.Equal(expected, value));
        Assert.Empty(Faults());
    }

    [Fact]
    public void Poison_ShowsAWrite_ForEveryKindOfElement()
    {
        Check<byte>(1, 0xDD);
        Check<int?>(1, 0xDD);
        Check(DayOfWeek.Monday, 0xDD);
        Check(1m, 0xDD);
        Check("text", 0);
        Check((1, (2, "nested")), 0);

        static void Check<T>(T value, byte pattern)
        {
            T[] array = [value, value, value];
            Assert.Equal(pattern, Poison<T>.Fill(array, clear: false));
            Assert.True(Poison<T>.IsFilled(array, pattern));
            array[^1] = value;
            Assert.False(Poison<T>.IsFilled(array, pattern));
        }
    }
}

using MemTrace.Sanitizer.Testing;
using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Tests.Checking;

public sealed class MemoryBoundTests : LedgerFixture
{
    [Theory, LongTest]
    [InlineData(16, Quarantine.MaxArrays)]
    [InlineData(Quarantine.MaxBytes / 4, 4)]
    public void Quarantine_ReleasesItsOldestArray(long length, int capacity)
    {
        var oldest = new WeakReference(null);
        InOwnFrame(() =>
        {
            byte[] array = Rent((int)length);
            oldest.Target = array;
            Return(array);
        });
        for (int i = 1; i < capacity; i++)
            Return(Rent((int)length));
        GC.Collect();
        Assert.True(oldest.IsAlive);

        Return(Rent((int)length));
        GC.Collect();
        Assert.False(oldest.IsAlive);
    }

    [Fact, LongTest]
    public void LeakedRentals_AreDroppedDuringTheRun()
    {
        // A rental keeps the name of its test alive. After a sweep, only a sample does.
        var names = new WeakReference[10];
        InOwnFrame(() =>
        {
            for (int i = 0; i < names.Length; i++)
            {
                var test = new TestScope($"Test {i}");
                names[i] = new WeakReference(test.Name);
                Ledger.BeginTest(test);
                Leak();
            }
            Ledger.BeginTest(new TestScope("Later"));
        });
        GC.Collect();
        Assert.All(names, name => Assert.True(name.IsAlive));

        for (int i = 0; i < OpenRentals.MinSweepCount; i++)
            Leak();
        GC.Collect();
        Assert.Contains(names, name => !name.IsAlive);
    }

    [Fact]
    public void LibraryRentals_AreForgottenWithoutAFalseFault()
    {
        byte[] first = Pool.Rent(16);
        for (int i = 0; i < OpenRentals.MaxLibraryRentals; i++)
            Pool.Rent(32);
        Return(first);

        Assert.Empty(Faults());
        Assert.Equal(OpenRentals.MaxLibraryRentals, Ledger.CreateReport().Libraries.Counts.Undecided);
    }
}

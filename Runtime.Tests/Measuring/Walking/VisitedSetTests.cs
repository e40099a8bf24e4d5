using MemTrace.Tests.Proofs;
using static MemTrace.Tests.Measuring.Walking.AddressMarksTests;

namespace MemTrace.Tests.Measuring.Walking;

[Collection(AloneCollection.Name)]
public sealed class VisitedSetTests
{
    private readonly VisitedSet _set = new() { MayUseAddresses = true };

    [Theory]
    [InlineData(VisitedSet.MaxByIdentity, true, false)]
    [InlineData(VisitedSet.MaxByIdentity + 1, true, true)]
    [InlineData(VisitedSet.MaxByIdentity + 1, false, false)]
    public void FullCollection_MakesOnlyMarksByAddressStale(int count, bool mayUseAddresses, bool isStale)
    {
        object[] objects = OldObjects(count);
        _set.MayUseAddresses = mayUseAddresses;
        Assert.Equal(count, objects.Count(_set.Add));

        GC.Collect();

        Assert.Equal(isStale, _set.IsStale());
        _set.Clear();
        Assert.False(_set.IsStale());
        Assert.Equal(count, objects.Count(_set.Add));
    }

    [Fact]
    public void ObjectsFromBeforeTheChangeToAddresses_StayInTheSet()
    {
        object[] objects = OldObjects(2 * VisitedSet.MaxByIdentity);

        Assert.Equal(objects.Length, objects.Count(_set.Add));
        Assert.Equal(0, objects.Count(_set.Add));
    }

    [Fact]
    public void YoungObjects_StayInTheSet_WhileCollectionsMoveAndPromoteThem()
    {
        // The collector may turn a young collection into a full one. That voids the set, and the attempt.
        Assert.Contains(Enumerable.Range(0, 10), _ => TryFindAgainUntilPromoted());
    }

    private bool TryFindAgainUntilPromoted()
    {
        // A large generation 2 has room for what is promoted.
        byte[][] ballast = [.. Enumerable.Range(0, 1000).Select(_ => new byte[80_000])];
        object[] old = OldObjects(VisitedSet.MaxByIdentity);
        _set.Clear();
        Assert.Equal(old.Length, old.Count(_set.Add));
        List<object> added = [];

        // The collector promotes only if enough survives. It runs faster than the set may search for promoted objects.
        for (int step = 0; added.Count(AddressMarks.IsOld) < 300; step++)
        {
            object[] young = [.. Enumerable.Range(0, 100).Select(_ => new byte[10_000])];
            int newlyAdded = young.Count(_set.Add);
            added.AddRange(young);
            GC.Collect(step % 2, GCCollectionMode.Forced, blocking: true, compacting: true);
            int addedAgain = added.Count(_set.Add);
            if (_set.IsStale())
                return false;

            Assert.Equal((young.Length, 0), (newlyAdded, addedAgain));
        }

        GC.KeepAlive(ballast);
        return true;
    }
}

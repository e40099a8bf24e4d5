using System.Runtime.CompilerServices;
using static MemTrace.Heaps.Tests.AddressMarksTests;

namespace MemTrace.Heaps.Tests;

[OwnProcess]
public sealed class VisitedSetTests : IDisposable
{
    private const int FirstStage = HeapWalker.FirstByIdentity;

    private readonly VisitedSet _set = new();

    public VisitedSetTests() => _set.Reset(FirstStage, secondStage: int.MaxValue);

    public void Dispose() => _set.Clear();

    [Theory]
    [InlineData(FirstStage, true, false)]
    [InlineData(FirstStage + 1, true, true)]
    [InlineData(FirstStage + 1, false, false)]
    public void FullCollection_MakesOnlyMarksByAddressStale(int count, bool mayUseAddresses, bool isStale)
    {
        object[] objects = OldObjects(count);
        _set.Reset(mayUseAddresses ? FirstStage : int.MaxValue, int.MaxValue);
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
        object[] objects = OldObjects(2 * FirstStage);

        Assert.Equal(objects.Length, objects.Count(_set.Add));
        Assert.Equal(0, objects.Count(_set.Add));
    }

    [Fact]
    public void YoungObjects_StayInTheSet_WhileCollectionsMoveAndPromoteThem()
    {
        // The collector may turn a young collection into a full one. That voids the set, and the attempt.
        Assert.Contains(Enumerable.Range(0, 10), _ => TryFindAgainUntilPromoted());
    }

    [Fact]
    public void YoungObjectsBeyondTheSecondStage_AreMarkedByAddress_UntilAnyCollection()
    {
        _set.Reset(firstStage: 10, secondStage: 100);
        GC.Collect();
        object[] young = [.. Enumerable.Range(0, 1000).Select(_ => new object())];

        Assert.Equal((young.Length, 0, false), (young.Count(_set.Add), young.Count(_set.Add), _set.IsStale()));

        GC.Collect(0);
        Assert.True(_set.IsStale());
    }

    [Fact]
    public void Set_KeepsNoObjectAlive_AndStillKnowsTheOthers()
    {
        object[] kept = [.. Enumerable.Range(0, 1000).Select(_ => new object())];
        WeakReference dropped = AddAndDrop();
        Assert.Equal(10, kept.Take(10).Count(_set.Add));

        GC.Collect();

        Assert.False(dropped.IsAlive);
        Assert.Equal((kept.Length - 10, 0), (kept.Count(_set.Add), kept.Count(_set.Add)));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference AddAndDrop()
    {
        object[] value = [new byte[1000]];
        Assert.True(_set.Add(value));
        return new WeakReference(value);
    }

    private bool TryFindAgainUntilPromoted()
    {
        // A large generation 2 has room for what is promoted.
        byte[][] ballast = [.. Enumerable.Range(0, 1000).Select(_ => new byte[80_000])];
        object[] old = OldObjects(FirstStage);

        // The collection that promotes the ballast uses up the room. Only the next one sizes it by the ballast.
        GC.Collect();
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

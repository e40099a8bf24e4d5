using System.Runtime.CompilerServices;

namespace MemTrace.Heaps.Tests;

public sealed class AddressMarksTests
{
    [Fact, OwnProcess]
    public void SmallestNeighbors_OnManyPages_EachHaveTheirOwnMark()
    {
        object[] objects = OldObjects(100_000);
        new Random(1).Shuffle(objects);
        var marks = new AddressMarks();

        Assert.Equal(objects.Length, objects.Count(marks.Add));
        Assert.Equal(0, objects.Count(marks.Add));
        Assert.False(marks.MayHaveMoved());
    }

    [Fact, OwnProcess]
    public void LargePinnedAndFrozenObjects_AreOldAtOnce_AndOthersAreNot()
    {
        object[] objects = [new byte[100_000], GC.AllocateArray<byte>(1, pinned: true), "a literal", typeof(int)];
        GC.Collect(1);
        GC.Collect(1);
        var marks = new AddressMarks();

        Assert.All(objects, value => Assert.True(AddressMarks.IsOld(value) && marks.Add(value) && !marks.Add(value)));
        Assert.False(AddressMarks.IsOld(new object()));
    }

    [Theory, OwnProcess]
    [InlineData(0)]
    [InlineData(1)]
    public void YoungCollection_KeepsTheMarksValid(int generation)
    {
        // In a tiny generation 2, the collector would turn the young collection into a full one.
        byte[][] ballast = [.. Enumerable.Range(0, 100).Select(_ => new byte[80_000])];
        object[] objects = OldObjects(10_000);

        // Only a collection after their promotion gives that generation room by its size.
        GC.Collect();
        var marks = new AddressMarks();
        Assert.Equal(objects.Length, objects.Count(marks.Add));

        GC.Collect(generation, GCCollectionMode.Forced, blocking: true, compacting: true);

        Assert.False(marks.MayHaveMoved());
        Assert.Equal(0, objects.Count(marks.Add));
        GC.KeepAlive(ballast);
    }

    [Theory, OwnProcess]
    [InlineData(true)]
    [InlineData(false)]
    public void BlockingFullCollection_IsReported_UntilTheMarksAreCleared(bool compacts)
    {
        var marks = new AddressMarks();

        GC.Collect(2, GCCollectionMode.Forced, blocking: true, compacts);

        Assert.True(marks.MayHaveMoved());
        Assert.True(marks.MayHaveMoved());
        marks.Clear();
        Assert.False(marks.MayHaveMoved());
    }

    [Fact, OwnProcess]
    public void Clear_ForgetsAllMarks_AndReusesTheirPages()
    {
        object[] objects = OldObjects(100_000);
        var marks = new AddressMarks();
        long first = AllocatedToMark(marks, objects);

        marks.Clear();

        Assert.InRange(first, 1, objects.Length * 24 / 20);
        Assert.InRange(AllocatedToMark(marks, objects), 0, 1000);
    }

    [Fact]
    public void MarkedObject_IsNotKeptAlive()
    {
        var marks = new AddressMarks();
        WeakReference marked = MarkOne(marks);

        GC.Collect();

        Assert.False(marked.IsAlive);
        GC.KeepAlive(marks);
    }

    [Theory]
    [InlineData(2, "ConcurrentGC", "", true)]
    [InlineData(1, "ConcurrentGC", "", false)]
    [InlineData(2, "Unknown", "", false)]
    [InlineData(2, "ConcurrentGC", "GCName", false)]
    [InlineData(2, "ConcurrentGC", "GCPath", false)]
    public void OnlyTheBuiltInCollector_IsTrusted(int maxGeneration, string setting, string standalone, bool isTrusted)
    {
        Dictionary<string, object> settings = new()
        {
            [setting] = true,
            ["GCName"] = "",
            [standalone] = "other.so",
        };

        Assert.Equal(isTrusted, AddressMarks.IsBuiltInCollector(maxGeneration, settings));
    }

    [Fact]
    public void ThisProcess_HasTheBuiltInCollector() => Assert.True(AddressMarks.KnowsAges);

    internal static object[] OldObjects(int count)
    {
        object[] objects = [.. Enumerable.Range(0, count).Select(_ => new object())];

        // After a full collection, the collector has no reason to turn a young one into another.
        do GC.Collect();
        while (!Array.TrueForAll(objects, AddressMarks.IsOld));
        return objects;
    }

    private static long AllocatedToMark(AddressMarks marks, object[] objects)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        int added = objects.Count(marks.Add);
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        Assert.Equal(objects.Length, added);
        return allocated;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference MarkOne(AddressMarks marks)
    {
        byte[] large = new byte[100_000];
        marks.Add(large);
        return new WeakReference(large);
    }
}

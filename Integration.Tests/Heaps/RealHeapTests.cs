using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using MemTrace.Tests.Watches;

namespace MemTrace.Heaps.Tests;

/// <summary>Compares watched bytes with what the garbage collector frees.</summary>
[OwnProcess]
public sealed class RealHeapTests : WatchTest
{
    // Enough that what the test itself allocates meanwhile does not matter.
    private const int Elements = 20_000;

    private static readonly Dictionary<string, Func<Subject>> s_collections = new()
    {
        ["array"] = () => Of(new Memory<byte>[Elements], (all, key) => all[key % Elements] = Item(), (_, _) => { }),
        ["List"] = () =>
            Of(new List<string>(), (all, _) => all.Add(new('x', 150)), (all, _) => all.RemoveAt(all.Count - 1)),
        ["Queue"] = () => Of(new Queue<byte[]>(), (all, _) => all.Enqueue(Item()), (all, _) => all.Dequeue()),
        ["Stack"] = () => Of(new Stack<byte[]>(), (all, _) => all.Push(Item()), (all, _) => all.Pop()),
        ["LinkedList"] = () =>
            Of(new LinkedList<byte[]>(), (all, _) => all.AddLast(Item()), (all, _) => all.RemoveFirst()),
        ["HashSet"] = () =>
            Of(new HashSet<string>(), (all, key) => all.Add($"{key, 150}"), (all, key) => all.Remove($"{key, 150}")),
        ["PriorityQueue"] = () =>
            Of(new PriorityQueue<byte[], int>(), (all, key) => all.Enqueue(Item(), key), (all, _) => all.Dequeue()),
        ["Dictionary"] = () => Of(new Dictionary<int, byte[]>()),
        ["SortedDictionary"] = () => Of(new SortedDictionary<int, byte[]>()),
        ["SortedList"] = () => Of(new SortedList<int, byte[]>()),
        ["ConcurrentDictionary"] = () => Of(new ConcurrentDictionary<int, byte[]>()),
        ["ImmutableDictionary"] = () => Of(ImmutableDictionary.CreateBuilder<int, byte[]>()),
        ["ConcurrentQueue"] = () =>
            Of(new ConcurrentQueue<byte[]>(), (all, _) => all.Enqueue(Item()), (all, key) => all.TryDequeue(out _)),
        ["Channel"] = () =>
            Of(
                Channel.CreateUnbounded<byte[]>(),
                (all, _) => all.Writer.TryWrite(Item()),
                (all, key) => all.Reader.TryRead(out _)
            ),
    };

    private Subject? _subject;

    public static TheoryData<string> Collections => [.. LongTests.Sample(s_collections.Keys)];

    [Theory]
    [MemberData(nameof(Collections))]
    public void Collection_IsReadBesideAWriter_AndThenHasWhatTheHeapFrees(string name)
    {
        long watched = MeasureBesideAndAfterAWriter(name);

        long before = LiveBytes();
        _subject = null;

        Assert.InRange((double)watched / (before - LiveBytes()), 0.97, 1.03);
        Assert.Equal([0], Measure("a"));
    }

    [Fact]
    public void ShortLivedOwners_LeaveNothingBehind()
    {
        long before = LiveBytes();
        for (int count = 0; count < LongTests.Scale(1_000_000); count++)
            RegisterOwner(Root, measures: count % 200_000 == 10_000);
        Assert.NotEqual(0, Root.TotalBytes);

        GC.Collect();
        Timers.Running.ToList().ForEach(timer => timer.Fire());

        Assert.Equal((0, 0), (Root.TotalBytes, Timers.Running.Count));
        Assert.InRange(LiveBytes() - before, long.MinValue, 400_000);
    }

    [Fact]
    public void DroppedTree_ReleasesTheFunctionsOfLivingOwners()
    {
        WeakReference captured = RegisterInAnotherTree();

        LiveBytes();
        Assert.Single(Timers.Running).Fire();

        Assert.False(captured.IsAlive);
    }

    private static long LiveBytes()
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return OwnHeap.PromotedBytes;
    }

    private static byte[] Item() => new byte[300];

    private static Subject Of(IDictionary<int, byte[]> map) =>
        Of(map, (all, key) => all.Add(key, Item()), (all, key) => all.Remove(key));

    private static Subject Of<T>(T all, Action<T, int> add, Action<T, int> remove)
        where T : class => new(all, key => add(all, key), key => remove(all, key));

    // Both functions capture the owner.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void RegisterOwner(MemoryTrace node, bool measures)
    {
        object[] owner = [new()];
        node.Watch(owner, _ => owner[0]);
        node.Gauge(owner, _ => owner.Length);
        if (measures)
            node.Measure();
        GC.KeepAlive(owner);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference RegisterInAnotherTree()
    {
        byte[] captured = Block();
        Timers.NewRoot().Watch(this, _ => captured);
        return new WeakReference(captured);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private long MeasureBesideAndAfterAWriter(string name)
    {
        _subject = s_collections[name]();
        Assert.Same(_subject.Collection, Root.Child("a").Watch(_subject.Collection));
        var writer = new Thread(Write);
        writer.Start();
        do
        {
            Root.Measure();
            Assert.False(Root.Snapshot().IsIncomplete);
        } while (!writer.Join(0));

        return Measure("a")[0];
    }

    private void Write()
    {
        for (int key = 0; key < Elements + Elements / 4; key++)
        {
            _subject!.Add(key);
            if (key >= Elements)
                _subject.Remove(key - Elements);
        }
    }

    private sealed record Subject(object Collection, Action<int> Add, Action<int> Remove);
}

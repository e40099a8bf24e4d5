using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Collections;

/// <summary>For each member that changes a collection, a class is counted, watched or refused. It behaves as before, and a count equals what it holds.</summary>
[LongTest]
public sealed class FixedOperationTests
{
    private static readonly List<(TestedCollection Collection, MemberCall Call)> s_changes =
    [
        .. from collection in TestedCollection.All
        from call in collection.Calls()
        where call.Operation.MayChange
        select (collection, call),
    ];

    public static TheoryData<string, string, bool> Changes =>
        [
            .. from hasEntries in (bool[])[false, true]
            from change in LongTests.Thin(s_changes)
            select (change.Collection.Name, change.Call.Name, hasEntries),
        ];

    [Fact]
    public void EachRowThatChangesACollection_IsCalled() =>
        Assert.Empty(
            CollectionTable
                .Shipped.Rows.Where(row => row.Operation.MayChange)
                .Except(KnownTypes.RowsOf(s_changes.Select(change => change.Call.Method)))
        );

    [Theory]
    [MemberData(nameof(Changes))]
    public Task Fix_DoesNoHarm(string collection, string member, bool hasEntries) =>
        IsRepairedAsync(collection, member, hasEntries);

    /// <summary>A fix that refuses everything would do no harm either.</summary>
    [Theory]
    [InlineData("List<E>", "_held.RemoveAt(int)")]
    [InlineData("List<E>", "_held.Remove(T)")]
    [InlineData("List<E>", "_held.RemoveRange(int, int)")]
    [InlineData("List<E>", "_held.set_Item(int, T)")]
    [InlineData("SortedList<int, E>", "_held.RemoveAt(int)")]
    [InlineData("OrderedDictionary<int, E>", "_held.RemoveAt(int)")]
    [InlineData("OrderedDictionary<int, E>", "_held.Insert(int, TKey, TValue)")]
    [InlineData("SortedDictionary<int, E>", "_held.set_Item(TKey, TValue)")]
    [InlineData("LinkedList<E>", "_held.AddAfter(LinkedListNode<T>, T)")]
    [InlineData("PriorityQueue<E, int>", "_held.Enqueue(TElement, TPriority)")]
    [InlineData("ConcurrentQueue<E>", "_held.TryDequeue(T)")]
    public async Task CommonChange_WithEffectsInItsArguments_IsRepaired(string collection, string member) =>
        Assert.True(await IsRepairedAsync(collection, member, hasEntries: false));

    private static async Task<bool> IsRepairedAsync(string collection, string member, bool hasEntries)
    {
        var (tested, call) = s_changes.First(change =>
            change.Collection.Name == collection && change.Call.Name == member
        );
        string source = OperationProgram.Uncounted(tested, call, hasEntries);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([source, OperationProgram.Library]);
        FixWorkspace original = workspace.Fork();
        Assert.Contains(await workspace.FindingsAsync(), finding => finding.Id == "MT1010");

        await workspace.FormatAllAsync();

        string text = await workspace.TextAsync();
        if (text == source)
            return false;
        TestContext.Current.TestOutputHelper!.WriteLine(text);
        bool isCounted = text.Contains("_heldBytes");
        Assert.NotEqual(isCounted, text.Contains(".Watch"));
        var (before, after) = (
            await OperationRun.OfAsync(await original.LoadAsync()),
            await OperationRun.OfAsync(await workspace.LoadAsync())
        );
        Assert.Equal(before.Log, after.Log);
        if (isCounted)
            Assert.Empty(after.Miscounts);
        return isCounted;
    }
}

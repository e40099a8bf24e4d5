namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>The fixes of MT1010 for a borrow, which may take a copy of it.</summary>
[LongTest]
public sealed class KeptBorrowFixTests
{
    [Theory]
    [InlineData("if (log.TryGetEntry(1, out var entry)) _views.Add(entry.Data);", true)]
    [InlineData("_views.Add(pages.Peek());", false)]
    [InlineData(
        "async Task Keep(ReadOnlyMemory<byte> view) { await Task.Yield(); _views.Add(view); } await Keep(pages.Peek());",
        false
    )]
    public async Task ViewThatAFieldKeeps_IsCopiedOnlyIfItIsFromAnEntryCache(string store, bool isCopied)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public interface IPages { [LendsMemory] ReadOnlyMemory<byte> Peek(); }

            public class C
            {
                private readonly List<ReadOnlyMemory<byte>> _views = [];

                public async Task Add(EntryCache log, IPages pages)
                {
                    {{store}}
                }
            }
            """,
        ]);
        Assert.Contains(await workspace.FindingsAsync(), finding => finding.Id == "MT1010");

        await workspace.FormatAllAsync();

        Assert.Equal(isCopied, (await workspace.TextAsync()).Contains("ToArray"));
    }
}

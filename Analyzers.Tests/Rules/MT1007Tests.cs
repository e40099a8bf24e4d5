using MemTrace.Analyzers.Rules.Reporting;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1007Tests
{
    public static TheoryData<FixCase> Cases => FixCases.Of("MT1007");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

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
        Assert.Contains(await workspace.FindingsAsync(), finding => finding.Id is "MT1007" or "MT1010");

        await workspace.FormatAllAsync();

        Assert.Equal(isCopied, (await workspace.TextAsync()).Contains("ToArray"));
    }

    [Fact]
    public Task StoredEntry_IsReportedAndItsTermIsNot() =>
        RuleTest<MT1007BorrowKept>.VerifyMessagesAsync(
            """
            class C(EntryCache cache)
            {
                private LogEntry _last;
                private long _term;

                public void Note(long index)
                {
                    cache.TryGetEntry(index, out var entry);
                    _term = entry.Term;
                    {|#0:_last = entry|};
                }
            }
            """,
            [
                "'entry' (from 'EntryCache.TryGetEntry') is kept without being counted: it is stored in '_last'. "
                    + "Take a copy with 'EntryCache.TryCopyRange' and count it with 'MemoryTrace.Report', or keep only the index.",
            ]
        );

    [Fact]
    public Task LenderFromAnAnnotationFile_IsChecked() =>
        RuleTest<MT1007BorrowKept>.VerifyMessagesAsync(
            """
            interface IPages
            {
                byte[] First { get; }
            }

            class C(IPages pages)
            {
                public byte[] Read()
                {
                    var page = pages.First;
                    return {|#0:page|};
                }
            }
            """,
            [
                "'page' (from 'IPages.First') is not counted: it is returned from a member without [LendsMemory]. "
                    + "Add [LendsMemory] to the member, so that all its callers are checked.",
            ],
            annotations: "LendsMemory ; IPages.First"
        );
}

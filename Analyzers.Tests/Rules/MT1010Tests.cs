using MemTrace.CodeFixes.Counters;
using MemTrace.CodeFixes.Holding;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace MemTrace.Analyzers.Tests.Rules;

public sealed class MT1010Tests
{
    private const string Library = """
        public sealed record Page(string Key, byte[] Data);

        public sealed class Pages
        {
            [LendsMemory]
            public Page Get(string key) => new(key, new byte[10 * key.Length]);

            [LendsMemory]
            public byte[] Bytes(string key) => new byte[10 * key.Length];
        }
        """;

    public static TheoryData<FixCase> Cases => FixCases.Of("MT1010");

    public static TheoryData<FixCase> Runs => FixCases.Of("MT1010Runs");

    [Theory]
    [MemberData(nameof(Cases))]
    public Task Fix_OfEachCase_GivesTheExpectedText(FixCase item) => FixCases.VerifyAsync(item);

    [Theory]
    [MemberData(nameof(Runs))]
    public async Task FixedCode_CountsWhatItHolds_AndZeroWhenItIsEmpty(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([.. item.Sources, Library]);
        OwnCacheRun faulty = await OwnCacheRun.OfAsync(workspace);
        Assert.NotEmpty(faulty.Miscounts);

        await workspace.FormatAllAsync();

        TestContext.Current.TestOutputHelper!.WriteLine(await workspace.TextAsync());

        // The counter check compares no counter with a single entry, and says so.
        Assert.All(await workspace.FindingsAsync(), finding =>
            Assert.Contains(Analyzers.Rules.FindingProperties.IdleCounter, finding.Properties)
        );
        OwnCacheRun corrected = await OwnCacheRun.OfAsync(workspace);
        Assert.Empty(corrected.Miscounts);
        Assert.Equal(faulty.Results, corrected.Results);
    }

    [Theory]
    [InlineData("MT1010", "First = cache.Get(key).Data")]
    [InlineData("MT1010", "Property = cache.Get(key).Data")]
    [InlineData("MT1010", "Positional.Add(cache.Get(key).Data)")]
    [InlineData("MT1010", "_ = peer.WriteAsync(cache.Get(key).Data.ToArray())")]
    [InlineData("MT1007", "First = cache.Bytes(key)")]
    [InlineData("MT1007", "Property = cache.Bytes(key)")]
    [InlineData("MT1007", "Positional.Add(cache.Bytes(key))")]
    [InlineData("MT5001", "Positional.Add(cache.Get(key).Data); Positional.Clear()")]
    public async Task Accept_RemovesTheFindingOfThatHolderOnly(string rule, string store)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public partial record C
            {
                public void Keep(Pages cache, string key, Stream peer) { {{store}}; }

                public void KeepOther(Pages cache, string key) => Other = cache.Get(key).Data;
            }
            """,
            """
            public partial record C(List<byte[]> Positional)
            {
                public byte[]? First, Other;

                public byte[]? Property { get; set; }
            }
            """,
            Library,
        ]);
        Diagnostic finding = Assert.Single(await workspace.FindingsAsync(), one => !IsOther(one));
        Assert.Equal(rule, finding.Id);

        await workspace.ApplyAsync(
            Assert.Single(await workspace.ActionsAsync(finding), action => action.EquivalenceKey == Acceptance.Key)
        );

        Assert.True(IsOther(Assert.Single(await workspace.FindingsAsync())));
        Assert.Empty(await workspace.ProblemsAsync());

        static bool IsOther(Diagnostic one) => one.Properties.GetValueOrDefault("holder") == "F:C.Other";
    }

    [Theory]
    [InlineData("public", "init", Acceptance.Key)]
    [InlineData("private", "set", StoredCount.Key)]
    public async Task ActionThatNeedsAPerson_IsOfferedOnlyInTheEditor(string access, string setter, string key)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([
            $$"""
            public class C(Pages cache)
            {
                {{access}} readonly Queue<Message> _outbox = [];

                public void Send(string key) => _outbox.Enqueue(new Message { Body = cache.Get(key).Data });
            }

            public class Message
            {
                public required byte[] Body { get; {{setter}}; }
            }
            """,
            Library,
        ]);

        Assert.False(await workspace.FormatAsync("MT1010"));
        Assert.False(await workspace.ApplyAllAsync("MT1010", key, FixAllScope.Document));

        Diagnostic finding = Assert.Single(await workspace.FindingsAsync());
        await workspace.ApplyAsync(
            Assert.Single(await workspace.ActionsAsync(finding), action => action.EquivalenceKey == key)
        );
        Assert.Empty(await workspace.FindingsAsync());
    }
}

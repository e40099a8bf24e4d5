using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A fix must make its copy clean. It is not enough that the fault becomes undecided.</summary>
[LongTest]
public sealed class UndecidedFixTests
{
    private const string ReportedTwice = """
        partial class C(Cache cache, Trace trace)
        {
            public void Run()
            {
                var batch = cache.Take();
                trace.Report(batch);
                trace.Report(batch);
                ReportEmpty([batch]);
            }
        }

        """;

    private const string Helper = """
        partial class C
        {
            private void ReportEmpty(Batch[] batches)
            {
                foreach (var empty in batches.ToLookup(one => one.Count)[0])
                    trace.Report(empty);
            }
        }
        """;

    [Theory]
    [InlineData("", false)]
    [InlineData("", true)]
    [InlineData("#pragma warning disable MT5001\n", false)]
    public async Task FixThatLeavesTheCopyUndecided_ChangesNothing(string pragma, bool isTurnedOff)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([pragma + ReportedTwice + Helper]);
        if (isTurnedOff)
            workspace.TurnOff("MT5001");

        await AssertRefusedAsync(workspace);
    }

    [Fact]
    public async Task CopyThatIsLostInAnotherFile_IsNotFixed() =>
        await AssertRefusedAsync(await FixWorkspace.CreateAsync([ReportedTwice, Helper]));

    [Fact]
    public async Task CopyThatIsLostTogetherWithAnother_IsNotFixed()
    {
        string source = ReportedTwice
            .Replace("var batch =", "Batch other = cache.Take(), batch =", StringComparison.Ordinal)
            .Replace("[batch]", "[other, batch]", StringComparison.Ordinal);

        await AssertRefusedAsync(await FixWorkspace.CreateAsync([source + Helper]));
    }

    [Fact]
    public async Task CopyInAMemberThatStaysUndecided_IsNotFixed()
    {
        string source = ReportedTwice.Replace(
            "ReportEmpty([batch]);",
            "if (cache.FirstIndex is var index && index > 1 && index < 0) cache.Take();",
            StringComparison.Ordinal
        );

        await AssertRefusedAsync(await FixWorkspace.CreateAsync([source]));
    }

    [Fact]
    public async Task AnotherUndecidedCopy_DoesNotPreventTheFix()
    {
        string source = ReportedTwice.Replace("[batch]", "[cache.Take()]", StringComparison.Ordinal);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([source + Helper]);

        Assert.True(await workspace.FormatAsync("MT1004"));

        Assert.Equal("MT5001", Assert.Single(await workspace.FindingsAsync()).Id);
    }

    private static async Task AssertRefusedAsync(FixWorkspace workspace)
    {
        string source = await workspace.TextAsync();
        Diagnostic finding = Assert.Single(await workspace.FindingsAsync(), found => found.Id == "MT1004");
        Assert.False(await workspace.Fork().FormatAsync("MT1004"));

        await workspace.ApplyAsync(Assert.Single(await workspace.ActionsAsync(finding)));

        Assert.Equal(source, await workspace.TextAsync());
        Assert.Contains("MT5001", Assert.Single(await workspace.WarningsAsync()), StringComparison.Ordinal);
    }
}

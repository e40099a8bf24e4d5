using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Differential.Balancing;

/// <summary>A fix leaves no wrong count: the account equals a recount while the copy is held, and ends at zero on every path.</summary>
[LongTest]
public sealed class BalanceTests
{
    /// <summary>One fix can reveal the finding for the next.</summary>
    private const int Passes = 3;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(200))];

    public static TheoryData<string, string, string, string> Repairable =>
        [
            ("class", "trace", "no count", "await"),
            ("nullable", "budget", "no count", "call"),
            ("list", "trace", "no count", "return"),
            ("class", "half annotated", "no count", "await"),
            ("class", "budget", "one branch", "throw"),
            ("class", "trace", "part", "call"),
            ("list", "trace", "part, never subtracted", "await"),
            ("class", "trace", "late", "loop"),
            ("array", "budget", "late with finally", "await"),
            ("class", "budget", "never subtracted", "retry"),
            ("borrow", "trace", "never subtracted", "await"),
            ("borrow", "budget", "skipped subtraction", "call"),
            ("class", "trace", "owner subtracts", "call"),
        ];

    [Theory, MemberData(nameof(Seeds))]
    public async Task EachOfferedFix_LeavesARightCountOrAFinding(int seed)
    {
        var source = CountedSource.Of(seed);
        var faulty = await FixWorkspace.CreateAsync(source.Files);
        var before = await CountedRun.FaultsAsync(await faulty.LoadAsync());
        Assert.NotEmpty(before);

        foreach (var finding in await WarningsAsync(faulty))
        {
            foreach (
                var action in (await faulty.ActionsAsync(finding)).Where(action =>
                    action.EquivalenceKey != Acceptance.Key
                )
            )
            {
                var workspace = faulty.Fork();
                await workspace.ApplyAsync(action);
                var after = await FixAndRunAsync(workspace);

                // A fault that still has its finding may stay, but no path may get a count that never ends.
                var isShown = (await workspace.FindingsAsync()).Any(left =>
                    left.Severity == DiagnosticSeverity.Warning || left.Id is "MT1008" or "MT5001"
                );
                var wrong = !isShown
                    ? after
                    : [.. after.Where(Leaks).ExceptBy(before.Where(Leaks).Select(PathOf), PathOf)];
                Assert.True(
                    wrong is [],
                    $"{source}, after \"{action.Title}\": {wrong.FirstOrDefault()}\n{await DescribeAsync(workspace)}"
                );
            }
        }

        static bool Leaks(WrongCount run) => !run.EndsAtZero;

        static (bool, int) PathOf(WrongCount run) => (run.IsEarly, run.FailingCall);
    }

    [Theory, MemberData(nameof(Repairable))]
    public async Task FixAll_MakesTheCountRight(string copy, string account, string fault, string use)
    {
        var workspace = await FixWorkspace.CreateAsync(new CountedSource(copy, account, fault, use).Files);

        var wrong = await FixAndRunAsync(workspace);

        Assert.True(wrong is [], $"{wrong.FirstOrDefault()}\n{await DescribeAsync(workspace)}");
        Assert.Empty(await WarningsAsync(workspace));
    }

    [Fact]
    public async Task CopiesInALocalList_AreSubtractedTogether()
    {
        var files = new CountedSource("class", "trace", "no count", "call").Files;
        files[0] = files[0]
            .Replace(
                "var copy = table.Block();",
                "var all = new List<Block>();\nfor (var i = 0; i < 1; i++)\n    all.Add(table.Block());"
            )
            .Replace("peer.Write(copy.Values);", "foreach (var block in all)\n    peer.Write(block.Values);");

        Assert.Empty(await FixAndRunAsync(await FixWorkspace.CreateAsync(files)));
    }

    [Theory]
    [InlineData("owner does not subtract", "MT1001", "the code that keeps the copy never subtracts its size")]
    [InlineData(
        "owner subtracts after a call",
        "MT1001",
        "'peer.Write(copy.Values);' may end the call before the copy has an owner"
    )]
    [InlineData("part, never subtracted", "MT1003", "other code may subtract what this member adds")]
    public async Task CountThatCannotBeMadeRight_IsRefused_AndNotOffered(string fault, string rule, string cause)
    {
        var workspace = await FixWorkspace.CreateAsync(
            new CountedSource("class", "trace", fault, "call", HasWindow: true).Files
        );

        Assert.Empty(
            await workspace.ActionsAsync(Assert.Single(await WarningsAsync(workspace), finding => finding.Id == rule))
        );
        Assert.StartsWith(cause, Assert.Single(await FixRefusals.OfAsync(workspace, rule)), StringComparison.Ordinal);
    }

    private static async Task<List<Diagnostic>> WarningsAsync(FixWorkspace workspace) =>
        [.. (await workspace.FindingsAsync()).Where(finding => finding.Severity == DiagnosticSeverity.Warning)];

    private static async Task<string> DescribeAsync(FixWorkspace workspace) =>
        $"{string.Join('\n', await workspace.FindingsAsync())}\n{await workspace.TextAsync()}";

    private static async Task<List<WrongCount>> FixAndRunAsync(FixWorkspace workspace)
    {
        for (var pass = 0; pass < Passes && await WarningsAsync(workspace) is [_, ..]; pass++)
            await workspace.FormatAllAsync();
        return await CountedRun.FaultsAsync(await workspace.LoadAsync());
    }
}

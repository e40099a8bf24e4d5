using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>Fixes faults around a user's own cache and counter, and runs the code before and after.</summary>
[LongTest]
public sealed class OwnCacheFixTests
{
    public static TheoryData<FixCase> Fixable =>
        [
            .. LongTests.Sample(FixCaseFile.Read("OwnCache")),
            .. LongTests.AreEnabled ? FixCaseFile.Read("OwnCacheVariants") : [],
        ];

    public static TheoryData<FixCase> Unsafe => FixCases.Of("OwnCacheUnsafe");

    [Theory]
    [MemberData(nameof(Fixable))]
    public async Task OneRun_CorrectsTheCount_AndKeepsTheResults(FixCase named)
    {
        FixWorkspace workspace = await OpenAsync(named);
        OwnCacheRun faulty = await OwnCacheRun.OfAsync(workspace);

        await workspace.FormatAllAsync();

        TestContext.Current.TestOutputHelper!.WriteLine(await workspace.TextAsync());

        // A counter is unused once its only update has gone to the right one. The analysis may not know that a count covers a send.
        Assert.DoesNotContain(await workspace.FindingsAsync(), finding =>
            IsFaultOrDoubt(finding) && !finding.CopyFacts.IsIdleCounter && !IsUndecidedSend(finding)
        );
        OwnCacheRun corrected = await OwnCacheRun.OfAsync(workspace);
        Assert.Empty(corrected.Miscounts);
        Assert.Equal(faulty.Results, corrected.Results);
    }

    [Theory]
    [MemberData(nameof(Unsafe))]
    public async Task NoSafeEdit_ChangesNothing(FixCase named)
    {
        FixWorkspace workspace = await OpenAsync(named);
        workspace.ForbidWatches();
        string before = await workspace.TextAsync();

        await workspace.FormatAllAsync();

        Assert.Equal(before, await workspace.TextAsync());
    }

    private static async Task<FixWorkspace> OpenAsync(FixCase named)
    {
        FixCase item = Assert.Single(FixCaseFile.Read(named.Rule), item => item.Name == named.Name);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([.. item.Sources, OwnCacheRun.Library]);
        Assert.Contains(await workspace.FindingsAsync(), finding => finding.Severity == DiagnosticSeverity.Warning);
        return workspace;
    }

    private static bool IsUndecidedSend(Diagnostic finding) =>
        finding.Id == "MT5001" && finding.HolderFacts.Holder?.Kind == HolderKind.Await;

    private static bool IsFaultOrDoubt(Diagnostic finding) =>
        finding.Severity == DiagnosticSeverity.Warning || finding.Id == "MT5001";
}

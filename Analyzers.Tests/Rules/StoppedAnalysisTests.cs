using System.Globalization;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Rules.Configuration;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A limit, a used-up budget and a crash each fail the gate.</summary>
public sealed class StoppedAnalysisTests
{
    /// <summary>The analysis does not follow bytes through a field that has only a pointer to them.</summary>
    internal const string AtLimit = """
        public interface IPages { [MemTrace.LendsMemory(GrowingOnly = true)] byte[] Get(int id); }
        public class Reader(IPages pages)
        {
            private unsafe byte* _position;
            public unsafe void Seek() { fixed (byte* start = pages.Get(1)) _position = start; }
        }
        """;

    /// <summary>Each copy is there or not, and is released at the end.</summary>
    private static readonly string s_manyPaths = $$"""
        public class Applier(MemTrace.EntryCache log, MemTrace.MemoryTrace trace)
        {
            public void Stop() { }
            public void Apply(bool[] flags)
            {
                {{string.Concat(
            Enumerable.Range(0, 14).Select(i =>
                $"using var c{i} = flags[{i}] ? log.CopyRange(1, 2) : null; if (c{i} != null) trace.Report(c{i});"
            )
        )}}
            }
        }
        """;

    [Fact]
    public async Task LimitOfTheHolders_IsMT5002() => Assert.Equal("MT5002", await HolderRun.RulesInAsync(AtLimit));

    [Fact]
    public async Task MemberWithTooManyPaths_IsMT5002() =>
        Assert.Equal("MT5002", await HolderRun.RulesInAsync(s_manyPaths));

    [Theory, LongTest]
    [InlineData("MT5002/paths", "M:Applier.Apply(System.Boolean[])", "")]
    [InlineData("MT5002/paths", "M:Old.Applier.Apply(System.Boolean[])", "")]
    [InlineData("MT5002/lender", "M:Applier.Apply(System.Boolean[])", "MT5002")]
    [InlineData("MT5002/paths", "M:Applier.Other", "MT5002")]
    public async Task BaselineEntry_NamesTheMemberWithTooManyPaths(string checkId, string target, string rules) =>
        Assert.Equal(rules, await HolderRun.RulesInAsync(HolderRun.Entry(checkId, target) + s_manyPaths));

    [Theory, LongTest]
    [InlineData("M:Applier.Apply(System.Boolean[])", 1)]
    [InlineData("M:Applier.Stop", 0)]
    public void BaselineEntry_IsInUse_OnlyAtTheMemberWithTooManyPaths(string member, int accepted)
    {
        var project = HolderRun.Project("App", s_manyPaths);
        var entries = SharedAnalysis.Of(project, new([])).Holders(HolderRun.Token).Entries;

        var targets = entries.MatchIn(project, HolderRun.Token).TargetsOf([new("MT5002/paths", member)]);

        Assert.Equal(accepted, targets.Sum(target => entries.CountAcceptedBy(target, HolderRun.Token)));
    }

    [Fact]
    public async Task RetryLoop_DoesNotUseUpTheBudget() =>
        Assert.Equal(
            "MT1010",
            await HolderRun.RulesInAsync(
                """
                public class Applier
                {
                    [OwnsMemory(MemoryPortion.None)] readonly Queue<MemTrace.CachedEntries> _committed = [];
                    readonly Queue<Exception> _errors = [];
                    public void Stop() { while (_committed.TryDequeue(out var left)) left.Dispose(); }
                    public async Task ApplyNextAsync(Func<Task> write)
                    {
                        using var batch = _committed.Dequeue();
                        await ApplyAsync(batch.Span[0], write);
                    }
                    async Task ApplyAsync(MemTrace.LogEntry entry, Func<Task> write)
                    {
                        while (true)
                        {
                            try { await write(); return; }
                            catch (IOException error)
                            {
                                error.Data["change"] = Convert.ToBase64String(entry.Data.Span);
                                _errors.Enqueue(error);
                                await Task.Delay(100);
                            }
                        }
                    }
                }
                """
            )
        );

    [Fact]
    public async Task CrashOfTheHolderAnalysis_IsMT4004()
    {
        var (storage, options) = (HolderRun.Project("Storage", AtLimit), new AnalyzerOptions([]));
        var project = HolderRun.Project("App", HolderRun.Cache, storage);
        var linked = LinkedProjects.OfSolution([(storage, options), (project, options)], HolderRun.Token);
        var rule = new MT4004UncheckedProject
        {
            GivenAnalysis = SharedAnalysis
                .Of(project, options)
                .Following(linked, (_, _) => throw new InvalidCastException()),
        };

        var findings = await project.WithAnalyzers([rule], options).GetAnalyzerDiagnosticsAsync(HolderRun.Token);

        var crash = Assert.Single(findings);
        Assert.Equal(("MT4004", DiagnosticSeverity.Warning), (crash.Id, crash.Severity));
        Assert.Contains("failed with InvalidCastException", crash.GetMessage(CultureInfo.InvariantCulture));
        FailOnDefectAttribute.TakeDefect();
    }
}

using MemTrace.Analyzers.Tests.Differential.Judging;
using MemTrace.Analyzers.Tests.Differential.Programs;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Differential;

/// <summary>Random programs of fixed seeds: what the analyzers say of each must be what its runs show.</summary>
[LongTest]
public sealed class DifferentialTests
{
    private const int ProgramsPerBatch = 10;

    internal static readonly Dictionary<string, Func<int, ProofProgram>> Generators = new(
    [
        new("Basic", ProgramGenerator.Generate),
        new("Wide", ProgramGenerator.GenerateWide),
        new("Chains", ChainGenerator.Generate),
        new("Parts", PartGenerator.Generate),
        .. Grammar.Names.Select(name => KeyValuePair.Create<string, Func<int, ProofProgram>>(name, Grammar.Named(name).Generate)),
    ]);

    public static TheoryData<string> GeneratorNames => [.. LongTests.Sample(Generators.Keys)];

    [Theory]
    [MemberData(nameof(GeneratorNames))]
    public async Task Programs_AnalyzedAndRun_Agree(string generator)
    {
        var programs = Enumerable.Range(1, ProgramsPerBatch).Select(Generators[generator]);
        var judgements = await ProgramJudge.JudgeAsync([.. programs], TestContext.Current.CancellationToken);

        // The test would be empty if programs did not compile.
        Assert.True(judgements.Count(judgement => judgement.Truth is not null) > ProgramsPerBatch / 2);
        // The grammars break too few programs for every batch to have a faulty one.
        if (generator == "Basic")
            Assert.Contains(judgements, judgement => judgement.Truth is { } truth && truth.Sites.Values.Any(site => site.Faults.Count > 0));
        var wrong = judgements.FirstOrDefault(judgement => !judgement.Disagreements.IsEmpty);
        if (wrong is not null)
            Assert.Fail(Listing.Of(await Shrinker.ShrinkAsync(wrong, wrong.Disagreements[0].Kind)));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("_held = null;", false)]
    public async Task Owner_ThatReportsWhatItKeeps_IsShownWrongByALife(string clearing, bool isWrong)
    {
        var source = $$"""
            public sealed class Keeper(Cache cache, Trace trace, Sink sink) : IDisposable
            {
                [OwnsMemory] private Batch? _held;
                public void Put() => _held ??= cache.Take();
                public void Flush() { if (_held is not null) trace.Report(_held); {{clearing}} }
                public void Dispose() { if (_held is not null) sink.Own(_held); }
            }
            """;

        var judgement = (await ProgramJudge.JudgeAsync([new ProofProgram("keeper", source, IsJudgedAsOne: true)], TestContext.Current.CancellationToken)).Single();
        var contrary = Comparison.CompareAsOne(isWrong ? [] : [new StaticFinding("MT1004", 0, 0, "twice")], judgement.Truth!, isAllRun: true);

        Assert.Empty(judgement.Disagreements);
        Assert.Equal(isWrong ? DisagreementKind.MissedTwice : DisagreementKind.FalseTwice, Assert.Single(contrary).Kind);
    }

    /// <summary>The owners of the wider grammar are analysed only, so what the analyzers must say of them is known from how they are made.</summary>
    [Fact]
    public async Task Owners_AsMade_AreSilent_AndWithoutAReport_AreNot()
    {
        var owners = OwnerSource.All().Where((_, index) => index % 5 == 0).ToArray();
        // Where nothing is held any more, or a member that does nothing takes the report's place, the report is missing.
        var broken = owners.Select(owner => owner.Replace("trace.Report(", "Sink.Use(", StringComparison.Ordinal).Replace("trace.Add(", "Sink.Use(", StringComparison.Ordinal).Replace("held?.ReportSelf()", "Sink.Use(held)", StringComparison.Ordinal));
        const string Program = "public class C { public void M(Cache cache, Trace trace) { using var owner = new Owner(trace); owner.Put(cache.Take()); } }\n";

        var right = await ProgramJudge.JudgeAsync([.. owners.Select(owner => new ProofProgram("owner", Program + owner))], TestContext.Current.CancellationToken);
        var wrong = await ProgramJudge.JudgeAsync([.. broken.Select(owner => new ProofProgram("owner without a report", Program + owner))], TestContext.Current.CancellationToken);

        Assert.All(right, judgement => Assert.True(judgement.Truth is not null && judgement.Findings.IsEmpty, Listing.Of(judgement)));
        Assert.All(wrong, judgement => Assert.True(judgement.Truth is not null && !judgement.Findings.IsEmpty, Listing.Of(judgement)));
    }

    [Fact]
    public async Task Program_ThatWaitsForEver_IsGivenUp()
    {
        const string Program = "public class C { public async Task M() => await new TaskCompletionSource().Task; }";

        var judgement = (await ProgramJudge.JudgeAsync([new ProofProgram("waiting", Program)], TestContext.Current.CancellationToken)).Single();

        Assert.False(judgement.Truth!.IsComplete);
    }

    /// <summary>Else a false alarm about an amount would pass for agreement.</summary>
    [Fact]
    public async Task WrongAmount_OfACopyThatEveryRunReports_Disagrees()
    {
        const string Program = "public class C { public void M(Cache cache, Trace trace) { var batch = cache.Take(); trace.Add(batch.TotalBytes); } }";
        var right = (await ProgramJudge.JudgeAsync([new ProofProgram("right", Program)], TestContext.Current.CancellationToken)).Single();
        var site = right.Truth!.Sites.Keys.Single();

        var disagreements = Comparison.Compare([new StaticFinding("MT1005", site, site, "an estimate")], right.Truth, [site]);

        Assert.Empty(right.Disagreements);
        Assert.Equal(DisagreementKind.FalseMissing, Assert.Single(disagreements).Kind);
    }

    /// <summary>The exception of the call says nothing of the second copy; the one that takes its place is the program's own.</summary>
    [Fact]
    public async Task ThrowInAFinally_WhileAnotherExceptionIsOnItsWay_MayLoseACopy()
    {
        const string Program = """
            public class C
            {
                public void M(Cache cache, Trace trace, Sink sink)
                {
                    var first = cache.Take();
                    var second = cache.Take();
                    var isDone = false;
                    try { sink.Own(first); isDone = true; }
                    finally { if (!isDone) Save(); }
                    trace.Report(second);

                    void Save() { trace.Report(first); try { Sink.Use(1); } catch (IOException) { throw; } }
                }
            }
            """;

        var judgement = (await ProgramJudge.JudgeAsync([new ProofProgram("replaced", Program)], TestContext.Current.CancellationToken)).Single();

        Assert.Equal("MT1002", Assert.Single(judgement.Findings).Id);
        Assert.Empty(judgement.Disagreements);
    }

    [Fact]
    public void Generate_SameSeed_SameProgram() =>
        Assert.Equal(ProgramGenerator.Generate(7).Source, ProgramGenerator.Generate(7).Source);
}

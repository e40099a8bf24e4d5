using MemTrace.Analyzers.Tests.Proof.Judging;
using MemTrace.Analyzers.Tests.Proof.Programs;

namespace MemTrace.Analyzers.Tests.Proof;

/// <summary>Random programs of fixed seeds: what the analyzers say of each must be what its runs show.</summary>
public sealed class ProofTests
{
    private const int ProgramsPerTest = 100;

    /// <summary>Fewer, since an owner is run for hundreds of lives.</summary>
    private const int ProgramsPerGrammar = 40;

    /// <summary>The first seed of each test.</summary>
    public static TheoryData<int> FirstSeeds => [.. Hundreds(20)];

    /// <summary>The first seed of each test of the wider grammar.</summary>
    public static TheoryData<int> FirstWideSeeds => SlowRows.AfterFirst(1, Hundreds(3));

    /// <summary>The first seed of each test of chains, and of divided lists.</summary>
    public static TheoryData<int> FirstListSeeds => SlowRows.AfterFirst(1, Hundreds(2));

    public static TheoryData<string> Grammars => [.. Grammar.Names];

    [Theory]
    [MemberData(nameof(FirstSeeds))]
    public Task Programs_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ProgramGenerator.Generate);

    [Theory]
    [MemberData(nameof(FirstWideSeeds))]
    public Task ProgramsOfTheWiderGrammar_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ProgramGenerator.GenerateWide);

    [Theory]
    [MemberData(nameof(FirstListSeeds))]
    public Task ChainsOfCollectionsAndQueries_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ChainGenerator.Generate);

    [Theory]
    [MemberData(nameof(FirstListSeeds))]
    public Task ListsThatAreDivided_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, PartGenerator.Generate);

    [Theory]
    [MemberData(nameof(Grammars))]
    public Task ProgramsOfAGrammar_AnalyzedAndRun_Agree(string grammar) => AgreeAsync(1, Grammar.Named(grammar).Generate, ProgramsPerGrammar);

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
        var owners = OwnerSource.All().ToArray();
        // Where nothing is held any more, or a member that does nothing takes the report's place, the report is missing.
        var broken = owners.Select(owner => owner.Replace("trace.Report(", "Sink.Use(", StringComparison.Ordinal).Replace("trace.Add(", "Sink.Use(", StringComparison.Ordinal).Replace("held?.ReportSelf()", "Sink.Use(held)", StringComparison.Ordinal));
        const string Program = "public class C { public void M(Cache cache, Trace trace) { new Owner(trace).Put(cache.Take()); } }\n";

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

    private static IEnumerable<int> Hundreds(int count) => Enumerable.Range(0, count).Select(i => 1 + (i * ProgramsPerTest));

    private static async Task AgreeAsync(int firstSeed, Func<int, ProofProgram> generate, int count = ProgramsPerTest)
    {
        var seeds = Enumerable.Range(firstSeed, count).ToArray();
        var halves = await Task.WhenAll(seeds.Chunk(count / 2).Select(half => Task.Run(
            async () => await ProgramJudge.JudgeAsync([.. half.Select(generate)], TestContext.Current.CancellationToken),
            TestContext.Current.CancellationToken)));
        var judgements = halves.SelectMany(half => half).ToArray();

        // The test would be empty if programs did not compile.
        Assert.True(judgements.Count(judgement => judgement.Truth is not null) > count * 9 / 10);
        Assert.Contains(judgements, judgement => judgement.Truth is { } truth && truth.Sites.Values.Any(site => site.Faults.Count > 0));
        var wrong = judgements.FirstOrDefault(judgement => !judgement.Disagreements.IsEmpty);
        if (wrong is not null)
            Assert.Fail(Listing.Of(await Shrinker.ShrinkAsync(wrong, wrong.Disagreements[0].Kind)));
    }

    [Fact]
    public void Generate_SameSeed_SameProgram() =>
        Assert.Equal(ProgramGenerator.Generate(7).Source, ProgramGenerator.Generate(7).Source);
}

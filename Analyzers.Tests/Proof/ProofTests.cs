using MemTrace.Analyzers.Tests.Proof.Judging;
using MemTrace.Analyzers.Tests.Proof.Programs;

namespace MemTrace.Analyzers.Tests.Proof;

/// <summary>Random programs of fixed seeds: what the analyzers say of each must be what its runs show.</summary>
public sealed class ProofTests
{
    private const int ProgramsPerTest = 100;

    /// <summary>Seeds on which analyzers and runs are known to differ: none at present.</summary>
    private static readonly HashSet<int> Known = [];

    /// <summary>The same of the wider grammar: none at present.</summary>
    private static readonly HashSet<int> KnownWide = [];

    /// <summary>The same of the chains: an element that a query or a slot has twice, entries that are put back or taken off the end, a <c>Lazy</c> for each element.</summary>
    private static readonly HashSet<int> KnownChains = [20, 26, 33, 37, 39, 62, 85, 176, 177, 194, 200];

    /// <summary>The first seed of each test.</summary>
    public static TheoryData<int> FirstSeeds => [.. Enumerable.Range(0, 20).Select(i => 1 + (i * ProgramsPerTest))];

    /// <summary>The first seed of each test of the wider grammar.</summary>
    public static TheoryData<int> FirstWideSeeds => [.. Enumerable.Range(0, 3).Select(i => 1 + (i * ProgramsPerTest))];

    [Theory]
    [MemberData(nameof(FirstSeeds))]
    public Task Programs_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ProgramGenerator.Generate, Known);

    [Theory]
    [MemberData(nameof(FirstWideSeeds))]
    public Task ProgramsOfTheWiderGrammar_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ProgramGenerator.GenerateWide, KnownWide);

    [Theory]
    [InlineData(1)]
    [InlineData(1 + ProgramsPerTest)]
    public Task ChainsOfCollectionsAndQueries_AnalyzedAndRun_Agree(int firstSeed) => AgreeAsync(firstSeed, ChainGenerator.Generate, KnownChains);

    /// <summary>Owners are analysed only, so what the analyzers must say of them is known from how they are made.</summary>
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

    private static async Task AgreeAsync(int firstSeed, Func<int, ProofProgram> generate, HashSet<int> known)
    {
        var seeds = Enumerable.Range(firstSeed, ProgramsPerTest).ToArray();
        var halves = await Task.WhenAll(seeds.Chunk(ProgramsPerTest / 2).Select(half => Task.Run(
            async () => await ProgramJudge.JudgeAsync([.. half.Select(generate)], TestContext.Current.CancellationToken),
            TestContext.Current.CancellationToken)));
        var judgements = halves.SelectMany(half => half).ToArray();

        // The test would be empty if programs did not compile.
        Assert.True(judgements.Count(judgement => judgement.Truth is not null) > ProgramsPerTest * 9 / 10);
        Assert.Contains(judgements, judgement => judgement.Truth is { } truth && truth.Sites.Values.Any(site => site.Faults.Count > 0));
        var wrong = judgements.Where((_, i) => !known.Contains(seeds[i])).FirstOrDefault(judgement => !judgement.Disagreements.IsEmpty);
        if (wrong is not null)
            Assert.Fail(Listing.Of(await Shrinker.ShrinkAsync(wrong, wrong.Disagreements[0].Kind)));
        foreach (var (judgement, seed) in judgements.Zip(seeds).Where(pair => known.Contains(pair.Second)))
            Assert.False(judgement.Disagreements.IsEmpty, $"Seed {seed} is decided right now: it is no longer known to be wrong.");
    }

    [Fact]
    public void Generate_SameSeed_SameProgram() =>
        Assert.Equal(ProgramGenerator.Generate(7).Source, ProgramGenerator.Generate(7).Source);
}

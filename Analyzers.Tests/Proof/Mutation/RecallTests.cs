using MemTrace.Analyzers.Tests.Corpus;
using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Proof.Judging;
using MemTrace.Analyzers.Tests.Proof.Programs;

namespace MemTrace.Analyzers.Tests.Proof.Mutation;

/// <summary>Every mutant of a correct program that a run shows to be wrong is found.</summary>
public sealed class RecallTests
{
    private const int CaseStride = 23;
    private const int Parts = 4;

    public static TheoryData<int> PartsOfTheSample => SlowRows.AfterFirst(1, Enumerable.Range(0, Parts));

    [Fact]
    public async Task Mutants_OfGeneratedPrograms_AreFoundWhereARunIsWrong()
    {
        var recall = new Recall();

        await recall.AddAsync([.. Enumerable.Range(1, 16).Select(ProgramGenerator.GenerateCorrect)], TestContext.Current.CancellationToken);

        Assert.True(recall.Wrong > 50, recall.ToString());
        Assert.True(recall.Missed.Count == 0, string.Concat(recall.Missed.Select(Listing.Of)));
    }

    [Theory]
    [MemberData(nameof(PartsOfTheSample))]
    public async Task Mutants_OfCorpusPrograms_AreFoundWhereTheyAreWrongByConstruction(int part)
    {
        var recall = new ConstructedRecall();

        foreach (var one in CorpusFile.All.Where(one => one.Expected.Count == 0 && one.Directives.Known is null && one.Number % (CaseStride * Parts) == CaseStride * part))
            await recall.AddAsync(one, TestContext.Current.CancellationToken);

        Assert.True(recall.Wrong > 30, recall.ToString());
        Assert.True(recall.Missed.Count == 0, string.Concat(recall.Missed));
    }

    [Fact]
    public async Task Mutants_OfTheSample_AreFound()
    {
        var recall = new ConstructedRecall();

        await recall.AddFolderAsync(Path.Combine(Repository.Folder, "Samples", "Store"), TestContext.Current.CancellationToken);

        Assert.True(recall.Wrong > 5, recall.ToString());
        Assert.True(recall.Missed.Count == 0, string.Concat(recall.Missed));
    }
}

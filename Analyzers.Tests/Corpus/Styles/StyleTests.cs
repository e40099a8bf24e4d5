using Xunit;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>A program gets the same findings in whichever style it is written. The runner tries the whole corpus; these are the files that are tried in every run.</summary>
public sealed class StyleTests
{
    private static readonly string[] Files = ["Paths/Branches", "Paths/Correlation", "Paths/Jumps", "Paths/Loops", "Paths/HandOver"];

    /// <summary>Each file with the place of each list of styles.</summary>
    public static MatrixTheoryData<string, int> FilesInStyles => new(Files, Enumerable.Range(0, Style.Lists.Count));

    /// <summary>Some case of the file can be written in the styles, and none is decided otherwise then.</summary>
    [Theory]
    [MemberData(nameof(FilesInStyles))]
    public async Task File_InOtherStyles_KeepsItsVerdicts(string file, int list)
    {
        var restyled = new List<IReadOnlyList<CorpusVerdict>>();
        foreach (var @case in CorpusFile.All.Where(@case => @case.DisplayName.StartsWith(file + "/", StringComparison.Ordinal) && StyleCheck.AppliesTo(@case)))
        {
            if (await StyleCheck.MovedAsync(@case, Style.Lists[list], TestContext.Current.CancellationToken) is { } moved)
                restyled.Add(moved);
        }

        Assert.NotEmpty(restyled);
        Assert.Empty(restyled.SelectMany(moved => moved).Select(verdict => $"{verdict.Describe()}\n{verdict.Case.Source}"));
    }
}

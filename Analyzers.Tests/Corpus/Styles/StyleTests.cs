using Xunit;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>A program gets the same findings in whichever style it is written. The runner tries the whole corpus; these are the files that are tried in every run.</summary>
public sealed class StyleTests
{
    private static readonly string[] Files = ["Paths/HandOver/", "Paths/Jumps/", "Paths/Loops/"];

    /// <summary>Known to be decided wrong: a loop that a <c>goto</c> makes is not understood where a helper has a piece of it.</summary>
    private static readonly string[] Known =
    [
        "Paths/Jumps/JumpsBackAndPassesSomeOver_Reports, ConditionsByHelpers",
        "Paths/Jumps/JumpsBackUntilEnd_Silent, ConditionsByHelpers",
        "Paths/Jumps/JumpsBackWhileSomeAreLeft_Silent, ConditionsByHelpers",
        "Paths/Jumps/JumpsOutAtEnd_Silent, ConditionsByHelpers",
        "Paths/Loops/NeverReturns_GotoWithReportOnTheWay_IsSilent, BranchesInHelpers",
        "Paths/Loops/NeverReturns_GotoWithReportOnTheWay_IsSilent, BranchesInLocalFunctions",
    ];

    /// <summary>The place of each list of styles.</summary>
    public static TheoryData<int> Lists => [.. Enumerable.Range(0, Style.Lists.Count)];

    /// <summary>Some cases can be written in the styles, and only those that are known are decided otherwise then.</summary>
    [Theory]
    [MemberData(nameof(Lists))]
    public async Task Cases_InOtherStyles_KeepTheirVerdicts(int list)
    {
        var styles = Style.Lists[list];
        var restyled = new List<IReadOnlyList<CorpusVerdict>>();
        foreach (var @case in CorpusFile.All.Where(@case => Files.Any(file => @case.DisplayName.StartsWith(file, StringComparison.Ordinal)) && StyleCheck.AppliesTo(@case)))
        {
            if (await StyleCheck.MovedAsync(@case, styles, TestContext.Current.CancellationToken) is { } moved)
                restyled.Add(moved);
        }

        Assert.NotEmpty(restyled);
        Assert.Equal(
            Known.Where(name => styles.Any(style => name.EndsWith($", {style.Name}", StringComparison.Ordinal))),
            restyled.SelectMany(moved => moved).Select(verdict => verdict.Case.DisplayName).Order(StringComparer.Ordinal));
    }
}

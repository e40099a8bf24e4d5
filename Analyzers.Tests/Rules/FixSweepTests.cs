using MemTrace.Analyzers.Tests.Corpus;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>What is offered for the findings of the corpus, a sample of its cases: programs that no fix was written for.</summary>
public sealed class FixSweepTests
{
    /// <summary>Of all areas alike, the slow programs last.</summary>
    public static TheoryData<string> Cases => SlowRows.AfterFirst(200, FixSweep.Sample().OrderBy(SlowCases.Include).ThenBy(item => item.Number % 1009).Select(item => item.DisplayName));

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Offer_AppliedToTheProgram_LeavesItBetter(string name)
    {
        var untouched = await FixSweep.OpenAsync(CorpusFile.Named(name));
        var before = await untouched.FindingsAsync();
        var problems = await untouched.ProblemsAsync();
        Assert.NotEmpty(before);
        foreach (var finding in before)
        {
            foreach (var action in await untouched.ActionsAsync(finding))
            {
                var workspace = untouched.Fork();
                await workspace.ApplyAsync(action);
                // A mark gives the duty to the callers: what they owe then is found there.
                await FixTest.AssertBetterAsync(workspace, finding.Id, before, problems, mayMove: action.EquivalenceKey is "MemTrace.HandOn" or "MemTrace.MT3002.Repeat" or "MemTrace.MT3005.Mark");
            }
        }
    }
}

using MemTrace.Analyzers.Tests.Programs;
using Xunit;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>What is offered for the findings of a sample of the stored programs: programs that no fix was written for.</summary>
[LongTest]
public sealed class FixSweepTests
{
    public static TheoryData<string> Cases => [.. StoredProgram.All.Sample(oneIn: 35).Where(program => program is { IsFaulty: true, Annotations: [] }).Select(program => program.Name)];

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Offer_AppliedToTheProgram_LeavesItBetterOrSaysWhyNot(string name)
    {
        var program = StoredProgram.Named(name);
        var untouched = await FixWorkspace.CreateAsync([program.Source], allExceptions: program.Options.Values.Contains("all"));
        var before = await untouched.FindingsAsync();
        var problems = await untouched.ProblemsAsync();
        Assert.NotEmpty(before);
        foreach (var finding in before)
        {
            foreach (var action in await untouched.ActionsAsync(finding))
            {
                var workspace = untouched.Fork();
                await workspace.ApplyAsync(action);
                if (await workspace.WarningsAsync() is not [])
                {
                    Assert.Equal(program.Source, await workspace.TextAsync());
                    continue;
                }

                // A mark gives the duty to the callers: what they owe then is found there.
                await FixTest.AssertBetterAsync(workspace, finding.Id, before, problems, mayMove: action.EquivalenceKey is "MemTrace.HandOn" or "MemTrace.Own" or "MemTrace.MT3002.Repeat" or "MemTrace.MT3005.Mark");
            }
        }
    }
}

using MemTrace.Analyzers.Holders.States;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Holders.Excuses;

/// <summary>Each excuse lets a correct program pass, and not its faulty twin.</summary>
[LongTest]
public sealed class ExcuseTests
{
    public static TheoryData<string> Correct => SampleOf(isCorrect: true);

    public static TheoryData<string> Faulty => SampleOf(isCorrect: false);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void EachExcuse_HasACorrectAndAFaultyProgram(bool isCorrect)
    {
        var graph = HolderRun.GraphOf(HolderRun.Project("App", ""));
        var excuses = new ExcuseList(new([], graph, new(graph, []), new(graph, [], []), new()));

        Assert.Equal(
            excuses.All.Concat(excuses.OfSampledFields).Select(excuse => excuse.Verdict.Excuse).Order(),
            ExcuseProgram
                .All.Values.Where(program => program.IsCorrect == isCorrect)
                .Select(program => program.Excuse)
                .Distinct()
                .Order()
        );
    }

    [Theory]
    [MemberData(nameof(Correct))]
    public async Task CorrectProgram_PassesByItsExcuse(string name)
    {
        var program = ExcuseProgram.All[name];
        var project = program.Compile(isGrowingOnly: true);

        var verdicts = HolderRun.In(project).SelectMany(holder => holder.Stores, (_, store) => store.Verdict).ToList();

        // What a cache does with its own entries is not listed.
        if (program.Excuse is "InternalRead" or "StorageItself" or "KeyOfEntry")
            Assert.Empty(verdicts);
        else
            Assert.Contains(program.Excuse, verdicts.Select(verdict => verdict.Excuse));
        if (verdicts.Exists(verdict => verdict.Excuse == program.Excuse && verdict.State == HolderState.Counted))
            Assert.Empty(
                verdicts.Where(verdict => verdict.State == HolderState.Undecided).Select(verdict => verdict.Excuse)
            );
        Assert.DoesNotContain(await AllAnalyzers.RunAsync(project, new([])), IsWarning);
    }

    [Theory]
    [MemberData(nameof(Faulty))]
    public async Task FaultyProgram_IsNoticed_WithAndWithoutGrowingOnly(string name)
    {
        var program = ExcuseProgram.All[name];
        foreach (var isGrowingOnly in new[] { true, false })
        {
            var project = program.Compile(isGrowingOnly);

            Assert.Contains(HolderRun.In(project), holder => holder.State >= HolderState.LeftToPaths);
            Assert.Contains(await AllAnalyzers.RunAsync(project, new([])), finding =>
                IsWarning(finding) || (program.Sign == '?' && finding.Id == "MT5001")
            );
        }
    }

    private static TheoryData<string> SampleOf(bool isCorrect) =>
        [
            .. from program in ExcuseProgram.All
            where program.Value.IsCorrect == isCorrect && ProgramSample.Includes(program.Key)
            select program.Key,
        ];

    private static bool IsWarning(Diagnostic finding) => finding.DefaultSeverity == DiagnosticSeverity.Warning;
}

using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Programs;
using MemTrace.Analyzers.Tests.Proof;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Levels;

/// <summary>The stored programs at the latest level. Their own tests run them at the default level, against <see cref="ReleasedFindings"/>.</summary>
public sealed class StoredProgramLevelTests
{
    /// <summary>Older levels take its queue for a possible free list.</summary>
    private const string ProvedAtLevel10 = "Evictions/VictimWaitsInUncountedQueue.Undecided";

    private static readonly Dictionary<string, StoredProgram> s_programs = StoredProgram
        .All.Concat(HolderProgramTests.Programs.Values)
        .Concat(CorrectProgramTests.Programs.Values)
        .Where(program => !program.Options.ContainsKey(AtLevel.Key))
        .ToDictionary(program => program.Name);

    public static TheoryData<string> Names =>
        [.. ReleasedFindings.Programs.Where(name => ProgramSample.Includes(name))];

    [Fact]
    public void EachRecordedProgram_IsStillStored() => Assert.Empty(ReleasedFindings.Programs.Except(s_programs.Keys));

    /// <summary>Many programs let a queue's consumer report, or report after an <c>await</c>. They are correct only below level 0.9.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GainsOnlyLateCounts_AndLosesNoFault(string name)
    {
        var program = s_programs[name];

        var findings = await program.AtLevel(AnalysisLevel.Latest.Name).AnalyzeAsync();

        Assert.Equal(
            name == ProvedAtLevel10 ? ["MT1010"] : [],
            ReleasedFindings.NewIn(program, findings).Where(id => id is not ("MT1006" or "MT5001"))
        );
        if (!program.Name.EndsWith(".Correct", StringComparison.Ordinal))
            Assert.DoesNotContain(ReleasedFindings.LostIn(program, findings), id => id != "MT5001");
    }
}

using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Programs;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Proof;

/// <summary>Runs the correct programs of the holder analysis through all rules, as a user's build does.</summary>
[LongTest]
public sealed class CorrectHolderProgramTests
{
    /// <summary>These have no uncounted holder, but a fault of another kind.</summary>
    private static readonly Dictionary<string, string[]> OtherFaults = new()
    {
        // No member reports the batches that the dictionary owns.
        ["Counts/IndexBesideAnOwnedDictionary.Correct"] = ["MT3004", "MT1006"],
    };

    public static TheoryData<string> Names =>
        [
            .. HolderProgramTests
                .Programs.Values.Sample()
                .Select(program => program.Name)
                .Where(name => name.EndsWith(".Correct", StringComparison.Ordinal)),
        ];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GetsNoFalseWarning(string name) =>
        Assert.Equal(
            OtherFaults.GetValueOrDefault(name, []),
            from finding in await HolderProgramTests.Programs[name].AnalyzeAsync()
            where finding.DefaultSeverity >= DiagnosticSeverity.Warning
            select finding.Id
        );
}

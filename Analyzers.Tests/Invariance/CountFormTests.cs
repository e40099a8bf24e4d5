using MemTrace.Analyzers.Tests.Holders;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Invariance;

/// <summary>A lost release is MT2001, and its correct twin has no warning, in every form that the code may take.</summary>
[LongTest]
public sealed class CountFormTests
{
    private const int FormsForEachSeed = 4;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, LongTests.Scale(100))];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Form_ChangesNoRule(int seed)
    {
        var random = new Random(seed);
        var program = CountedProgram.Pick(random);
        var forms = Enumerable.Range(0, FormsForEachSeed).Select(_ => CountForm.Pick(random)).Prepend(CountForm.Plain);
        foreach (var form in forms)
        {
            await AssertWarningsAsync([], program.Write(form, losesRelease: false));
            await AssertWarningsAsync(["MT2001"], program.Write(form, losesRelease: true));
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task ConstantThatIsOnlyAdded_IsALostRelease(int seed)
    {
        var random = new Random(seed);
        var form = CountForm.Pick(random) with { Added = 24, Subtracted = 8 };
        await AssertWarningsAsync(
            ["MT2001"],
            CountedProgram.Pick(random, asNumber: true).Write(form, losesRelease: false)
        );
    }

    private static async Task AssertWarningsAsync(string[] expected, string source)
    {
        var findings = await AllAnalyzers.RunAsync(HolderRun.Project("App", source), new([]));
        var warnings = findings
            .Where(finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning)
            .Select(finding => finding.Id);
        Assert.True(
            warnings.SequenceEqual(expected),
            $"Expected [{string.Join(' ', expected)}], but found:\n{string.Join('\n', findings)}\n{source}"
        );
    }
}

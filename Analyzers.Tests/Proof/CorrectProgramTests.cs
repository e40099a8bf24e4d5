using MemTrace.Analyzers.Tests.Programs;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Proof;

/// <summary>Correct programs that look faulty. Whether each is clean or undecided does not matter.</summary>
public sealed class CorrectProgramTests
{
    private static readonly string Folder = Path.Combine(Repository.Folder, "Analyzers.Tests", "Proof", "Programs");

    internal static readonly Dictionary<string, StoredProgram> Programs = Directory
        .GetFiles(Folder)
        .SelectMany(path => StoredProgram.Read(path, Folder))
        .ToDictionary(program => program.Name);

    public static TheoryData<string> Names => [.. Programs.Values.Sample().Select(program => program.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Program_GetsNoWarning(string name)
    {
        var findings = await Programs[name].AnalyzeAsync();

        Assert.DoesNotContain(findings, finding => finding.DefaultSeverity >= DiagnosticSeverity.Warning);
    }
}

using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Paths.Lowering;

/// <summary>Each snapshot has a method, a separator and the IR. Set MEMTRACE_UPDATE_SNAPSHOTS=1 to regenerate the IR.</summary>
public class SnapshotTests
{
    private const string Separator = "---\n";

    private static readonly string Folder = Path.Combine(
        Repository.Folder,
        "Analyzers.Tests",
        "Paths",
        "Lowering",
        "Snapshots"
    );

    public static TheoryData<string> Files =>
        new(new DirectoryInfo(Folder).GetFiles("*.txt").Select(file => file.Name));

    [Theory]
    [MemberData(nameof(Files))]
    public void The_IR_matches_the_snapshot(string file)
    {
        var path = Path.Combine(Folder, file);
        var source = File.ReadAllText(path).Split(Separator)[0];
        var (compilation, _) = TestCompilation.Create($"public class Subject {{ {source} }}");
        Assert.DoesNotContain(compilation.GetDiagnostics(TestContext.Current.CancellationToken), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );

        var member = TestLowering.For(compilation).Lower("M");
        var actual = source + Separator + IrText.Of(member.Body);
        for (var i = 0; i < member.Nested.Count; i++)
            actual += "\n" + IrText.Of(member.Nested[i].Callee.Body!);

        if (Environment.GetEnvironmentVariable("MEMTRACE_UPDATE_SNAPSHOTS") == "1")
            File.WriteAllText(path, actual);
        Assert.Equal(File.ReadAllText(path), actual);
    }
}

using System.Text;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Baselines;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using MemTrace.Tool.Reports;
using MemTrace.Tour.Sdk;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using static MemTrace.Tool.Tests.CheckedSources;

namespace MemTrace.Tool.Tests;

public sealed class BaselineTests : IDisposable
{
    private const string Leak = "System.Buffers.ArrayPool<byte>.Shared.Rent(1);";

    private readonly TemporaryFolder _folder = new();

    private string BaselinePath => Path.Combine(_folder.Path, BaselineFile.Name);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("public class C<T> { public void M<U>(ref T a, U[] b, (int, string?) c) { LEAK } }")]
    [InlineData("public class C { public C() { LEAK } }")]
    [InlineData("public class C { static C() { LEAK } }")]
    [InlineData("public class C { public int P { get { LEAK return 0; } } }")]
    [InlineData("public class C { public int this[int i] { set { LEAK } } }")]
    [InlineData("public class C { public Action A = () => { LEAK }; }")]
    [InlineData("public class C { public void M() { Local(); void Local() { LEAK } } }")]
    [InlineData("public class C : IComparer<int> { int IComparer<int>.Compare(int a, int b) { LEAK return 0; } }")]
    [InlineData("public class C { public static implicit operator int(C c) { LEAK return 0; } }")]
    [InlineData("public partial class C { public partial void M(); public partial void M() { LEAK } }")]
    [InlineData("public static class C { extension(string s) { public void M() { LEAK } } }")]
    [InlineData("public unsafe class C { public void M(delegate*<int> f) { LEAK } }")]
    [InlineData("file class C { public void M() { LEAK } }")]
    [InlineData("LEAK")]
    public async Task An_entry_hides_an_error_after_its_lines_have_moved(string pattern)
    {
        var source = pattern.Replace("LEAK", Leak);
        var written = Write(await CheckAsync(Enforced(source)));

        var baseline = CSharpSyntaxTree.ParseText(
            File.ReadAllText(BaselinePath),
            TestCompilation.ParseOptions,
            BaselinePath,
            cancellationToken: TestContext.Current.CancellationToken
        );
        var after = await CheckAsync(
            Enforced($"\n\n{source}")
                .AddSyntaxTrees(baseline, TestCompilation.Create(Leaking("New"), PathOf("New.cs")).Tree)
        );

        Assert.Equal(0, written.ExitCodeFor(FailOn.Warning));
        Assert.Empty(after.Problems);
        Assert.Equal(
            [(("MT2001", "M:New.M"), false), (Entries().Single().Key, true)],
            after.Findings.Select(finding => (finding.CountedAs!.Value, finding.IsSuppressed))
        );

        CSharpCompilation Enforced(string text)
        {
            var compilation = Compile(text);
            var kind = pattern is "LEAK" ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary;
            return compilation.WithOptions(
                compilation
                    .Options.WithOutputKind(kind)
                    .WithSpecificDiagnosticOptions([new("MT2001", ReportDiagnostic.Error)])
            );
        }
    }

    [Fact]
    public async Task The_total_says_how_many_warnings_were_added()
    {
        Assert.StartsWith(
            "2 warnings added to the baseline, 0 left, ",
            Words.Total(Write(await LeaksAsync("net11.0", "A", "B")))
        );
        Assert.StartsWith("0 warnings, ", Words.Total(Write(await LeaksAsync("net11.0", "A", "B"))));
    }

    [Fact]
    public async Task Drops_fixed_entries_keeps_justifications_and_deletes_an_empty_file()
    {
        Write(await LeaksAsync("net11.0", "A", "B"));
        File.WriteAllText(BaselinePath, File.ReadAllText(BaselinePath).Replace("\"Baseline\"", "\"Reviewed\""));

        var result = Write(await LeaksAsync("net11.0", "B", "C"));

        Assert.Equal(
            [("M:B.M", true), ("M:C.M", false)],
            Entries().Select(entry => (entry.Member, entry.Attribute.Contains("Reviewed")))
        );
        Assert.Equal("MemTrace.Baseline.cs: 2 suppressions, 1 added, 1 dropped.", Assert.Single(result.Notes));

        Write(await LeaksAsync("net11.0"));
        Assert.False(File.Exists(BaselinePath));
    }

    [Fact]
    public async Task Keeps_the_encoding_and_the_line_endings()
    {
        Write(await LeaksAsync("net11.0", "A"));
        File.WriteAllText(BaselinePath, File.ReadAllText(BaselinePath).ReplaceLineEndings("\r\n"), Encoding.Unicode);
        var before = File.ReadAllBytes(BaselinePath);

        Write(await LeaksAsync("net11.0", "A", "B"));

        Assert.Equal(2, Entries().Count);
        Assert.Equal(before, File.ReadAllBytes(BaselinePath)[..before.Length]);
    }

    [Fact]
    public async Task Refuses_a_justification_in_a_code_page()
    {
        var leaks = await LeaksAsync("net11.0", "A");
        Write(leaks);
        var edited = File.ReadAllText(BaselinePath).Replace("\"Baseline\"", "\"Geprüft\"");
        File.WriteAllText(BaselinePath, edited, Encoding.Latin1);

        Assert.Contains("Save it as UTF-8", Assert.Throws<BadInputException>(() => Write(leaks)).Message);
    }

    [Fact]
    public async Task Keeps_the_entries_of_a_framework_until_it_is_checked_or_gone()
    {
        Write(await LeaksAsync("net8.0", "Both", "Old"), await LeaksAsync("net11.0", "Both", "New"));
        var clean = await LeaksAsync("net11.0");

        Write(App(clean) with { OmitsFrameworks = true });
        Assert.Equal(["M:Both.M", "M:Old.M"], Entries().Select(entry => entry.Member));

        Write(clean);
        Assert.Empty(Entries());
    }

    [Fact]
    public async Task Keeps_the_entries_of_a_project_that_was_not_checked_in_full()
    {
        File.WriteAllText(App().Path, "");
        Write(await LeaksAsync("net11.0", "A"));
        var (before, clean) = (File.ReadAllText(BaselinePath), await LeaksAsync("net11.0"));

        Write(App(clean) with { Problems = [new("some code does not compile", [])] });
        Write(App(clean with { IsAnnotated = false }));
        Write(App(clean) with { Path = Path.Combine(_folder.Path, "SameFolder.csproj") });

        Assert.Equal(before, File.ReadAllText(BaselinePath));
    }

    [Theory]
    [InlineData("class Mine { }")]
    [InlineData("[assembly: System.CLSCompliant(true)]")]
    [InlineData("#pragma warning disable")]
    [InlineData("/* open")]
    public async Task Leaves_a_file_with_other_content_alone(string content)
    {
        File.WriteAllText(BaselinePath, content);
        var target = await LeaksAsync("net11.0", "A");

        Assert.Contains("has more than SuppressMessage", Assert.Throws<BadInputException>(() => Write(target)).Message);
        Assert.Equal(content, File.ReadAllText(BaselinePath));
    }

    [Fact]
    public async Task Names_a_merge_conflict_with_its_line()
    {
        const string Content = "// Known warnings\n<<<<<<< HEAD\n=======\n>>>>>>> topic\n";
        File.WriteAllText(BaselinePath, Content);
        var target = await LeaksAsync("net11.0", "A");

        Assert.Contains(
            "has a merge conflict at line 2",
            Assert.Throws<BadInputException>(() => Write(target)).Message
        );
        Assert.Equal(Content, File.ReadAllText(BaselinePath));
    }

    [Fact]
    public async Task Shows_the_warnings_that_it_newly_accepts()
    {
        Write(await LeaksAsync("net11.0", "Old"));

        var result = Write(await LeaksAsync("net11.0", "Old", "New")) with { Folder = Folder };

        Assert.Matches(
            @"^Added to the baseline:\n  App/Reader.cs\(2,\d+\): MT2001: .*\n\n",
            TextOf(output => new TextReport(output, Folder, hasColors: false).Finish(result, listsUndecided: false))
        );
        Assert.Contains(
            "## Added to the baseline\n\n- App/Reader.cs(2,",
            TextOf(output => MarkdownReport.Write(result, listsUndecided: false, output))
        );
    }

    private static string Leaking(string type) => $"public class {type} {{ public void M() {{ {Leak} }} }}";

    private static Task<TargetResult> LeaksAsync(string framework, params string[] types) =>
        CheckAsync(Compile(string.Join('\n', types.Select(Leaking))), framework);

    private ProjectResult App(params TargetResult[] targets) => new(Path.Combine(_folder.Path, "App.csproj"), targets);

    private SolutionResult Write(params TargetResult[] targets) => Write(App(targets));

    private SolutionResult Write(ProjectResult project) => Baseline.Write(new(_folder.Path, [project], []));

    private List<BaselineEntry> Entries() => BaselineFile.Read(BaselinePath);
}

using MemTrace.Explain;

namespace MemTrace.Analyzers.Tests.Tools;

public sealed class ExplainCommandTests : IDisposable
{
    private const string Source = """
        public abstract class Reader
        {
            public void Read(bool skip)
            {
                var copy = Take();
                if (skip)
                    return;
                Report(copy);
            }

            public int Count(List<int> list) => list.Count;
            public int Count(int[] array) => array.Count(item => item > 0);
            [TracksMemory] public abstract byte[] Take();
            public abstract void Report([ReportsMemory] byte[] copy);
        }
        """;

    private readonly string _path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void Prints_the_IR_the_paths_and_the_verdicts()
    {
        var text = Explain(Source, "Read", exitCode: 0);
        Assert.Contains("= Acquire", text);
        Assert.Contains("(line 5) ends clean: line 6 False", text);
        Assert.Contains("(line 5) ends open: line 6 True, line 7 Leave", text);
        Assert.Contains("is Unreported at line 5: line 6 True", text);
        Assert.Contains("Verdicts:\n  NotReportedOnEveryPath at line 5", text);
        Assert.Contains("checked:\n  NotReportedOnEveryPath at line 5", text);
    }

    [Fact]
    public void Prints_each_overload_and_no_findings_of_other_methods()
    {
        var text = Explain(Source, "Count", exitCode: 0);
        Assert.Contains("List<int>), line 11", text);
        Assert.Contains("(int[]), line 12", text);
        Assert.DoesNotContain("NotReported", text);
    }

    [Fact]
    public void Accepts_top_level_statements_and_a_file_without_attributes() =>
        Assert.Contains("has no copies", Explain("Console.WriteLine(); class C { void M() { } }", "M", exitCode: 0));

    [Theory]
    [InlineData(null, "Cannot read")]
    [InlineData("class C { void A() { } void B() { } }", "no method 'M' with a body. Its methods: A, B.")]
    [InlineData("class C { int M() => x; }", "(1,22): error CS0103")]
    public void Says_what_is_wrong_with_the_file(string? source, string message) =>
        Assert.Contains(message, Explain(source, "M", exitCode: 1));

    [Fact]
    public void Prints_the_usage_without_arguments() => Assert.StartsWith("Usage:", Run([], exitCode: 1));

    private string Explain(string? source, string method, int exitCode)
    {
        if (source is not null)
            File.WriteAllText(_path, source);
        return Run([_path, method], exitCode);
    }

    private static string Run(string[] args, int exitCode)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        Assert.Equal(exitCode, ExplainCommand.Run(args, output, error));
        Assert.Empty((exitCode == 0 ? error : output).ToString());
        return $"{output}{error}";
    }
}

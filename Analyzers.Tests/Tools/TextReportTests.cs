using MemTrace.Tool;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Reports;
using static MemTrace.Analyzers.Tests.Tools.CheckedSources;

namespace MemTrace.Analyzers.Tests.Tools;

public sealed class TextReportTests
{
    [Fact]
    public async Task A_counter_that_misses_a_copy_is_not_called_a_second_copy()
    {
        var result = await SolutionAsync(
            """
            public sealed class Sender
            {
                private readonly Queue<byte[]> _outbox = [];

                [CountsMemory]
                private long _bytes;

                public void Send(IShelf shelf) => _outbox.Enqueue(shelf.Get().ToArray());

                public void Sent() => _bytes -= _outbox.Dequeue().Length;
            }

            public interface IShelf
            {
                [LendsMemory]
                byte[] Get();
            }
            """
        );

        Assert.StartsWith("'Faulty' includes 1 counter.", Words.CountRemark(result));
    }

    [Fact]
    public async Task Prints_a_finding_once_with_its_line_and_steps_and_then_the_counts()
    {
        var target = await CheckAsync(Compile(Reader));
        var result = Solution(
            Project("App", target, target with { Framework = "net8.0" }),
            Project("Linked", target),
            Project("Old") with
            {
                Problems = [new("'dotnet restore' fails", ["1", "2", "3", "4", "5"])],
            }
        );

        Assert.Equal(
            $"""
            App/Reader.cs(12,22): warning MT2001: {target.Findings[0].Message}
                12 | var buffer = ArrayPool<byte>.Shared.Rent(2);
                   |              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
                 1. line 12: it comes from 'ArrayPool.Rent'
                 2. line 13: 'skip' is true
                 3. line 14: the path leaves here

            Old/Old.csproj: not checked
              'dotnet restore' fails:
                1
                2
                3
                and 2 more

            Project  Clean  Faulty  Undecided
            App          1       1          1
            Linked       1       1          1
            Old          -       -          -  not checked: 'dotnet restore' fails
            Total        2       2          2

            1 warning, 0 suggestions. Checked 2 of 3 projects.
            One finding can make several copies faulty. Rules that are turned off count too.
            Add --undecided to list the undecided copies.

            """,
            Print(result)
        );
    }

    [Fact]
    public async Task Lists_the_undecided_copies_after_the_faults() =>
        Assert.Matches(
            @"(?s)^App/Reader.cs\(12,22\): warning MT2001.*\nApp/Reader.cs\(7,9\): info MT5001",
            Print(await SolutionAsync(Reader), listsUndecided: true)
        );

    [Fact]
    public async Task Only_colors_add_escape_sequences_and_the_source_cannot()
    {
        var result = await SolutionAsync(Reader.Replace("Rent(2);", "Rent(2); // \e[2J"));

        Assert.DoesNotContain('\e', Print(result));
        Assert.Contains("\e[1;33mwarning MT2001\e[0m", Print(result, hasColors: true));
    }

    [Fact]
    public void Cuts_a_long_line_around_the_place()
    {
        var line = $"\t{new string('a', 500)}Rent{new string('b', 500)}";
        var (text, start, length) = Excerpt.Of(new("/A.cs", new(new(0, 501), new(0, 505)), line));

        Assert.Equal("Rent", text.Substring(start, length));
        Assert.Matches(@"^\.\.\.a{40}Rentb{116}\.\.\.$", text);
    }

    [Theory]
    [InlineData(null, "Checking App (2 of 2)\n")]
    [InlineData(30, "\r\e[K[##########----------] Checki\r\e[K")]
    public void Progress_is_a_line_in_a_log_and_a_bar_on_a_terminal(int? width, string expected) =>
        Assert.Equal(
            expected,
            TextOf(error =>
            {
                var terminal = new Terminal(TextWriter.Null, error) { Width = width };
                terminal.ShowProgress("Checking App", done: 1, total: 2);
                terminal.HideProgress();
            })
        );

    [Fact]
    public async Task Says_why_a_doubt_is_in_no_count()
    {
        const string Source = """
            public sealed class Sender(MemTrace.MemoryTrace trace)
            {
                private readonly System.Collections.Generic.Queue<byte[]> _frames = new();
                public void Add(byte[] frame) { _frames.Enqueue(frame); trace.Add(frame.Length); }
                public void Drop() { _frames.Dequeue(); trace.Subtract(System.Random.Shared.Next()); }
            }
            """;

        var text = Print(Solution(Project("App", await CheckAsync(Compile(Source)))), listsUndecided: true);

        Assert.Contains("info MT5001", text);
        Assert.Contains("adds no undecided place", text);
    }

    private static string Print(SolutionResult result, bool listsUndecided = false, bool hasColors = false) =>
        TextOf(output =>
        {
            var report = new TextReport(output, Folder, hasColors);
            foreach (var project in result.Projects)
                report.Add(project);
            report.Finish(result, listsUndecided);
        });
}

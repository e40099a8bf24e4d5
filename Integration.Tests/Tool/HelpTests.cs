using System.Text.RegularExpressions;

namespace MemTrace.Tool.Tests;

public sealed class HelpTests
{
    private static readonly string[] s_commands = ["init", "check", "measure", "fix", "map", "explain", "test"];

    public static TheoryData<string> Commands => [.. s_commands];

    [Fact]
    public async Task The_overview_has_each_command_with_an_example_in_the_order_of_use()
    {
        var help = await RunAsync("--help");

        Assert.Equal(s_commands, Section(help, "Commands").Select(line => line.Split(' ')[0]));
        Assert.Equal(s_commands, Section(help, "Examples").Select(line => line.Split(' ')[1]));
        Assert.Equal("012", string.Concat(Section(help, "Exit codes").Select(line => line[0]).Distinct()));
    }

    [Theory]
    [InlineData("init", "012")]
    [InlineData("check", "012")]
    [InlineData("measure", "02")]
    [InlineData("fix", "012")]
    [InlineData("map", "02")]
    [InlineData("explain", "02")]
    [InlineData("test", "012")]
    public async Task A_command_lists_its_exit_codes(string command, string codes) =>
        Assert.Equal(
            codes,
            string.Concat(Section(await RunAsync(command, "--help"), "Exit codes").Select(line => line[0]))
        );

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task The_examples_of_a_command_use_its_own_options(string command)
    {
        var help = await RunAsync(command, "--help");
        var options = Regex.Matches(string.Join('\n', Section(help, "Options")), "--[a-z-]+").Select(one => one.Value);

        Assert.All(Section(help, "Examples"), example =>
        {
            Assert.StartsWith($"memtrace {command}", example);
            var words = example.Split(' ').TakeWhile(word => word != "--");
            Assert.All(words.Where(word => word.StartsWith('-')), option => Assert.Contains(option, options));
        });
    }

    [Fact]
    public async Task Watch_is_described_by_what_it_adds() =>
        Assert.Matches("(?s)--watch .*annotated cache.*--measured <", await RunAsync("fix", "--help"));

    /// <summary>The entries of a section, without the lines on which a narrow terminal continues them.</summary>
    private static string[] Section(string help, string title)
    {
        var lines = help.Split('\n').SkipWhile(line => line != title + ":").Skip(1).TakeWhile(line => line != "");
        string[] entries = [.. lines.Where(line => line[2] != ' ').Select(line => line.Trim())];
        Assert.NotEmpty(entries);
        return entries;
    }

    private static Task<string> RunAsync(params string[] line) => ToolRun.OutputAsync(line, exitCode: 0);
}

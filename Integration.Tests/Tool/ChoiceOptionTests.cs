using System.CommandLine;
using MemTrace.Tool.Commands;

namespace MemTrace.Tool.Tests;

public sealed class ChoiceOptionTests
{
    private enum Format
    {
        Text,
        Html,
    }

    [Theory]
    [InlineData("", "map.html", "Html")]
    [InlineData("", "MAP.HTML", "Html")]
    [InlineData("", "map.json", "Text")]
    [InlineData("", null, "Text")]
    [InlineData("--format text", "map.html", "Text")]
    [InlineData("--format html", "map.txt", "Html")]
    public void WithoutTheOption_TheFilesEndingChoosesTheFormat(string arguments, string? file, string format)
    {
        var option = new ChoiceOption<Format>("--format", "The format.");

        Assert.Equal(format, option.Read(new RootCommand { option }.Parse(arguments), file).ToString());
    }
}

using System.Globalization;
using MemTrace.Analyzers.Tests.Rules;

namespace MemTrace.Manual.Tests;

/// <summary>The README starts with the commands that run the product, and with TiKV's bug on <c>EntryCache</c>.</summary>
public sealed class ReadmeOpeningTests
{
    private static readonly CodeBlock[] s_blocks = [.. CodeBlock.All.Where(block => block.Page == "README.md")];

    /// <summary><c>.ci/run</c> takes its test command from this block.</summary>
    [Fact]
    public void FirstBlock_RunsTheTourAndTheTests() =>
        Assert.Equal(
            ("sh", "dotnet run --project Samples/Tour\ndotnet test\n"),
            (s_blocks[0].Language, s_blocks[0].Text)
        );

    [Fact]
    public async Task FirstExample_GetsTheMessageAndTheFixThatItShows()
    {
        var (source, message, diff) = (First("csharp"), First("text"), First("diff").Split('\n'));
        var workspace = await FixWorkspace.CreateAsync([source]);

        var finding = Assert.Single(await workspace.FindingsAsync());
        await workspace.FormatAllAsync();

        var start = finding.Location.GetLineSpan().StartLinePosition;
        var text = finding.GetMessage(CultureInfo.InvariantCulture);
        Assert.Equal("MT1003", finding.Id);
        Assert.Contains("'EntryCache.CopyRange'", text);
        Assert.Equal($"Applier.cs({start.Line + 1},{start.Character + 1}): error MT1003: {text}\n", message);
        Assert.Equal(source.Replace(diff[0][1..], diff[1][1..]), await workspace.TextAsync());
    }

    private static string First(string language) => s_blocks.First(block => block.Language == language).Text;
}

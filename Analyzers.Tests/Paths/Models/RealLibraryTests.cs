using MemTrace.Analyzers.Paths.Models;

namespace MemTrace.Analyzers.Tests.Paths.Models;

/// <summary>Compares the models with the .NET libraries by running the lines of <c>Snippets.txt</c> on both.</summary>
[LongTest]
public class RealLibraryTests
{
    private static readonly string[] NotComparable =
    [
        // These end the process.
        "Environment.Exit|FailFast",
        "Environment.FailFast",
        // Lowering turns list[i] into an Item instruction before it looks for a model.
        "Lists.get_Item",
        // This says only whose memory the result is.
        "ArrayBufferWriter.GetSpan|GetMemory",
    ];

    private static readonly string[] Lines =
    [
        .. File.ReadLines(Path.Combine(Repository.Folder, "Analyzers.Tests", "Paths", "Models", "Snippets.txt"))
            .Where(line => line is [not '#', ..]),
    ];

    private static readonly Lazy<ILookup<string, SnippetRun>> Runs = new(() => SnippetRun.All([.. Lines.Select(Code)]));

    public static TheoryData<string> Snippets => new(Lines);

    [Theory]
    [MemberData(nameof(Snippets))]
    public void The_engine_agrees_with_the_library(string line)
    {
        var runs = Runs.Value[Code(line)];
        Assert.Contains(runs, run => run.Real is not null);
        Assert.All(runs, run =>
        {
            Assert.False(run.Seen.Effort.RanOutOfBudget);
            Assert.True(run.Real is null || run.Matches.Contains(true), $"No path gives the real result: {line}");
            Assert.True(line.StartsWith('~') || !run.Matches.Contains(false), $"A path gives another result: {line}");
        });
    }

    [Fact]
    public void Every_comparable_row_is_entered_by_a_snippet()
    {
        var entered = Runs.Value.SelectMany(runs => runs).SelectMany(run => run.Seen.Coverage.Entered.Keys).ToHashSet();

        // A "counted" row runs only for a collection that a counter measures.
        var missed = ModelTable.Shipped.Models.Where(model =>
            !model.Header.StartsWith("counted ", StringComparison.Ordinal) && !entered.Contains(model.Callee.Body!)
        );
        Assert.Equal(NotComparable.Order(), missed.Select(model => model.Callee.Name).Order());
    }

    private static string Code(string line) => line.TrimStart('~');
}

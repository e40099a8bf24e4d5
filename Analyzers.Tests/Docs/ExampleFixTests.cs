using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Analyzers.Tests.Docs;

public sealed class ExampleFixTests
{
    public static TheoryData<string> FaultyExamples =>
        [
            .. CodeBlock
                .All.Where(block =>
                    block
                        is {
                            Language: "csharp",
                            Page: "README.md"
                                or "docs/runtime.md"
                                or "docs/holders.md"
                                or "docs/getting-started.md"
                                or "docs/counters.md"
                                or "docs/pools.md"
                        }
                )
                .Where(block => ExpectedFindings.In(block.Text).Length > 0)
                .Select(block => block.Name),
        ];

    [Theory]
    [MemberData(nameof(FaultyExamples))]
    public async Task IntroductoryExample_IsFixedInOneRun(string name)
    {
        FixWorkspace workspace = await FixWorkspace.CreateAsync([CodeBlock.Named(name).Text]);
        Assert.NotEmpty(await workspace.FindingsAsync());

        await workspace.FormatAllAsync();

        Assert.Empty(await workspace.FindingsAsync());
    }

    [Fact]
    public async Task ReadmeExample_GetsTheFixThatItShows()
    {
        string Block(string language) =>
            CodeBlock.All.Single(block => block.Page == "README.md" && block.Language == language).Text;
        IEnumerable<string> linesAfterFix = Block("diff").TrimEnd().Split('\n').Select(line => line[1..]);
        FixWorkspace workspace = await FixWorkspace.CreateAsync([Block("csharp")]);

        await workspace.FormatAllAsync();

        Assert.Contains(string.Join('\n', linesAfterFix), await workspace.TextAsync());
    }
}

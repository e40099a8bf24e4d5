using MemTrace.Analyzers.Tests.Rules;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Manual.Tests;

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
                                or "docs/reference/runtime/entry-cache.md"
                                or "docs/rules/MT1007.md"
                                or "docs/rules/MT1010.md"
                                or "docs/rules/MT2008.md"
                                or "docs/reference/pools/analyzer.md"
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
}

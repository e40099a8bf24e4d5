using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Manual.Tests;

public sealed class ExampleTests
{
    public static TheoryData<string> Examples =>
        [.. CodeBlock.All.Where(block => block.Language == "csharp").Select(block => block.Name)];

    public static TheoryData<string> SourceRules =>
        [.. AllAnalyzers.Severities.Keys.Where(id => !id.StartsWith("MT4", StringComparison.Ordinal))];

    [Theory]
    [MemberData(nameof(Examples))]
    public async Task Example_CompilesAndGetsTheFindingsInItsComments(string name)
    {
        string source = CodeBlock.Named(name).Text;
        Dictionary<string, string> options = new() { ["build_property.MemTracePools"] = "true" };
        if (source.Contains("// .editorconfig: memtrace.exceptions = all", StringComparison.Ordinal))
            options["memtrace.exceptions"] = "all";
        if (source.Contains("// With MemTraceBufferCollections", StringComparison.Ordinal))
            options["build_property.MemTraceBufferCollections"] = "true";

        var findings = await AllAnalyzers.RunAsync(
            UserProgram.Compile(source),
            new AnalyzerOptions([], new TestOptions(options))
        );

        ExpectedFindings.AssertMatch(source, findings);
    }

    [Theory]
    [MemberData(nameof(SourceRules))]
    public void RulePage_ShowsItsRuleAndACorrection(string id)
    {
        string[] Findings(string heading) =>
            ExpectedFindings.In(
                CodeBlock.All.Single(block => block.Page == $"docs/rules/{id}.md" && block.Heading == heading).Text
            );

        Assert.Single(Findings("Example"), finding => finding.StartsWith(id, StringComparison.Ordinal));
        Assert.Empty(Findings("Corrected"));
    }
}

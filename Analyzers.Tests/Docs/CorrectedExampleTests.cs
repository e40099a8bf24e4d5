using System.Reflection;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Docs;

/// <summary>Runs the examples against the real runtime, and checks what they leave in the trace.</summary>
public sealed class CorrectedExampleTests
{
    public static TheoryData<string> Corrections =>
        [
            .. CodeBlock
                .All.Where(block => block is { Heading: "Corrected", Language: "csharp" })
                .Where(block => block.Text.Contains("MemoryTrace", StringComparison.Ordinal))
                .Select(block => block.Name),
        ];

    [Theory]
    [MemberData(nameof(Corrections))]
    public async Task Correction_CountsTheCopyOnceAndReleasesIt(string name)
    {
        using var run = new ExampleRun();

        await run.CallEveryMethodAsync(CodeBlock.Named(name).Text);

        // The cache still holds the payload, so only the copy's records belong in this node.
        Assert.InRange(run.Trace.PeakBytes, 1, ExampleRun.PayloadBytes / 10);
        Assert.Equal(0, run.Trace.TotalBytes);
        Assert.Empty(run.Cache.OutstandingCopies());
    }

    [Fact]
    public async Task ReportingTheByteCount_CountsSharedPayloadAgainAndLeaksTheCopy()
    {
        using var run = new ExampleRun();

        await run.CallEveryMethodAsync(
            """
            public sealed class Applier(EntryCache cache, MemoryTrace trace)
            {
                public void Apply(long first, long end) => trace.Add(cache.CopyRange(first, end).TotalBytes);
            }
            """
        );

        Assert.True(run.Trace.PeakBytes > ExampleRun.PayloadBytes);
        Assert.Single(run.Cache.OutstandingCopies());
    }

    [Fact]
    public void FirstExampleOfTheRuntime_LeavesNothingInTheTrace()
    {
        string source = CodeBlock.All.First(block => block.Page == "docs/reference/runtime/entry-cache.md").Text;
        Compilation program = CodeBlock.Compile(source + "cache.Dispose(); return (int)root.TotalBytes;");

        MethodInfo main = ExampleRun.Load(program).EntryPoint!;

        Assert.Equal(0, main.Invoke(null, [Array.Empty<string>()]));
    }
}

using System.Reflection;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Manual.Tests;

/// <summary>Runs the examples against the real runtime, and checks what they leave in the trace.</summary>
public sealed class CorrectedExampleTests
{
    public static TheoryData<string> Corrections => CorrectionsWith("EntryCache");

    public static TheoryData<string> Downloads => CorrectionsWith("class Download");

    [Theory]
    [MemberData(nameof(Corrections))]
    public async Task Correction_CountsTheCopyOnceAndReleasesIt(string name)
    {
        using var run = new ExampleRun();

        await run.CallEveryMethodAsync(CodeBlock.Named(name).Text);

        // The cache still holds the payload, so only the copy's records belong in this node.
        Assert.InRange(run.Trace.PeakBytes, 1, ExampleRun.PayloadBytes / 10);
        Assert.Equal(0, run.Trace.TotalBytes);
        Assert.Empty(run.Cache.Trace.FindLeaks().Copies);
    }

    [Theory]
    [MemberData(nameof(Downloads))]
    public void CorrectedDownload_IsInTheTraceWhileItSends(string name)
    {
        string example = CodeBlock.Named(name).Text;
        string send = example.Contains("SendAsync", StringComparison.Ordinal)
            ? "SendAsync(key, peer).Wait()"
            : "Send(key, peer)";
        string source = $$"""
            var trace = new MemoryTrace("test");
            var (key, peer) = ("logo", new Peer(trace));
            new Download(new Blobs(), trace).{{send}};
            return trace.TotalBytes == 0 ? (int)peer.Counted : -1;
            class Blobs : IBlobCache { public byte[] Read(string key) => new byte[100]; }
            class Peer(MemoryTrace trace) : MemoryStream
            {
                public long Counted;
                public override void Write(byte[] bytes, int offset, int count) => Counted = trace.TotalBytes;
            }
            {{example}}
            """;

        MethodInfo main = ExampleRun.Load(UserProgram.Compile(source)).EntryPoint!;

        Assert.Equal(100, main.Invoke(null, [Array.Empty<string>()]));
    }

    [Fact]
    public void NoCorrection_CountsInANumberThatNothingReads() =>
        Assert.DoesNotContain(CodeBlock.All, block =>
            block.Heading == "Corrected" && block.Text.Contains("[CountsMemory]", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(
        "MT1010",
        "new Outbox(new Pages(), trace)",
        "1",
        "class Pages : IPageCache { public Page Get(int id) => new(1, new byte[100]); }"
    )]
    [InlineData("MT1011", "new Inbox(trace)", "new byte[100]", "")]
    public void CorrectedHolder_IsInTheTraceWhileItHasTheBytes(
        string rule,
        string holder,
        string argument,
        string types
    )
    {
        string source = $$"""
            var trace = new MemoryTrace("test");
            var holder = {{holder}};
            holder.Add({{argument}});
            long held = trace.TotalBytes;
            holder.Drop();
            return trace.TotalBytes == 0 ? (int)held : -1;
            {{types}}
            {{CodeBlock.Under($"docs/rules/{rule}.md", "Corrected").Single()}}
            """;

        MethodInfo main = ExampleRun.Load(UserProgram.Compile(source)).EntryPoint!;

        Assert.Equal(100, main.Invoke(null, [Array.Empty<string>()]));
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
        Assert.Single(run.Cache.Trace.FindLeaks().Copies);
    }

    [Fact]
    public void FirstExampleOfTheRuntime_LeavesNothingInTheTrace()
    {
        string source = CodeBlock.All.First(block => block.Page == "docs/reference/runtime/entry-cache.md").Text;
        Compilation program = UserProgram.Compile(source + "cache.Dispose(); return (int)root.TotalBytes;");

        MethodInfo main = ExampleRun.Load(program).EntryPoint!;

        Assert.Equal(0, main.Invoke(null, [Array.Empty<string>()]));
    }

    private static TheoryData<string> CorrectionsWith(string code) =>
        [
            .. CodeBlock
                .All.Where(block => block is { Heading: "Corrected", Language: "csharp" })
                .Where(block => block.Text.Contains(code, StringComparison.Ordinal))
                .Select(block => block.Name),
        ];
}

using MemTrace.Analyzers.Rules.Configuration;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Rules;

/// <summary>A project with <c>MemTraceRequiresCache</c>. Each one references the runtime, whose annotations are not its own.</summary>
public sealed class MT4004Tests
{
    private const string Cache = """
        namespace Tiles;
        public class TileCache
        {
            private long _bytes;
            public byte[] Get(int id) => new byte[_bytes++];
            public bool TryGet(int id, out byte[] tile) => (tile = Get(id)).Length > 0;
        }
        """;

    [Theory]
    [InlineData("")]
    [InlineData("CountsMemory ; Tiles.TileCache._bytes")]
    [InlineData("# LendsMemory ; Tiles.TileCache.Get")]
    [InlineData("LendsMemory ; Maps.ImageStore.Get")]
    public async Task WithoutALenderThatResolves_ItIsReported(string lines) =>
        Assert.Equal(DiagnosticSeverity.Error, Assert.Single(await RunAsync(Cache, lines)).Severity);

    [Theory]
    [InlineData("LendsMemory(GrowingOnly = true) ; Tiles.TileCache.Get")]
    [InlineData("LendsMemory ; Tiles.TileCache.TryGet ; #tile")]
    [InlineData("TracksMemory ; System.IO.MemoryStream.ToArray")]
    public async Task LineThatResolves_IsEnough(string line) => Assert.Empty(await RunAsync(Cache, line));

    [Theory]
    [InlineData("public byte[] Get", "[LendsMemory] public byte[] Get", 0)]
    [InlineData("out byte[]", "[TracksMemory] out byte[]", 0)]
    [InlineData("private long", "[CountsMemory] private long", 1)]
    public async Task Attribute_IsEnoughIfItNamesACache(string before, string after, int findings) =>
        Assert.Equal(findings, (await RunAsync(Cache.Replace(before, after), "")).Count);

    [Fact]
    public async Task LineFromAPackage_IsNotTheProjectsOwn() =>
        Assert.Single(
            await RunAsync(Cache, "LendsMemory ; Tiles.TileCache.Get", folder: "/packages/vendor/1.0.0/build")
        );

    [Fact]
    public async Task Severity_ComesFromTheBuild()
    {
        Assert.Equal(DiagnosticSeverity.Warning, Assert.Single(await RunAsync(Cache, "", "Warning")).Severity);
        Assert.Empty(await RunAsync(Cache, "", severity: ""));
    }

    private static async Task<IReadOnlyList<Diagnostic>> RunAsync(
        string source,
        string lines,
        string severity = "Error",
        string folder = "/App"
    )
    {
        Dictionary<string, string> properties = new()
        {
            ["build_property._MemTraceGateSeverity"] = severity,
            ["build_property.MemTraceRequiresCache"] = "true",
        };
        var options = new AnalyzerOptions(
            [new TextFile($"{folder}/MemTrace.Annotations.txt", lines)],
            new TestOptions(properties)
        );
        var findings = await UserProgram
            .Compile(source)
            .WithAnalyzers([new MT4004UncheckedProject()], options)
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.All(findings, finding => Assert.Equal("MT4004", finding.Id));
        return findings;
    }
}

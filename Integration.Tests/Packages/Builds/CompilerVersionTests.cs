using MemTrace.Analyzers.Generator;
using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Packages.Tests.Builds;

public sealed class CompilerVersionTests
{
    [Theory, LongTest]
    [InlineData("roslyn4.11", "Default", "warning MEMTRACE02", "4.11")]
    [InlineData("roslyn5.0", "Enforce", "error MT4004", "5.0")]
    [InlineData("roslyn5.9", "Strict", "error MT4004", "5.9")]
    [InlineData("", "All", "warning MEMTRACE02", "3 or earlier")]
    public async Task OldCompiler_IsNamedInTheMessage(string version, string mode, string code, string shown)
    {
        BuildMessage message = Assert.Single(await BuildAsync(version, mode));

        Assert.Equal(code, message.Code);
        Assert.Contains(
            $"the compiler is Roslyn {shown}, and MemTrace needs 5.12",
            message.Text,
            StringComparison.Ordinal
        );
    }

    [Theory, LongTest]
    [InlineData("roslyn5.12", "Enforce", "")]
    [InlineData("roslyn10.0", "Enforce", "")]
    [InlineData("roslyn4.8", "None", "")]
    [InlineData("roslyn4.8", "Enforce", "<DesignTimeBuild>true</DesignTimeBuild>")]
    [InlineData("", "Enforce", "<Language>F#</Language>")]
    public async Task NewCompilerOrNothingToCheck_IsSilent(string version, string mode, string properties) =>
        Assert.Empty(await BuildAsync(version, mode, properties));

    [Fact]
    public Task AttributesForOldCompilers_AreThoseOfTheRuntime() =>
        GeneratedText.IsCurrentAsync(Path.Combine(Repository.Folder, "CodeFixes/buildTransitive/Attributes.g.cs"), _ =>
            AttributeSources.OfAll()
        );

    private static Task<BuildMessage[]> BuildAsync(string version, string mode, string properties = "") =>
        BareProject.BuildAsync(
            $"<CompilerApiVersion>{version}</CompilerApiVersion><MemTraceAnalysisMode>{mode}</MemTraceAnalysisMode>{properties}"
        );
}

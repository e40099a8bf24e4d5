using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Coverage;
using MemTrace.Tool.Explain;

namespace MemTrace.Analyzers.Tests.Tools;

/// <summary>Each project that the SDK loads takes seconds, so few of these tests load one.</summary>
public sealed class CoverageCommandTests : IDisposable
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>net10.0</TargetFramework>
          </PropertyGroup>
          <Target Name="Warn" BeforeTargets="CoreCompile">
            <Warning Text="A warning does not keep a project from loading." />
          </Target>
        </Project>
        """;

    private const string Source = """
        using System.Buffers;

        public abstract partial class Reader
        {
            public void Clean() => ArrayPool<byte>.Shared.Return(ArrayPool<byte>.Shared.Rent(1));
            public void Faulty() => Take();
            public abstract byte[] Take();

            // This compiles only if the generators of the project run.
            [System.Text.RegularExpressions.GeneratedRegex("a")]
            private static partial System.Text.RegularExpressions.Regex Pattern();
        }
        """;

    private readonly UserFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact, LongTest]
    public async Task Checks_a_solution_without_MemTrace_and_leaves_its_files_alone()
    {
        _folder.Write("All.slnx", """<Solution><Project Path="App/App.csproj" /></Solution>""");
        _folder.Write("App/App.csproj", Project);
        _folder.Write("App/Reader.cs", Source);
        _folder.Write("App/.editorconfig", "[*.cs]\ndotnet_diagnostic.MT1001.severity = none");
        _folder.Write("MemTrace.Annotations.txt", "TracksMemory ; Reader.Take");
        var before = Files();

        var text = await RunAsync(0, _folder.Path, "--pools", "--annotations", PathOf("MemTrace.Annotations.txt"));

        Assert.Collection(
            text.TrimEnd().Split('\n'),
            line => Assert.Equal("App: 1 clean, 1 faulty, 0 undecided", line),
            line => Assert.Contains("Reader.cs(6,29): faulty MT1001 (suppressed): 'Take()'", line)
        );
        Assert.Equal(before, Files());
    }

    [Fact, LongTest]
    public async Task Explain_uses_the_settings_of_a_project_that_has_MemTrace()
    {
        var settings = $"""
            <PropertyGroup><MemTracePools>true</MemTracePools></PropertyGroup>
            <ItemGroup><Analyzer Include="NotBuilt/MemTrace.Analyzers.dll" /></ItemGroup>
            <Import Project="{Repository.Folder}/CodeFixes/buildTransitive/MemTrace.Analyzers.targets" />
            """;
        _folder.Write("App.csproj", Project.Replace("</Project>", $"{settings}</Project>"));
        _folder.Write(
            "Reader.cs",
            """
            public abstract class Reader
            {
                public void Read()
                {
                    System.Buffers.ArrayPool<byte>.Shared.Rent(1);
                    Take();
                }

                [MemTrace.TracksMemory] public abstract string Take();
            }
            """
        );

        var text = await ToolRun.OutputAsync(ExplainCommand.RunAsync, [PathOf("App.csproj"), "Reader.Read"], 0);

        Assert.Contains("NotReleasedOnEveryPath at line 5", text);
        Assert.Contains("NeverReported at line 6", text);
    }

    [Fact]
    public async Task Gives_the_cause_if_a_project_does_not_restore()
    {
        _folder.Write("App.csproj", "<Project");
        var text = await RunAsync(1, _folder.Path);
        Assert.StartsWith("'dotnet restore' fails for", text);
        Assert.Contains("MSB4025", text);
    }

    [Fact, LongTest]
    public async Task Gives_the_cause_if_the_generator_of_a_project_does_not_build()
    {
        var reference =
            """<ProjectReference Include="../Gen/Gen.csproj" OutputItemType="Analyzer" ReferenceOutputAssembly="false" />""";
        _folder.Write("App/App.csproj", Project.Replace("</Project>", $"<ItemGroup>{reference}</ItemGroup></Project>"));
        _folder.Write("Gen/Gen.csproj", Project);
        _folder.Write("Gen/Gen.cs", "class Gen : Missing;");
        using var error = new StringWriter();

        Assert.Equal(1, await CoverageCommand.RunAsync([PathOf("App")], TextWriter.Null, error));
        Assert.Matches(@"^'dotnet build' fails for .*App.csproj':\nerror CS0246", error.ToString());
    }

    [Theory]
    [InlineData("Missing.sln", "does not exist")]
    [InlineData("Text/Notes.txt", "is not a solution or a C# project")]
    [InlineData("Text", "has no solution and no C# project")]
    [InlineData("Two", "has A.csproj, B.csproj. Name one of them")]
    public async Task Says_what_is_wrong_with_the_path(string path, string message)
    {
        foreach (var file in new[] { "Text/Notes.txt", "Two/A.csproj", "Two/B.csproj" })
            _folder.Write(file, "");
        Assert.Contains(message, await RunAsync(1, PathOf(path)));
    }

    [Theory]
    [InlineData("MemTrace.Annotations.txt", "Cannot read")]
    [InlineData("nuget.config", "Rename it to 'MemTrace.Annotations.txt'")]
    public async Task Says_what_is_wrong_with_the_annotation_file(string file, string message) =>
        Assert.Contains(message, await RunAsync(1, _folder.Path, "--annotations", PathOf(file)));

    [Fact]
    public async Task Prints_the_usage_for_an_unknown_option() =>
        Assert.StartsWith("Usage:", await RunAsync(1, _folder.Path, "--pool"));

    private static Task<string> RunAsync(int exitCode, params string[] args) =>
        ToolRun.OutputAsync(CoverageCommand.RunAsync, args, exitCode);

    private string PathOf(string file) => Path.Combine(_folder.Path, file);

    /// <summary>The content of each file outside the <c>obj</c> folders.</summary>
    private Dictionary<string, string> Files() =>
        Directory
            .GetFiles(_folder.Path, "*", SearchOption.AllDirectories)
            .Where(file => !file.Split(Path.DirectorySeparatorChar).Contains("obj"))
            .ToDictionary(file => file, File.ReadAllText);
}

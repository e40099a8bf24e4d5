using MemTrace.Analyzers.Tests.Support;

namespace MemTrace.Tool.Tests;

/// <summary>Each project that the SDK loads takes seconds, so few of these tests load one.</summary>
public sealed class ExplainProjectTests : IDisposable
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
          </PropertyGroup>
          <Target Name="Warn" BeforeTargets="CoreCompile">
            <Warning Text="A warning does not keep a project from loading." />
          </Target>
        </Project>
        """;

    private readonly UserFolder _folder = new();

    public void Dispose() => _folder.Dispose();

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

        var text = await RunAsync(0, PathOf("App.csproj"));

        Assert.Contains("NotReleasedOnEveryPath at line 5", text);
        Assert.Contains("NeverReported at line 6", text);
    }

    [Fact]
    public async Task Gives_the_cause_if_a_project_does_not_restore()
    {
        _folder.Write("App.csproj", "<Project");
        var text = await RunAsync(2, _folder.Path);
        Assert.Contains("\n'dotnet restore' fails for", text);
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

        Assert.Matches(@"\n'dotnet build' fails for .*App.csproj':\nerror CS0246", await RunAsync(2, PathOf("App")));
    }

    [Theory]
    [InlineData("Missing.sln", "does not exist")]
    [InlineData("Text", "has no solution and no C# project")]
    [InlineData("Two", "has A.csproj, B.csproj. Name one of them")]
    public async Task Says_what_is_wrong_with_the_path(string path, string message)
    {
        foreach (var file in new[] { "Text/Notes.txt", "Two/A.csproj", "Two/B.csproj" })
            _folder.Write(file, "");
        Assert.Contains(message, await RunAsync(2, PathOf(path)));
    }

    [Theory]
    [InlineData("MemTrace.Annotations.txt", "Cannot read")]
    [InlineData("nuget.config", "Rename it to 'MemTrace.Annotations.txt'")]
    public async Task Says_what_is_wrong_with_the_annotation_file(string file, string message) =>
        Assert.Contains(message, await RunAsync(2, _folder.Path, "--annotations", PathOf(file)));

    private static Task<string> RunAsync(int exitCode, string path, params string[] options) =>
        ToolRun.OutputAsync(["explain", path, "Reader.Read", .. options], exitCode, showsProgress: true);

    private string PathOf(string file) => Path.Combine(_folder.Path, file);
}

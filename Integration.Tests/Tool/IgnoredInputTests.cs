using MemTrace.Tool.Init;
using MemTrace.Tool.Projects;
using static MemTrace.Tool.Tests.CacheSources;

namespace MemTrace.Tool.Tests;

/// <summary>No command leaves a project or an annotation file out in silence.</summary>
public sealed class IgnoredInputTests : IDisposable
{
    private readonly UserFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_project_that_is_taken_for_tests_is_named_with_the_remedy() =>
        Assert.Matches(
            @": Engine\. .*<IsTestProject>false<",
            Assert.Single(IgnoredInput.TestProjects([Load(""), Load(PageCache, "Engine", Load("", "nunit.framework"))]))
        );

    [Theory]
    [InlineData("")]
    [InlineData("src")]
    public void An_annotation_file_above_a_project_is_named_unless_it_is_read(string folder)
    {
        var file = Path.Combine(folder, FileAddition.FileName);
        _folder.Write(file, "");
        _folder.Write("src/App/App.csproj", "");
        var app = Load("") with { Path = Path.Combine(_folder.Path, "src", "App", "App.csproj") };
        var reader = app with { Options = AddedSettings.AddFile(app.Options, Path.Combine(_folder.Path, file), "") };

        Assert.Contains($"reads '{file}'", Assert.Single(IgnoredInput.AnnotationFiles([app], _folder.Path)));
        Assert.Empty(IgnoredInput.AnnotationFiles([app, reader], _folder.Path));
    }

    [Theory]
    [InlineData("check All.slnx", "B .* skipped: the solution does not build it")]
    [InlineData("map All.slnx", "Skipped B: the solution does not build it")]
    [InlineData("check All.slnx -c release", "B .* there is no project file")]
    [InlineData("check All.slnx --project B", "B .* there is no project file")]
    [InlineData("check B.slnf", "builds no C# project in this configuration")]
    public async Task A_project_that_the_solution_does_not_build_is_skipped(string line, string expected)
    {
        _folder.Write(
            "All.slnx",
            """
            <Solution>
              <Project Path="A/A.csproj" />
              <Project Path="B/B.csproj"><Build Solution="Debug|*" Project="false" /></Project>
            </Solution>
            """
        );
        _folder.Write("B.slnf", """{ "solution": { "path": "All.slnx", "projects": ["B/B.csproj"] } }""");
        var words = line.Split(' ');
        using var output = new StringWriter();

        await Tool.Program.RunAsync(
            [words[0], Path.Combine(_folder.Path, words[1]), .. words[2..]],
            new(output, output)
        );

        Assert.Matches(expected, output.ToString());
    }
}

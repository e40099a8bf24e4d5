using MemTrace.Analyzers.Tests.Support;
using MemTrace.Tool.Checking;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Tests;

public sealed class CheckNoteTests
{
    private const string Cache = """
        public interface ICache
        {
            byte[] Get();
            byte[] Get(int id);
            [MemTrace.LendsMemory] byte[] Get(string name);
            void Get(int id, byte[] destination);
            byte[] Find(int id);
            byte[] Find(string name);
        }
        """;

    [Fact]
    public void A_line_that_leaves_out_an_overload_is_named() =>
        Assert.StartsWith(
            "MemTrace.Annotations.txt(2) applies to 'ICache.Get()', and not to 'ICache.Get(int)'. ",
            Assert.Single(NotesFor("ICache.Find", "ICache.Get"))
        );

    [Theory]
    [InlineData("ICache.Get()")]
    [InlineData("ICache.Get", "ICache.Get(int)")]
    [InlineData("ICache.Missing", "(")]
    public void Other_lines_get_no_note(params string[] members) => Assert.Empty(NotesFor(members));

    [Fact]
    public void A_project_without_the_package_is_named_if_another_has_it()
    {
        var (bare, unloaded) = (Project("Bare", hasPackage: "false"), Project("Unloaded", hasPackage: ""));

        Assert.Empty(BuildNotes.Of([unloaded]));
        Assert.StartsWith("No project has the package", Assert.Single(BuildNotes.Of([bare, unloaded])));
        Assert.EndsWith(": Bare.", Assert.Single(BuildNotes.Of([bare, bare, unloaded, Project("Core", "true")])));
    }

    private static (string, AnalyzerOptions) Project(string name, string hasPackage) =>
        (
            name + ".csproj",
            new(
                [],
                new TestOptions(new Dictionary<string, string> { ["build_property._MemTraceHasPackage"] = hasPackage })
            )
        );

    private static IEnumerable<string> NotesFor(params string[] members)
    {
        var (project, folder) = (CacheSources.Load(Cache), Path.GetFullPath("/App"));
        var lines = string.Join('\n', members.Select(member => "LendsMemory ; " + member));
        var options = AddedSettings.AddFile(project.Options, Path.Combine(folder, "MemTrace.Annotations.txt"), lines);
        return OverloadNotes.Of(project with { Options = options }, folder);
    }
}

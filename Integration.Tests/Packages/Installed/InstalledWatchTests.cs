using System.Collections.Immutable;
using System.Runtime.Loader;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Packages.Tests.Installed;

/// <summary>Each host of the packed fixes writes the same watch where a field has no exact fix.</summary>
[Collection(nameof(InstalledTool)), ReleaseTest]
public sealed class InstalledWatchTests(InstalledTool tool)
{
    private const string Source = """
        using MemTrace;

        public interface IPages
        {
            [LendsMemory]
            byte[] Get(int id);
        }

        public sealed class Shelf
        {
            public readonly System.Collections.Generic.List<byte[]> Kept = [];

            public Shelf(IPages pages)
            {
                Kept.Add(pages.Get(0));
            }
        }
        """;

    private static readonly string s_watched = Source.Replace(
        "(0));\n",
        "(0));\n        MemoryTrace.Default.Child(\"Shelf.Kept\").Watch(this, static self => self.Kept);\n"
    );

    [Theory]
    [InlineData("Formatted", "format analyzers Formatted --diagnostics MT1010")]
    [InlineData("ByTool", "memtrace fix ByTool")]
    public async Task A_command_watches_the_field_with_no_option(string folder, string command)
    {
        WriteProject(folder);

        await tool.DotNetAsync(0, command.Split(' '));

        Assert.Equal(s_watched, await File.ReadAllTextAsync(tool.PathOf($"{folder}/Shelf.cs"), Token));
    }

    [Fact]
    public async Task With_two_frameworks_the_file_gets_one_watch_beside_an_exact_count()
    {
        tool.WriteProject(
            "Twice",
            "<TargetFrameworks>net11.0;net11.0-windows</TargetFrameworks>",
            InstalledTool.Analyzers + InstalledTool.Runtime
        );
        tool.Write(
            "Twice/Shelf.cs",
            Source.Replace(
                "    public Shelf(",
                "    private readonly List<byte[]> _own = [];\n\n    public void Add(IPages pages) => _own.Add(pages.Get(1).ToArray());\n\n    public Shelf("
            )
        );

        await tool.DotNetAsync(0, "format", "analyzers", "Twice", "--diagnostics", "MT1010");

        var lines = await File.ReadAllLinesAsync(tool.PathOf("Twice/Shelf.cs"), Token);
        Assert.Single(lines, line => line.Contains(".Watch(", StringComparison.Ordinal));
        Assert.Single(lines, line => line.Contains(".Gauge(", StringComparison.Ordinal));
        await tool.DotNetAsync(0, "build", "Twice", "-p:MemTraceAnalysisMode=Enforce");
    }

    [Fact]
    public async Task Fix_All_of_an_editor_watches_the_field()
    {
        WriteProject("Edited");
        await tool.DotNetAsync(0, "restore", "Edited");
        var types = PackedTypes();
        var analyzers = types
            .Where(type => type.IsAssignableTo(typeof(DiagnosticAnalyzer)))
            .Select(Activator.CreateInstance);
        var fix = (CodeFixProvider)Activator.CreateInstance(types.Single(type => type.Name == "MT1010CountHolderFix"))!;
        using var editor = new AdhocWorkspace();
        var file = editor
            .AddProject("Edited", LanguageNames.CSharp)
            .WithCompilationOptions(TestCompilation.Empty.Options)
            .AddMetadataReferences(TestCompilation.Empty.References)
            .AddDocument("Shelf.cs", Source);
        var findings = await (await file.Project.GetCompilationAsync(Token))!
            .WithAnalyzers([.. analyzers.Cast<DiagnosticAnalyzer>()])
            .GetAnalyzerDiagnosticsAsync(Token);
        List<CodeAction> offered = [];
        await fix.RegisterCodeFixesAsync(new(file, Assert.Single(findings), (action, _) => offered.Add(action), Token));

        var all = await fix.GetFixAllProvider()!
            .GetFixAsync(
                new(file, fix, FixAllScope.Project, offered[0].EquivalenceKey, ["MT1010"], new Shown(findings), Token)
            );

        var change = Assert.IsType<ApplyChangesOperation>(Assert.Single(await all!.GetOperationsAsync(Token)));
        Assert.Equal(s_watched, $"{await change.ChangedSolution.GetDocument(file.Id)!.GetTextAsync(Token)}");
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private void WriteProject(string folder)
    {
        tool.WriteProject(folder, items: InstalledTool.Analyzers + InstalledTool.Runtime);
        tool.Write($"{folder}/Shelf.cs", Source);
    }

    /// <summary>The classes of the restored package, loaded apart from those of this build.</summary>
    private List<Type> PackedTypes()
    {
        var version = Directory.GetDirectories(tool.PathOf(".home/packages/memtrace.analyzers")).Single();
        var context = new AssemblyLoadContext(name: null, isCollectible: true);
        var assemblies = Directory
            .GetFiles(Path.Combine(version, "analyzers", "dotnet", "cs"), "*.dll")
            .Select(file => context.LoadFromStream(new MemoryStream(File.ReadAllBytes(file))))
            .ToList();
        return [.. assemblies.SelectMany(assembly => assembly.GetExportedTypes()).Where(type => !type.IsAbstract)];
    }

    private sealed class Shown(ImmutableArray<Diagnostic> findings) : FixAllContext.DiagnosticProvider
    {
        public override Task<IEnumerable<Diagnostic>> GetAllDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => Task.FromResult<IEnumerable<Diagnostic>>(findings);

        public override Task<IEnumerable<Diagnostic>> GetDocumentDiagnosticsAsync(
            Document document,
            CancellationToken cancellationToken
        ) => GetAllDiagnosticsAsync(document.Project, cancellationToken);

        public override Task<IEnumerable<Diagnostic>> GetProjectDiagnosticsAsync(
            Project project,
            CancellationToken cancellationToken
        ) => Task.FromResult<IEnumerable<Diagnostic>>([]);
    }
}

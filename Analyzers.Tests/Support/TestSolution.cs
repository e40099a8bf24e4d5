using System.Reflection;
using MemTrace.Analyzers.Generator;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>A workspace whose projects have one file each, in a temporary folder. It needs no MSBuild.</summary>
internal class TestSolution : IDisposable
{
    public const string Cache = """
        public sealed class Cache
        {
            private readonly Dictionary<int, byte[]> _entries = [];

            [MemTrace.LendsMemory]
            public byte[] Get(int key) => _entries[key];
        }

        """;

    public const string Outbox = """
        public sealed class Outbox
        {
            private readonly Queue<byte[]> _items = [];

            public void Add(byte[] bytes) => _items.Enqueue(bytes);

            public void Drop() => _items.Dequeue();
        }

        """;

    public const string Sender = """
        public sealed class Sender(Cache cache, Outbox outbox)
        {
            public void Send(int key)
            {
                var copy = cache.Get(key).ToArray();
                outbox.Add(copy);
            }
        }

        """;

    /// <summary>It hides the real attribute, so a new counter fails the check of its fix.</summary>
    public const string ObsoleteCounterAttribute =
        "[Obsolete] internal sealed class CountsMemoryAttribute : Attribute;";

    private const string Usings =
        "global using System; global using System.Collections.Generic; global using System.Linq; global using System.Threading.Tasks;";

    private static readonly AnalyzerFileReference s_package = new(
        typeof(AttributeGenerator).Assembly.Location,
        new Loader()
    );

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("memtrace-");
    private readonly AdhocWorkspace _workspace = new();

    public TestSolution() => Solution = _workspace.CurrentSolution;

    public Solution Solution { get; set; }

    public string Folder => _folder.FullName;

    public static string OutboxWith(string member) =>
        Outbox.Replace("public void Drop", $"{member}\n\n    public void Drop", StringComparison.Ordinal);

    public string PathOf(string project) => Path.Combine(Folder, project + ".cs");

    public Document DocumentOf(string project) =>
        Solution.GetDocument(Solution.GetDocumentIdsWithFilePath(PathOf(project))[0])!;

    /// <summary>Adds Queues, Storage and App. Only App sees the flow from the cache to the outbox.</summary>
    public void AddThreeProjects(string outbox = Outbox, string sender = Sender)
    {
        Add("Queues", outbox);
        Add("Storage", Cache);
        Add("App", sender, "Queues", "Storage");
    }

    public void Add(string name, string source, params string[] references)
    {
        File.WriteAllText(PathOf(name), source);
        Load(name, references);
    }

    /// <summary>Adds a project for a file that exists. A second call adds another target framework.</summary>
    public void Load(string name, string[] references, string framework = "NET", bool hasPackage = true)
    {
        var info = ProjectInfo.Create(
            ProjectId.CreateNewId(),
            VersionStamp.Default,
            $"{name}({framework})",
            name,
            LanguageNames.CSharp,
            Path.Combine(Folder, name + ".csproj"),
            compilationOptions: new CSharpCompilationOptions(
                OutputKind.DynamicallyLinkedLibrary,
                nullableContextOptions: NullableContextOptions.Enable
            ),
            parseOptions: new CSharpParseOptions(preprocessorSymbols: [framework]),
            projectReferences: references.Select(other => new ProjectReference(DocumentOf(other).Project.Id)),
            metadataReferences: TestCompilation.Empty.References.Where(library =>
                Path.GetFileName(library.Display)!.StartsWith("System.", StringComparison.Ordinal)
            ),
            analyzerReferences: hasPackage ? [s_package] : []
        );
        var file = DocumentInfo.Create(
            DocumentId.CreateNewId(info.Id),
            name + ".cs",
            loader: new FileTextLoader(PathOf(name), defaultEncoding: null),
            filePath: PathOf(name)
        );
        var added = Solution
            .AddProject(info)
            .AddDocument(file)
            .AddDocument(DocumentId.CreateNewId(info.Id), "Usings.g.cs", Usings);
        Solution = added.WithProjectAnalyzerReferences(info.Id, AnalyzersOf(added.GetProject(info.Id)!));
    }

    /// <summary>Gives a project a global configuration file with one line.</summary>
    public void Configure(string project, string line) =>
        Solution = Solution.AddAnalyzerConfigDocument(
            DocumentId.CreateNewId(DocumentOf(project).Project.Id),
            ".globalconfig",
            SourceText.From($"is_global = true\n{line}\n"),
            filePath: Path.Combine(Folder, project + ".globalconfig")
        );

    public void Annotate(string project, string line) =>
        Solution = Solution.AddAdditionalDocument(
            DocumentId.CreateNewId(DocumentOf(project).Project.Id),
            "MemTrace.Annotations.txt",
            line,
            filePath: Path.Combine(Folder, project, "MemTrace.Annotations.txt")
        );

    public void Dispose()
    {
        _workspace.Dispose();
        _folder.Delete(recursive: true);
    }

    /// <summary>An editor loads the project's own.</summary>
    protected virtual IEnumerable<AnalyzerReference> AnalyzersOf(Project project) => project.AnalyzerReferences;

    private sealed class Loader : IAnalyzerAssemblyLoader
    {
        public void AddDependencyLocation(string fullPath) { }

        public Assembly LoadFromPath(string fullPath) => Assembly.LoadFrom(fullPath);
    }
}

using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Generator;
using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Holders.Projects;

/// <summary>How the analyzer gets the referenced projects.</summary>
public enum Host
{
    Build,
    Editor,
}

/// <summary>A project with one source file. It references exactly the given projects, and not those below them.</summary>
internal sealed record TestProject(string Name, string Source, params TestProject[] References)
{
    private static readonly MetadataReference[] Net =
    [
        .. new[] { "System.Private.CoreLib", "System.Runtime", "netstandard" }.Select(name =>
            MetadataReference.CreateFromFile(
                Path.Combine(Path.GetDirectoryName(typeof(object).Assembly.Location)!, name + ".dll")
            )
        ),
    ];

    private static readonly MetadataReference NetStandard = MetadataReference.CreateFromFile(
        Path.Combine(Repository.PackageCache, "netstandard.library/2.0.3/build/netstandard2.0/ref/netstandard.dll")
    );

    public string? Annotations { get; init; }

    public string? EditorConfig { get; init; }

    /// <summary>The alias under which other projects reference it.</summary>
    public string Alias { get; init; } = "global";

    public bool TargetsNetStandard { get; init; }

    /// <summary>It has no list, and other projects reference only its assembly.</summary>
    public bool IsLibrary { get; init; }

    /// <summary>A further line of its list. In the analyzed project, a further line of the manifest.</summary>
    public string Line { get; init; } = "";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string SourcePath => Path.GetFullPath($"/{Name}/Source.cs");

    private MetadataReference[] Framework => TargetsNetStandard ? [NetStandard] : Net;

    private IEnumerable<TestProject> Below =>
        References.Concat(References.SelectMany(project => project.Below)).DistinctBy(project => project.Name);

    public static LinkedProjects LinkSolution(params TestProject[] projects) =>
        LinkedProjects.OfSolution(
            [.. projects.Select(project => (project.Compile(Host.Editor), project.Options(follows: false)))],
            Token
        );

    public LinkedProjects Link(Host host = Host.Build, bool follows = true) => Link(Compile(host), follows);

    public LinkedProjects Link(Compilation compilation, bool follows = true)
    {
        var options = Options(follows);
        return LinkedProjects.Of(
            compilation,
            MemoryContracts.TryCreate(compilation, options.AdditionalFiles, Token),
            options,
            Token
        );
    }

    /// <summary>The ids of its findings, suggestions included.</summary>
    public async Task<string> FindingsAsync(Host host, bool follows = false) =>
        string.Join(' ', (await AllAnalyzers.RunAsync(Compile(host), Options(follows))).Select(finding => finding.Id));

    public Compilation Compile(Host host)
    {
        var compilation = CSharpCompilation.Create(
            Name,
            [CSharpSyntaxTree.ParseText(Source, path: SourcePath)],
            [.. Framework, .. References.Select(project => project.AsReference(host))],
            new(OutputKind.DynamicallyLinkedLibrary)
        );
        CSharpGeneratorDriver
            .Create(new AttributeGenerator(), new AnnotationGenerator())
            .AddAdditionalTexts(Options(follows: false).AdditionalFiles)
            .RunGeneratorsAndUpdateCompilation(compilation, out var generated, out _);
        return generated;
    }

    private MetadataReference AsReference(Host host)
    {
        if (host == Host.Editor && !IsLibrary)
            return Compile(host).ToMetadataReference([Alias]);

        using var image = new MemoryStream();
        var result = Compile(host).Emit(image, options: new(metadataOnly: true, includePrivateMembers: false));
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return MetadataReference.CreateFromImage(image.ToArray()).WithAliases([Alias]);
    }

    private AnalyzerOptions Options(bool follows)
    {
        var listed = Below.Where(project => follows && !project.IsLibrary).ToList();
        var copied = listed.SelectMany(project => project.Files()).ToList();
        string[] manifest =
        [
            Line,
            .. copied.Select((file, index) => $"copy={index}.memtrace|{file.Path}"),
            .. listed.SelectMany(project => project.List()),
        ];
        return new(
            [
                new TextFile(ReferenceManifest.FileName, string.Join('\n', manifest)),
                .. copied.Select((file, index) => new TextFile($"{index}.memtrace", file.Text)),
                .. Files().Where(file => file.Key == "annotations").Select(file => new TextFile(file.Path, file.Text)),
            ],
            new TestOptions(new Dictionary<string, string> { [BuildProperties.FollowReferences] = follows.ToString() })
        );
    }

    private IEnumerable<string> List()
    {
        var libraries = Framework.Select(library => Path.GetFileNameWithoutExtension(library.Display) + ",");
        var references = libraries.Concat(References.Select(project => $"{project.Name},{project.Alias}"));
        return
        [
            $"project={Name}",
            "option=-target:Library",
            Line,
            .. Files().Select(file => $"{file.Key}={file.Path}"),
            "references=" + string.Join('|', references),
        ];
    }

    private IEnumerable<(string Key, string Path, string Text)> Files()
    {
        yield return ("source", SourcePath, Source);
        if (Annotations is not null)
            yield return ("annotations", Path.GetFullPath($"/{Name}/MemTrace.Annotations.txt"), Annotations);
        if (EditorConfig is not null)
            yield return ("config", Path.GetFullPath($"/{Name}/.editorconfig"), EditorConfig);
    }
}

using System.Collections.Immutable;
using MemTrace.Analyzers.Tests.Contracts;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Tests.Programs;

/// <summary>One namespace of a file in a subfolder of <c>Programs</c>. Each is compiled by itself.</summary>
/// <param name="Name">The folder, file and namespace, such as <c>Reporting/Loops/BreakBeforeReport.Faulty</c>.</param>
/// <param name="Path">The file.</param>
/// <param name="FirstLine">The zero-based line of the file at which <paramref name="Source"/> starts.</param>
/// <param name="Source">The namespace declaration.</param>
internal sealed record StoredProgram(string Name, string Path, int FirstLine, string Source)
{
    private static readonly string Folder = System.IO.Path.Combine(Repository.Folder, "Analyzers.Tests", "Programs");

    public static ImmutableArray<StoredProgram> All { get; } =
    [
        .. Directory
            .GetDirectories(Folder)
            .SelectMany(topic => Directory.GetFiles(topic, "*.cs"))
            .Order(StringComparer.Ordinal)
            .SelectMany(path => Read(path, Folder)),
    ];

    private static readonly Dictionary<string, StoredProgram> ByName = All.ToDictionary(program => program.Name);

    public bool IsFaulty => Name.EndsWith(".Faulty", StringComparison.Ordinal);

    /// <summary>Its only fault is that copies wait in their owner before they are counted.</summary>
    public bool IsLate => Name.EndsWith(".Late", StringComparison.Ordinal);

    /// <summary>The lines of its annotation file, from <c>// annotation: LINE</c> comments.</summary>
    public IReadOnlyList<string> Annotations => Comments("// annotation:");

    /// <summary>Its <c>.editorconfig</c> options, from <c>// option: key = value</c> comments.</summary>
    public IReadOnlyDictionary<string, string> Options =>
        Comments("// option:")
            .Select(option => option.Split('=', 2, StringSplitOptions.TrimEntries))
            .ToDictionary(pair => pair[0], pair => pair[1]);

    /// <summary>Its annotation file and its options.</summary>
    public AnalyzerOptions AnalyzerOptions =>
        new(
            Annotations is [] ? [] : [new TextFile("/MemTrace.Annotations.txt", string.Join('\n', Annotations))],
            new TestOptions(Options)
        );

    /// <summary>The source after enough empty lines that findings have the line numbers of the file.</summary>
    public string PaddedSource => new string('\n', FirstLine) + Source;

    public static StoredProgram Named(string name) => ByName[name];

    /// <summary>
    /// To stay short, many faulty programs also report a byte count, await without a <c>finally</c>, or leave <c>Dispose</c> unguarded.
    /// So these rules are compared there only if the program expects one of their findings. A correct program ignores nothing.
    /// </summary>
    public bool Ignores(Diagnostic finding) =>
        IsFaulty
        && finding.Id is "MT1009" or "MT2002" or "MT2007"
        && !Source.Contains(finding.Id, StringComparison.Ordinal);

    public Compilation Compile() => TestCompilation.Create(PaddedSource, Path).Compilation;

    public Task<ImmutableArray<Diagnostic>> AnalyzeAsync(params DiagnosticAnalyzer[] others) =>
        AllAnalyzers.RunAsync(Compile(), AnalyzerOptions, others);

    /// <summary>The programs of a file, with names that are relative to a folder. Each gets the types that are outside the namespaces.</summary>
    public static IEnumerable<StoredProgram> Read(string path, string folder)
    {
        string topic = System.IO.Path.GetRelativePath(folder, path)[..^".cs".Length].Replace('\\', '/');
        var members = CSharpSyntaxTree
            .ParseText(File.ReadAllText(path), TestCompilation.ParseOptions)
            .GetCompilationUnitRoot()
            .Members;
        MemberDeclarationSyntax[] shared = [.. members.Where(member => member is not NamespaceDeclarationSyntax)];
        return members
            .OfType<NamespaceDeclarationSyntax>()
            .Select(program => new StoredProgram(
                $"{topic}/{program.Name}",
                path,
                program.GetLocation().GetLineSpan().StartLinePosition.Line,
                program.AddMembers(shared).ToString()
            ));
    }

    private string[] Comments(string prefix) =>
        [
            .. Source
                .Split('\n', StringSplitOptions.TrimEntries)
                .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
                .Select(line => line[prefix.Length..].Trim()),
        ];
}

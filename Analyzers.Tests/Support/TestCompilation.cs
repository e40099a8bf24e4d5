using System.Collections.Immutable;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Support;

/// <summary>Compiles test programs against the running .NET, the MemTrace runtime and <c>Vocabulary.cs</c>.</summary>
internal static class TestCompilation
{
    /// <summary>No symbol is defined, so calls of <c>[Conditional]</c> methods are compiled out.</summary>
    public static readonly CSharpParseOptions ParseOptions = new(LanguageVersion.Preview, DocumentationMode.None);

    // Referencing all of .NET would double the time that each program takes.
    private static readonly string[] ReferencePrefixes =
    [
        "System.Private.CoreLib.",
        "System.Runtime.dll",
        "System.Collections.",
        "System.Linq.",
        "System.IO.Pipelines.",
        "System.Net.Sockets.",
        "System.Security.Cryptography.",
        "System.Text.Json.",
        "System.IO.Compression.",
        "System.Threading.",
        "System.Console.",
        "System.Memory.",
        "System.ObjectModel.",
        "System.ComponentModel.Primitives.",
        "System.Diagnostics.Process.",
        "System.Diagnostics.DiagnosticSource.",
        "Microsoft.CSharp.",
    ];

    public static string VocabularySource { get; } =
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Support", "Vocabulary.cs"));

    /// <summary>A project that has the vocabulary as source.</summary>
    public static CSharpCompilation Library { get; } =
        CSharpCompilation.Create(
            "Program",
            [Parse(VocabularySource, "/Vocabulary.cs")],
            References(),
            new CSharpCompilationOptions(
                OutputKind.DynamicallyLinkedLibrary,
                allowUnsafe: true,
                concurrentBuild: false,
                nullableContextOptions: NullableContextOptions.Enable
            )
        );

    /// <summary>A project that has the vocabulary as a reference, and only its global usings as source.</summary>
    public static CSharpCompilation Empty { get; } = ReferenceVocabulary();

    /// <summary>A project without the vocabulary that references all of .NET.</summary>
    public static CSharpCompilation OnAllLibraries =>
        field ??= Library
            .RemoveAllSyntaxTrees()
            .WithReferences(
                Directory
                    .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll")
                    .Append(typeof(TracksMemoryAttribute).Assembly.Location)
                    .Select(path => MetadataReference.CreateFromFile(path))
            );

    /// <summary>Adds one file to <see cref="Empty"/>.</summary>
    public static (CSharpCompilation Compilation, SyntaxTree Tree) Create(string source, string path = "/Program.cs")
    {
        SyntaxTree tree = Parse(source, path);
        return (Empty.AddSyntaxTrees(tree), tree);
    }

    private static SyntaxTree Parse(string source, string path) =>
        CSharpSyntaxTree.ParseText(SourceText.From(source, Encoding.UTF8), ParseOptions, path);

    private static CSharpCompilation ReferenceVocabulary()
    {
        using var image = new MemoryStream();
        Assert.True(Library.WithAssemblyName("Vocabulary").Emit(image).Success, "Vocabulary.cs does not compile.");
        IEnumerable<string> usings = VocabularySource
            .Split('\n')
            .Where(line => line.StartsWith("global using ", StringComparison.Ordinal));
        return Library
            .ReplaceSyntaxTree(Library.SyntaxTrees[0], Parse(string.Join('\n', usings), "/Vocabulary.cs"))
            .AddReferences(MetadataReference.CreateFromImage(image.ToArray()));
    }

    private static ImmutableArray<MetadataReference> References() =>
        [
            .. Directory
                .GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "*.dll")
                .Where(path =>
                    ReferencePrefixes.Any(prefix => Path.GetFileName(path).StartsWith(prefix, StringComparison.Ordinal))
                )
                .Order(StringComparer.Ordinal)
                .Append(typeof(TracksMemoryAttribute).Assembly.Location)
                .Select(path => MetadataReference.CreateFromFile(path)),
        ];
}

using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Corpus;

/// <summary>
/// Compiles cases that use the vocabulary. References and vocabulary are read once and shared by all compilations. Thread-safe.
/// </summary>
internal static class CorpusCompiler
{
    private static readonly string VocabularyPath = Path.Combine(CorpusFile.Folder, "Vocabulary.cs");

    /// <summary>Documentation comments stay unparsed: the corpus is about statements. No symbol is defined: [Conditional] calls are compiled out.</summary>
    public static readonly CSharpParseOptions ParseOptions = new(LanguageVersion.Preview, DocumentationMode.None);

    // Looking names up in all of the framework's 160 assemblies would take as long as all the rest; a case that needs more says so by an error.
    private static readonly string[] Families =
    [
        "System.Private.CoreLib.", "System.Runtime.dll", "System.Collections.", "System.Linq.", "System.Threading.", "System.Console.",
        "System.Memory.", "System.ObjectModel.", "System.ComponentModel.Primitives.", "System.Diagnostics.Process.", "System.Diagnostics.DiagnosticSource.", "Microsoft.CSharp.",
    ];

    private static readonly Lazy<CSharpCompilation> s_library = new(CreateLibrary);

    private static readonly Lazy<CSharpCompilation> s_project = new(CreateProject);

    /// <summary>How the project of a case is set up; verdicts must not depend on it. Set before the first case is compiled.</summary>
    public static CorpusProject Project { get; set; }

    /// <summary>The vocabulary's source and what it needs, without a case.</summary>
    public static CSharpCompilation Library => s_library.Value;

    /// <summary>The project that cases are added to.</summary>
    public static CSharpCompilation Empty => s_project.Value;

    /// <summary>The compilation of a case, and the tree of its first file.</summary>
    public static (CSharpCompilation Compilation, SyntaxTree Tree) Compile(CorpusCase @case)
    {
        SyntaxTree[] trees =
        [
            .. @case.Files().Select(file => CSharpSyntaxTree.ParseText(SourceText.From(@case.Source.Substring(file.Start, file.Length), Encoding.UTF8), ParseOptions, @case.PathOf(file))),
        ];
        var compilation = Empty.AddSyntaxTrees(trees);
        var kind = @case.Directives.TopLevel ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary;
        compilation = compilation.WithOptions(compilation.Options.WithOutputKind(kind).WithAllowUnsafe(@case.Directives.Unsafe));
        return (compilation, trees[0]);
    }

    private static CSharpCompilation CreateLibrary()
    {
        var options = new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, concurrentBuild: false, nullableContextOptions: NullableContextOptions.Enable);
        return CSharpCompilation.Create("Corpus", [ParseVocabulary(File.ReadAllText(VocabularyPath))], References(), options);
    }

    private static CSharpCompilation CreateProject()
    {
        var project = Project.HasFlag(CorpusProject.VocabularyIsCompiled) ? Library : ReferenceVocabulary();
        return Project.HasFlag(CorpusProject.NullableIsOff) ? project.WithOptions(project.Options.WithNullableContextOptions(NullableContextOptions.Disable)) : project;
    }

    private static CSharpCompilation ReferenceVocabulary()
    {
        using var image = new MemoryStream();
        if (!Library.WithAssemblyName("Vocabulary").Emit(image).Success)
            throw new InvalidOperationException($"{VocabularyPath} does not compile.");
        var usings = string.Join('\n', File.ReadLines(VocabularyPath).Where(line => line.StartsWith("global using ", StringComparison.Ordinal)));
        return Library.ReplaceSyntaxTree(Library.SyntaxTrees[0], ParseVocabulary(usings)).AddReferences(MetadataReference.CreateFromImage(image.ToArray()));
    }

    private static SyntaxTree ParseVocabulary(string source) => CSharpSyntaxTree.ParseText(SourceText.From(source, Encoding.UTF8), ParseOptions, VocabularyPath);

    /// <summary>The running framework's common assemblies and the MemTrace runtime; nothing of what the tests themselves load.</summary>
    private static List<MetadataReference> References()
    {
        var framework = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        var trusted = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator);
        return
        [
            .. trusted
                .Where(path => Path.GetDirectoryName(path) == framework)
                .Where(path => Families.Any(family => Path.GetFileName(path).StartsWith(family, StringComparison.Ordinal)))
                .Select(path => MetadataReference.CreateFromFile(path)),
            MetadataReference.CreateFromFile(typeof(MemoryPortion).Assembly.Location),
        ];
    }
}

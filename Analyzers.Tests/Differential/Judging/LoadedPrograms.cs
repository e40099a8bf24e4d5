using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using MemTrace.Analyzers.Tests.Differential.Execution;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Analyzers.Tests.Differential.Judging;

/// <summary>Programs that are instrumented, compiled into one assembly and loaded. Each has a namespace of its own.</summary>
internal sealed class LoadedPrograms : IDisposable
{
    // The only source of TestCompilation.Empty is the global usings of the vocabulary.
    private static readonly CSharpCompilation Empty = TestCompilation
        .Library.RemoveAllSyntaxTrees()
        .AddReferences(MetadataReference.CreateFromFile(typeof(Vocabulary.Batch).Assembly.Location))
        .AddSyntaxTrees(TestCompilation.Empty.SyntaxTrees);

    private readonly AssemblyLoadContext _context = new("programs", isCollectible: true);

    public LoadedPrograms(IEnumerable<SyntaxNode> roots, CancellationToken cancellationToken)
    {
        SyntaxTree[] trees = [.. roots.Select((root, i) => Tree(Instrumenter.Instrument(root).ToFullString(), i))];
        CSharpCompilation compilation = Empty.AddSyntaxTrees(trees);
        var errors = compilation
            .GetDiagnostics(cancellationToken)
            .Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)
            .ToLookup(error => error.Location.SourceTree, error => error.ToString());
        Errors = [.. trees.Select(tree => errors[tree].ToImmutableArray())];

        using var image = new MemoryStream();
        var emitted = compilation
            .RemoveSyntaxTrees(trees.Where(errors.Contains))
            .Emit(image, cancellationToken: cancellationToken);
        if (!emitted.Success)
            throw new InvalidOperationException(
                "Programs that compile do not emit: "
                    + emitted.Diagnostics.First(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)
            );
        image.Position = 0;

        // The programs must share the ledger with this assembly, which may not have been loaded into the default context.
        _context.Resolving += (_, name) =>
            AppDomain.CurrentDomain.GetAssemblies().FirstOrDefault(assembly => assembly.GetName().Name == name.Name);
        Assembly = _context.LoadFromStream(image);
    }

    public Assembly Assembly { get; }

    /// <summary>The compiler's errors in each program. A program that has any is not in the assembly.</summary>
    public IReadOnlyList<ImmutableArray<string>> Errors { get; }

    public static SyntaxTree Tree(string source, int number) =>
        CSharpSyntaxTree.ParseText(
            SourceText.From(Prefix(number) + source, Encoding.UTF8),
            TestCompilation.ParseOptions,
            path: $"/{Namespace(number)}.cs"
        );

    public static string Prefix(int number) => $"namespace {Namespace(number)};\n";

    public static string Namespace(int number) => "P" + number;

    public void Dispose() => _context.Unload();
}

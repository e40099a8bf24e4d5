using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Explain;

/// <summary>Compiles one file as a project that references .NET and the MemTrace runtime.</summary>
internal static class SingleFile
{
    private const string ImplicitUsings = ProjectText.ImplicitUsings + "\nglobal using MemTrace;";

    /// <summary>Whether it has the <c>#:</c> or <c>#!</c> lines of a file-based app, which only the SDK can apply.</summary>
    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static bool HasDirectives(string path) =>
        SyntaxFactory
            .ParseLeadingTrivia(InputFile.Read(path))
            .Any(line => line.Kind() is SyntaxKind.IgnoredDirectiveTrivia or SyntaxKind.ShebangDirectiveTrivia);

    /// <exception cref="BadInputException">The file cannot be read, or does not compile.</exception>
    public static LoadedProject Load(string path, AddedSettings settings)
    {
        var compilation = Compile(CSharpSyntaxTree.ParseText(InputFile.Read(path), path: path));
        var errors = compilation
            .GetDiagnostics()
            .Where(problem => problem.Severity == DiagnosticSeverity.Error)
            .ToList();
        return errors.Count == 0
            ? new(Path.GetFileName(path), path, compilation, settings.AddTo(new AnalyzerOptions([])))
            : throw new BadInputException($"'{path}' does not compile:\n{string.Join('\n', errors)}");
    }

    private static CSharpCompilation Compile(SyntaxTree tree)
    {
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Where(file => Path.GetDirectoryName(file) == Path.GetDirectoryName(typeof(object).Assembly.Location))
            .Append(typeof(TracksMemoryAttribute).Assembly.Location)
            .Select(file => MetadataReference.CreateFromFile(file));
        var options = new CSharpCompilationOptions(
            tree.GetCompilationUnitRoot().Members.Any(SyntaxKind.GlobalStatement)
                ? OutputKind.ConsoleApplication
                : OutputKind.DynamicallyLinkedLibrary,
            allowUnsafe: true,
            nullableContextOptions: NullableContextOptions.Enable
        );
        return CSharpCompilation.Create(
            "Program",
            [tree, CSharpSyntaxTree.ParseText(ImplicitUsings)],
            references,
            options
        );
    }
}

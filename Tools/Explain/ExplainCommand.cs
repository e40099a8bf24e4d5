using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Explain;

/// <summary>Compiles one file, and explains each method in it that has the given name.</summary>
public static class ExplainCommand
{
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using MemTrace;
        """;

    /// <summary>Returns 0 if the method was explained, whatever its verdicts are, and 1 for bad input.</summary>
    public static int Run(string[] args, TextWriter output, TextWriter error)
    {
        if (args is not [{ Length: > 0 } path, var name])
            return Fail("Usage: dotnet run --project Tools/Explain -- File.cs MethodName");
        string source;
        try
        {
            source = File.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail($"Cannot read '{path}'. {failure.Message}");
        }

        var model = Compile(source, path);
        var errors = model.GetDiagnostics().Where(problem => problem.Severity == DiagnosticSeverity.Error).ToList();
        if (errors.Count > 0)
            return Fail($"'{path}' does not compile:\n{string.Join('\n', errors)}");
        var methods = model
            .SyntaxTree.GetRoot()
            .DescendantNodes()
            .OfType<BaseMethodDeclarationSyntax>()
            .Where(method => method.Body is not null || method.ExpressionBody is not null)
            .ToLookup(method => model.GetDeclaredSymbol(method)!.Name);
        if (!methods.Contains(name))
        {
            var names = string.Join(", ", methods.Select(overloads => overloads.Key).DefaultIfEmpty("none"));
            return Fail($"'{path}' has no method '{name}' with a body. Its methods: {names}.");
        }

        foreach (var method in methods[name])
            Explanation.Write(model, method, output);
        return 0;

        int Fail(string message)
        {
            error.WriteLine(message);
            return 1;
        }
    }

    private static int Main(string[] args) => Run(args, Console.Out, Console.Error);

    private static SemanticModel Compile(string source, string path)
    {
        var tree = CSharpSyntaxTree.ParseText(source, path: path);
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
        return CSharpCompilation
            .Create("Program", [tree, CSharpSyntaxTree.ParseText(ImplicitUsings)], references, options)
            .GetSemanticModel(tree);
    }
}

using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Meta;

public class LayerTests
{
    private static readonly string[] Core = ["Ir", "Domain", "Execution", "Checks", "Models", "Verdicts"];

    [Fact]
    public void The_core_references_neither_Roslyn_nor_the_other_layers()
    {
        var token = TestContext.Current.CancellationToken;
        string[] namespaces = ["System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Threading"];
        var usings = string.Concat(namespaces.Select(name => $"global using {name};"));
        var compilation = TestCompilation
            .Library.RemoveAllSyntaxTrees()
            .AddSyntaxTrees([.. Parse(Core), CSharpSyntaxTree.ParseText(usings, cancellationToken: token)])
            .AddReferences(
                MetadataReference.CreateFromFile(typeof(System.Text.RegularExpressions.Regex).Assembly.Location)
            );

        // Bodies are not bound, to save time. Without a using directive, a body would have to spell out the namespace.
        Assert.DoesNotContain(compilation.GetDeclarationDiagnostics(token), problem =>
            problem.Severity == DiagnosticSeverity.Error
        );
        Assert.All(compilation.SyntaxTrees, tree => Assert.DoesNotContain("Microsoft.CodeAnalysis", tree.ToString()));
    }

    [Fact]
    public void No_engine_type_is_partial() =>
        Assert.Empty(
            from tree in Parse([.. Core, "Lowering", "Driver"])
            from type in tree.GetRoot().DescendantNodes().OfType<TypeDeclarationSyntax>()
            where type.Modifiers.Any(SyntaxKind.PartialKeyword)
            select type.Identifier.Text
        );

    private static IEnumerable<SyntaxTree> Parse(string[] layers) =>
        from layer in layers
        from path in Directory.GetFiles(
            Path.Combine(Repository.Folder, "Analyzers", layer),
            "*.cs",
            SearchOption.AllDirectories
        )
        select CSharpSyntaxTree.ParseText(File.ReadAllText(path), path: path);
}

using MemTrace.Analyzers.Tests.Package;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Meta;

public class LayerTests
{
    private const string Root = "MemTrace.Analyzers.";

    /// <summary>The layers that know nothing of Roslyn.</summary>
    private static readonly string[] Core =
    [
        "Ir",
        "Models",
        "Flows",
        "Domain",
        "Execution",
        "Checks",
        "Counters",
        "Verdicts",
    ];

    /// <summary>The layers that read symbols and syntax.</summary>
    private static readonly string[] Front =
    [
        "Threading",
        "Options",
        "Symbols",
        "Spellings",
        "Names",
        "Contracts",
        "Generator",
        "Lowering",
        "Inference",
        "Driver",
        "Holders",
        "Rules",
    ];

    /// <summary>Each may use only those before it.</summary>
    private static readonly string[] Layers = [.. Core, .. Front];

    [Fact]
    public void Every_folder_is_a_layer()
    {
        var folders = Directory.GetDirectories(Path.Combine(Repository.Folder, "Analyzers")).Select(Path.GetFileName);
        Assert.Equal(Layers.Order(), folders.Except(["bin", "obj"]).Order());
    }

    /// <summary>A file can reach another layer only by its name, as long as its own namespace is that of its folder.</summary>
    [Fact]
    public void No_layer_uses_a_later_one() =>
        Assert.Empty(
            from layer in Layers
            let later = Layers.SkipWhile(earlier => earlier != layer).Skip(1)
            from tree in Parse([layer])
            from node in tree.GetRoot().DescendantNodes()
            where
                (
                    node is BaseNamespaceDeclarationSyntax own
                    && !own.Name.ToString().StartsWith(Root + layer, StringComparison.Ordinal)
                ) || later.Contains(NamespaceIn(node))
            select $"{tree.FilePath}: {NamespaceIn(node) ?? "namespace"}"
        );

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
            from tree in Parse([.. Core, "Lowering", "Inference", "Driver"])
            from type in tree.GetRoot().DescendantNodes().OfType<TypeDeclarationSyntax>()
            where type.Modifiers.Any(SyntaxKind.PartialKeyword)
            select type.Identifier.Text
        );

    /// <summary>The name that follows the root namespace, or that starts a qualified type name.</summary>
    private static string? NamespaceIn(SyntaxNode node) =>
        node switch
        {
            QualifiedNameSyntax { Left: var left, Right: var right } when left + "." == Root => right.ToString(),
            QualifiedNameSyntax { Left: IdentifierNameSyntax first } => first.ToString(),
            _ => null,
        };

    private static IEnumerable<SyntaxTree> Parse(string[] layers) =>
        from layer in layers
        from path in Directory.GetFiles(
            Path.Combine(Repository.Folder, "Analyzers", layer),
            "*.cs",
            SearchOption.AllDirectories
        )
        select CSharpSyntaxTree.ParseText(File.ReadAllText(path), path: path);
}

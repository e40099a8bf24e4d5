using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Tests.Meta;

[LongTest]
public class LayerTests
{
    private const string Root = "MemTrace.Analyzers.";

    /// <summary>The layers that know nothing of Roslyn.</summary>
    private static readonly string[] Core =
    [
        "Collections",
        "Paths.Ir",
        "Paths.Models",
        "Paths.Flows",
        "Paths.Domain",
        "Paths.Execution",
        "Paths.Checks",
        "Paths.Verdicts",
        "Counters.Tallies",
    ];

    /// <summary>The layers that read symbols and syntax.</summary>
    private static readonly string[] Front =
    [
        "Common",
        "Contracts",
        "Generator",
        "Paths.Lowering",
        "Paths.Inference",
        "Paths.Members",
        "Counters.Members",
        "Counters.Entries",
        "Holders",
        "Findings",
        "Rules",
    ];

    /// <summary>Each may use only those before it.</summary>
    private static readonly string[] Layers = [.. Core, .. Front];

    [Fact]
    public void Every_folder_is_a_layer()
    {
        var folders =
            from top in FoldersIn("").Except(["bin", "obj"])
            from layer in Layers.Contains(top)
                ? [top]
                : FoldersIn(top).Select(inner => $"{top}.{inner}").DefaultIfEmpty(top)
            select layer;
        Assert.Equal(Layers.Order(), folders.Order());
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
                ) || later.Any(other => Names(node, other))
            select $"{tree.FilePath}: {node as NameSyntax}"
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
            from tree in Parse([
                .. Core,
                "Paths.Lowering",
                "Paths.Inference",
                "Paths.Members",
                "Counters.Members",
                "Findings.Driver",
            ])
            from type in tree.GetRoot().DescendantNodes().OfType<TypeDeclarationSyntax>()
            where type.Modifiers.Any(SyntaxKind.PartialKeyword)
            select type.Identifier.Text
        );

    /// <summary>Rules, fixes and commands get findings from the list, where the two engines have been reconciled.</summary>
    [Theory]
    [InlineData("Analyzers/Rules")]
    [InlineData("CodeFixes")]
    [InlineData("Tools/Tool")]
    public void Only_the_list_reads_the_findings_of_an_engine(string folder)
    {
        string[] unreconciled =
        [
            nameof(PathMatch),
            nameof(PathMatch.Refutes),
            nameof(PathMatch.FindingsIn),
            nameof(PathMatch.StoresOfCopy),
            nameof(PathAnalysis),
            nameof(GroupFindings),
            nameof(FindingBuilder),
            nameof(DistinctVerdicts),
        ];

        Assert.Empty(
            from path in Directory.GetFiles(
                Path.Combine(Repository.Folder, folder),
                "*.cs",
                SearchOption.AllDirectories
            )
            from name in CSharpSyntaxTree
                .ParseText(File.ReadAllText(path))
                .GetRoot()
                .DescendantNodes()
                .OfType<IdentifierNameSyntax>()
            where unreconciled.Contains(name.Identifier.Text) || IsQuestionAboutStore(name)
            select $"{path}: {name}"
        );

        static bool IsQuestionAboutStore(IdentifierNameSyntax name) =>
            name
                is {
                    Identifier.Text: nameof(PathMatch.About),
                    Parent: MemberAccessExpressionSyntax
                    {
                        Expression: MemberAccessExpressionSyntax { Name.Identifier.Text: nameof(HolderFindings.Paths) }
                    }
                };
    }

    /// <summary>Whether a name is that of a layer, in full or as the start of a qualified type name.</summary>
    private static bool Names(SyntaxNode node, string layer) =>
        node is QualifiedNameSyntax name
        && (name.ToString() == Root + layer || $".{layer}".EndsWith($".{name.Left}", StringComparison.Ordinal));

    private static string FolderOf(string layer) => Path.Combine([Repository.Folder, "Analyzers", .. layer.Split('.')]);

    private static IEnumerable<string> FoldersIn(string layer) =>
        new DirectoryInfo(FolderOf(layer)).GetDirectories().Select(folder => folder.Name);

    private static IEnumerable<SyntaxTree> Parse(string[] layers) =>
        from layer in layers
        from path in Directory.GetFiles(FolderOf(layer), "*.cs", SearchOption.AllDirectories)
        select CSharpSyntaxTree.ParseText(File.ReadAllText(path), path: path);
}

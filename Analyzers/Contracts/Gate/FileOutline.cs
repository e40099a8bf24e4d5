using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>The names that a file declares outside of types.</summary>
/// <param name="Aliases">The aliases at the top of the file.</param>
/// <param name="Types">The outermost types, each with the last part of its namespace.</param>
internal sealed record FileOutline(string[] Aliases, string[] Types)
{
    private static readonly ConditionalWeakTable<SyntaxTree, FileOutline> Outlines = new();

    public static FileOutline Of(SyntaxTree tree) => Outlines.GetValue(tree, Read);

    /// <summary>Divides the files into groups so that all parts of a type are in one group.</summary>
    public static List<SyntaxTree[]> Groups(Compilation compilation)
    {
        var files = compilation.SyntaxTrees.ToArray();
        var parents = Enumerable.Range(0, files.Length).ToArray();
        var firstFiles = new Dictionary<string, int>(files.Length);
        for (var file = 0; file < files.Length; file++)
        {
            foreach (var type in Of(files[file]).Types)
            {
                if (firstFiles.TryGetValue(type, out var first))
                    parents[Root(file)] = Root(first);
                else
                    firstFiles.Add(type, file);
            }
        }

        return [.. Enumerable.Range(0, files.Length).GroupBy(Root, file => files[file], (_, group) => group.ToArray())];

        int Root(int file)
        {
            while (parents[file] != file)
                file = parents[file];
            return file;
        }
    }

    private static FileOutline Read(SyntaxTree tree)
    {
        var root = (CompilationUnitSyntax)tree.GetRoot();
        var aliases = root.Usings.Select(directive => directive.Alias?.Name.Identifier.ValueText).OfType<string>();
        var types =
            from type in root.DescendantNodes(node => node == root || node is BaseNamespaceDeclarationSyntax)
                .OfType<TypeDeclarationSyntax>()
            let space = (type.Parent as BaseNamespaceDeclarationSyntax)?.Name.GetLastToken().ValueText
            select $"{space}.{type.Identifier.ValueText}";
        return new([.. aliases], [.. types]);
    }
}

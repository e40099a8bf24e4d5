using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>What all styles do to a program.</summary>
internal static class Replacing
{
    /// <summary>Replaces the nodes of a type, inner ones first.</summary>
    /// <param name="model">The program.</param>
    /// <param name="change">Is given the node that the model knows, and the same with what is in it replaced; null leaves it as it is.</param>
    public static SyntaxNode Replace<T>(this SemanticModel model, Func<T, T, SyntaxNode?> change)
        where T : SyntaxNode
    {
        var root = model.SyntaxTree.GetRoot();
        return root.ReplaceNodes(root.DescendantNodes().OfType<T>(), (known, node) => change(known, node)?.WithTriviaFrom(node) ?? node);
    }
}

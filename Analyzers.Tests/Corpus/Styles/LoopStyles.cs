using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of going round.</summary>
internal static class LoopStyles
{
    /// <summary>Each <c>foreach</c> over a variable that is a list or an array, and is not named in the loop, counts instead.</summary>
    public static SyntaxNode ForEachCounted(SemanticModel model) => model.Replace<ForEachStatementSyntax>((known, loop) =>
    {
        var count = model.GetTypeInfo(known.Expression).Type switch
        {
            IArrayTypeSymbol { Rank: 1 } => "Length",
            { Name: "List" or "IReadOnlyList" or "IList" or "Batch" } => "Count",
            _ => null,
        };
        var (all, index) = (loop.Expression.ToString(), $"index{known.SpanStart}");
        return count is null || !loop.Type.IsVar || model.GetOperation(known.Expression) is not (ILocalReferenceOperation or IParameterReferenceOperation or IFieldReferenceOperation) || loop.Statement.DescendantNodes().Any(node => node is IdentifierNameSyntax && node.ToString() == all)
            ? null
            : ParseStatement($"for (var {index} = 0; {index} < {all}.{count}; {index}++) {{ var {loop.Identifier} = {all}[{index}]; {loop.Statement} }}");
    });

    /// <summary>Each <c>for</c> that nothing continues is a <c>while</c>.</summary>
    public static SyntaxNode ForsAsWhiles(SemanticModel model) => model.Replace<ForStatementSyntax>((_, loop) =>
        loop is { Declaration: { } counters, Condition: { } condition } && !loop.DescendantNodes().OfType<ContinueStatementSyntax>().Any()
            ? ParseStatement($"{{ {counters}; while ({condition}) {{ {(loop.Statement is BlockSyntax body ? body.Statements.ToFullString() : loop.Statement)} {string.Concat(loop.Incrementors.Select(step => $"{step}; "))} }} }}")
            : null);

    /// <summary><c>var count = pages.Count; for (…; i &lt; count; …)</c>, where the loop only takes elements of the collection.</summary>
    public static SyntaxNode BoundsInLocals(SemanticModel model) => model.Replace<ForStatementSyntax>((known, loop) =>
        known.Condition is BinaryExpressionSyntax { Right: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Count" or "Length", Expression: IdentifierNameSyntax all } } &&
        model.GetOperation(all) is ILocalReferenceOperation or IParameterReferenceOperation &&
        loop.Statement.DescendantNodes().All(node => node is not IdentifierNameSyntax || node.ToString() != all.ToString() || node.Parent is ElementAccessExpressionSyntax) &&
        ((BinaryExpressionSyntax)loop.Condition!).Right is var bound
            ? Block(ParseStatement($"var count{known.SpanStart} = {bound}; "), loop.ReplaceNode(bound, IdentifierName($"count{known.SpanStart}")))
            : null);
}

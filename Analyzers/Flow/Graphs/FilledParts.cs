using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Arrays that are filled and gone through by loops with one and the same head, told by the syntax: nothing ever stands in the slots that <c>for (var i = 1; i &lt;= n; i++)</c> leaves out.
/// </summary>
internal static class FilledParts
{
    /// <summary>The head of a counting loop, without the name of its counter.</summary>
    /// <param name="End">The first number that the counter does not get to.</param>
    private readonly record struct Head(string Start, string End, int Step);

    /// <summary>The array that the loop takes slots of; null where some code uses others, or where the loop goes through all from the first.</summary>
    public static ExpressionSyntax? UsedBy(CountingLoop loop, Graphs graphs, CancellationToken cancellationToken)
    {
        if (HeadOf(loop, null) is null or { Start: "0", Step: 1 })
            return null;
        return loop.Nodes.OfType<ElementAccessExpressionSyntax>()
            .Where(slot => MemberNames.WrittenIn(slot.Expression) is not null && IndexOf(slot, loop) is not null)
            .GroupBy(slot => MemberNames.WrittenIn(slot.Expression)).Select(slots => slots.First())
            .FirstOrDefault(slot => IsOnlyUsedSo(slot, loop, graphs.ModelOf(slot.SyntaxTree), cancellationToken))?.Expression;
    }

    private static bool IsOnlyUsedSo(ElementAccessExpressionSyntax slot, CountingLoop loop, SemanticModel model, CancellationToken cancellationToken)
    {
        if (model.GetSymbolInfo(slot.Expression, cancellationToken).Symbol is not { DeclaringSyntaxReferences: [var declaration] } array)
            return false;

        // Where the array can be used: its member, or its type.
        SyntaxNode[] scope = array switch
        {
            ILocalSymbol when slot.FirstAncestorOrSelf<MemberDeclarationSyntax>() is { } member => [member],
            { Field: not null, DeclaredAccessibility: Accessibility.Private } => [.. Declarations.Of(array.ContainingType)],
            _ => [],
        };
        var made = WritesIn(scope, array.Name).Select(write => write.Value).Append((declaration.GetSyntax(cancellationToken) as VariableDeclaratorSyntax)?.Initializer?.Value).OfType<ExpressionSyntax>().Distinct().ToArray();
        if (scope.Length == 0 || made is not [ArrayCreationExpressionSyntax { Initializer: null, Type.RankSpecifiers: [{ Sizes: [var size] }, ..] }])
            return false;
        var length = (array.Name, size.Text);
        if (HeadOf(loop, length) is not { } head || !IsSteady(loop, array, scope, model))
            return false;
        var index = IndexOf(slot, loop);
        return scope.SelectMany(part => Locals.NamesIn(part, array.Name)).Select(name => name.Qualified).All(used => used.Parent switch
        {
            ElementAccessExpressionSyntax access when access.Expression == used => CountingLoop.Around(access).Any(other => IndexOf(access, other) is { } under && under == index && HeadOf(other, length) == head),
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Length" } asked => asked.Expression == used,
            AssignmentExpressionSyntax set => set.Left == used,
            CommonForEachStatementSyntax or BinaryExpressionSyntax or IsPatternExpressionSyntax => true,
            _ => false,
        });
    }

    private static IEnumerable<Write> WritesIn(SyntaxNode[] scope, string name) => scope.SelectMany(part => Writes.In(part, name));

    /// <summary>The head stands for the same numbers wherever it is written.</summary>
    private static bool IsSteady(CountingLoop loop, ISymbol array, SyntaxNode[] scope, SemanticModel model) =>
        loop.Start.DescendantNodesAndSelf().Concat(loop.Condition.DescendantNodes()).OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText != loop.Counter && name.Identifier.ValueText != array.Name && !IsOfAnother(name))
            .All(name => WritesIn(scope, name.Identifier.ValueText).All(write => array is not ILocalSymbol && write.IsInitial) &&
                         (array is ILocalSymbol || model.GetSymbolInfo(name).Symbol is IFieldSymbol or IPropertySymbol or IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } }));

    /// <summary>A member of something else that is named itself.</summary>
    private static bool IsOfAnother(IdentifierNameSyntax name) => name.Parent is MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } access && access.Name == name;

    private static Head? HeadOf(CountingLoop loop, (string Array, string Size)? length)
    {
        var end = loop.Condition.Bound.Text;
        if (length is var (array, size) && end == array + ".Length")
            end = size;
        if (loop.Condition.Relation == SyntaxKind.LessThanOrEqualExpression)
            end = end.EndsWith("-1", StringComparison.Ordinal) ? end.Substring(0, end.Length - 2) : end + "+1";
        else if (loop.Condition.Relation != SyntaxKind.LessThanExpression)
            return null;
        return loop is { Step.By: > 0 and var step, IsSteady: true } ? new Head(loop.Start.Text, end, step) : null;
    }

    /// <summary>How far below the counter the slot is: not at all, or by where the loop starts; null where it is another slot.</summary>
    private static string? IndexOf(ElementAccessExpressionSyntax slot, CountingLoop loop) => slot.ArgumentList.Arguments is not [{ Expression: var index }] ? null : index switch
    {
        IdentifierNameSyntax name when name.Identifier.ValueText == loop.Counter => string.Empty,
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression } below when below.Left.Text == loop.Counter && below.Right.IsSameAs(loop.Start) => "start",
        _ => null,
    };
}

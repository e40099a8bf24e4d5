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
    public static ExpressionSyntax? UsedBy(ForStatementSyntax loop, SemanticModel model, CancellationToken cancellationToken)
    {
        if (CounterOf(loop) is not { } counter || HeadOf(loop, counter, null) is null or { Start: "0", Step: 1 })
            return null;
        return loop.Statement.DescendantNodes().OfType<ElementAccessExpressionSyntax>()
            .Where(slot => MemberNames.WrittenIn(slot.Expression) is not null && IndexOf(slot, counter) is not null)
            .GroupBy(slot => MemberNames.WrittenIn(slot.Expression)).Select(slots => slots.First())
            .FirstOrDefault(slot => IsOnlyUsedSo(slot, loop, counter, model, cancellationToken))?.Expression;
    }

    private static bool IsOnlyUsedSo(ElementAccessExpressionSyntax slot, ForStatementSyntax loop, string counter, SemanticModel model, CancellationToken cancellationToken)
    {
        if (model.GetSymbolInfo(slot.Expression, cancellationToken).Symbol is not { Kind: SymbolKind.Local or SymbolKind.Field, DeclaringSyntaxReferences: [var declaration] } array ||
            declaration.GetSyntax(cancellationToken) is not VariableDeclaratorSyntax declarator || ScopeOf(declarator, array) is not { } scope)
        {
            return false;
        }

        var made = Writes.In(scope, array.Name).Select(write => write.Value).Append(declarator.Initializer?.Value).OfType<ExpressionSyntax>().Distinct().ToArray();
        if (made is not [ArrayCreationExpressionSyntax { Initializer: null, Type.RankSpecifiers: [{ Sizes: [var size] }, ..] }])
            return false;
        var length = (array.Name, size.Text);
        if (HeadOf(loop, counter, length) is not { } head || !IsSteady(loop, counter, array, scope, model))
            return false;
        var index = IndexOf(slot, counter);
        return scope.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == array.Name).All(IsAlike);

        bool IsAlike(IdentifierNameSyntax name)
        {
            var used = name.Qualified;
            return used.Parent switch
            {
                ElementAccessExpressionSyntax access when access.Expression == used => access.Ancestors().OfType<ForStatementSyntax>().Any(other =>
                    CounterOf(other) is { } its && IndexOf(access, its) is { } under && under == index && HeadOf(other, its, length) == head),
                MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Length" } asked => asked.Expression == used,
                AssignmentExpressionSyntax made => made.Left == used,
                CommonForEachStatementSyntax or BinaryExpressionSyntax or IsPatternExpressionSyntax => true,
                _ => false,
            };
        }
    }

    /// <summary>Where the array can be used: its member, or its type.</summary>
    private static SyntaxNode? ScopeOf(VariableDeclaratorSyntax declarator, ISymbol array) =>
        array is ILocalSymbol ? declarator.FirstAncestorOrSelf<MemberDeclarationSyntax>()
        : array is { DeclaredAccessibility: Accessibility.Private, ContainingType.DeclaringSyntaxReferences.Length: 1 } ? declarator.FirstAncestorOrSelf<TypeDeclarationSyntax>()
        : null;

    /// <summary>The head stands for the same numbers wherever it is written.</summary>
    private static bool IsSteady(ForStatementSyntax loop, string counter, ISymbol array, SyntaxNode scope, SemanticModel model) =>
        loop.Declaration!.DescendantNodes().Concat(loop.Condition!.DescendantNodes()).OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText != counter && name.Identifier.ValueText != array.Name && !IsOfAnother(name))
            .All(name => Writes.In(scope, name.Identifier.ValueText).All(write => array is IFieldSymbol && (write.Kind == WriteKind.Declared || write.Node.FirstAncestorOrSelf<ConstructorDeclarationSyntax>() is not null)) &&
                (array is ILocalSymbol || model.GetSymbolInfo(name).Symbol is IFieldSymbol or IPropertySymbol or IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } }));

    /// <summary>The type of the counter, or a member of something else that is named itself.</summary>
    private static bool IsOfAnother(IdentifierNameSyntax name) =>
        name.Parent is VariableDeclarationSyntax || (name.Parent is MemberAccessExpressionSyntax { Expression: not ThisExpressionSyntax } access && access.Name == name);

    private static string? CounterOf(ForStatementSyntax loop) =>
        loop is { Declaration.Variables: [{ Initializer: not null, Identifier.ValueText: var counter }], Incrementors.Count: 1, Condition: BinaryExpressionSyntax { Subject: IdentifierNameSyntax { Identifier.ValueText: var compared } } } && compared == counter ? counter : null;

    private static Head? HeadOf(ForStatementSyntax loop, string counter, (string Array, string Size)? length)
    {
        var condition = (BinaryExpressionSyntax)loop.Condition!;
        var end = condition.Bound.Text;
        if (length is var (array, size) && end == array + ".Length")
            end = size;
        if (condition.Relation == SyntaxKind.LessThanOrEqualExpression)
            end = end.EndsWith("-1", StringComparison.Ordinal) ? end.Substring(0, end.Length - 2) : end + "+1";
        else if (condition.Relation != SyntaxKind.LessThanExpression)
            return null;
        return loop.Incrementors[0].Increment?.By is not (> 0 and var step) || Writes.In(loop.Statement, counter).Any() ? null : new Head(loop.Declaration!.Variables[0].Initializer!.Value.Text, end, step);
    }

    /// <summary>How far below the counter the slot is: not at all, or by where the loop starts; null where it is another slot.</summary>
    private static string? IndexOf(ElementAccessExpressionSyntax slot, string counter) => slot.ArgumentList.Arguments is not [{ Expression: var index }] ? null : index switch
    {
        IdentifierNameSyntax name when name.Identifier.ValueText == counter => string.Empty,
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.SubtractExpression, Left: IdentifierNameSyntax name } below when name.Identifier.ValueText == counter &&
            slot.Ancestors().OfType<ForStatementSyntax>().FirstOrDefault(loop => CounterOf(loop) == counter) is { } loop && loop.Declaration!.Variables[0].Initializer!.Value.Text == below.Right.Text => "start",
        _ => null,
    };
}

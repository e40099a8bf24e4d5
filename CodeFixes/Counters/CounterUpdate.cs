using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counters;

/// <summary>A statement that adds to a counter or subtracts from it, as a pattern for another one.</summary>
/// <param name="Fault">The finding.</param>
/// <param name="Counter">The counter as the statement writes it.</param>
/// <param name="Amount">The amount, without its sign.</param>
/// <param name="Interlocked">The name of that class as the statement writes it. Null for an assignment.</param>
internal sealed record CounterUpdate(
    Fault Fault,
    ExpressionSyntax Counter,
    ExpressionSyntax Amount,
    string? Interlocked
)
{
    /// <summary>The updates of the finding's counter in the declaration of its type.</summary>
    public static IEnumerable<CounterUpdate> AllIn(Fault fault) =>
        (fault.Node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.DescendantNodes() ?? [])
            .Select(node => Of(fault, node))
            .OfType<CounterUpdate>()
            .Where(update =>
                update.Counter
                    is IdentifierNameSyntax
                        or MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax }
            )
            .Where(update => update.Counter.GetLastToken().ValueText == fault.Local);

    public string Reset() => Interlocked is null ? $"{Counter} = 0;" : $"{Interlocked}.Exchange(ref {Counter}, 0);";

    /// <summary>The statement for other variables. Null unless each variable of the amount has exactly one of its type among them.</summary>
    public string? For(List<ISymbol> variables, bool isSubtraction)
    {
        Dictionary<SyntaxNode, string> names = [];
        foreach (var name in Amount.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>())
        {
            if (TypeOfVariable(Fault.Source.Model.GetSymbolInfo(name, Fault.CancellationToken).Symbol) is not { } type)
                continue;
            if (
                variables.FindAll(variable => SymbolEqualityComparer.Default.Equals(TypeOfVariable(variable), type))
                is not [var match]
            )
                return null;
            names[name] = match.Name;
        }

        var amount = Amount.ReplaceNodes(names.Keys, (old, _) =>
            SyntaxFactory.IdentifierName(names[old]).WithTriviaFrom(old)
        );
        var negated = amount is BinaryExpressionSyntax or ConditionalExpressionSyntax ? $"-({amount})" : $"-{amount}";
        return Interlocked is null
            ? $"{Counter} {(isSubtraction ? "-=" : "+=")} {amount};"
            : $"{Interlocked}.Add(ref {Counter}, {(isSubtraction ? negated : amount)});";
    }

    private static CounterUpdate? Of(Fault fault, SyntaxNode node) =>
        node switch
        {
            AssignmentExpressionSyntax assignment
                when assignment.Kind()
                    is SyntaxKind.AddAssignmentExpression
                        or SyntaxKind.SubtractAssignmentExpression => new(
                fault,
                assignment.Left,
                assignment.Right,
                null
            ),
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Add", Expression: var type },
                ArgumentList.Arguments: [{ RefKindKeyword.RawKind: (int)SyntaxKind.RefKeyword } counter, var amount],
            } when type.GetLastToken().ValueText == nameof(System.Threading.Interlocked) => new(
                fault,
                counter.Expression,
                WithoutSign(amount.Expression),
                type.ToString()
            ),
            _ => null,
        };

    private static ExpressionSyntax WithoutSign(ExpressionSyntax amount) =>
        amount switch
        {
            PrefixUnaryExpressionSyntax negation when negation.IsKind(SyntaxKind.UnaryMinusExpression) => WithoutSign(
                negation.Operand
            ),
            ParenthesizedExpressionSyntax parentheses => parentheses.Expression,
            _ => amount,
        };

    private static ITypeSymbol? TypeOfVariable(ISymbol? symbol) =>
        (symbol as ILocalSymbol)?.Type ?? (symbol as IParameterSymbol)?.Type;
}

using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>What other threads may have done while this one waited for a lock or a task.</summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// A flag or number that members set, <c>_closed</c>, may be another by now. A field that was found null still counts as null, unless the code itself
    /// looks again before it writes there.
    /// </summary>
    private void LetOthersIn(SyntaxNode at)
    {
        ForgetAnswersOf(Value.This);
        ForgetUnnamed(at);
        ForgetLeftRunning();
        ForgetAssignedMeanwhile(at, isCalledBack: false);
        S.Rewrite(value => value is TermValue { Kind: TermKind.Member, Data: ISymbol member } term && term.Arguments is [{ } instance] && instance.Equals(Value.This) && IsSetMeanwhile(member)
            ? new UnknownValue(Ids.Of(null, value, "before"))
            : null);
        foreach (var variable in S.Variables.Where(v => v.Value is ConstantValue { IsNull: true } && v.Key.Member is ISymbol { Field: not null } && Value.This.Equals(v.Key.Instance)).ToArray())
        {
            // Who disposes an object for the first time is alone with its guard.
            if (!IsAsBefore(variable.Key.Instance, (ISymbol)variable.Key.Member!) && IsTestedNext((ISymbol)variable.Key.Member!, at))
                S.Remove(variable.Key);
        }

        LetOthersChangeCollections(at);
    }

    private bool IsSetMeanwhile(ISymbol member) => member switch
    {
        { Field: { IsReadOnly: false, Type: { } type } } => (IsFlag(type) || (IsNumeric(type) && CountedIn(member) is null)) && Context.Graphs.IsSetInMembers(member),
        IPropertySymbol { SetMethod: { IsInitOnly: false }, Type: { } type } => IsFlag(type) && Context.Graphs.IsSetInMembers(member),
        _ => false,
    };

    private static bool IsFlag(ITypeSymbol type) => type.SpecialType == SpecialType.System_Boolean || type.TypeKind == TypeKind.Enum;

    /// <summary>The next that the body does with the field is to ask whether it is null.</summary>
    private static bool IsTestedNext(ISymbol field, SyntaxNode at) => NextUse(field, at) is { } use && IsTested(use);

    private static ExpressionSyntax? NextUse(ISymbol field, SyntaxNode at)
    {
        // `_memo = await …` writes at once.
        if (at.Ancestors().OfType<AssignmentExpressionSyntax>().Any(assignment => MemberNames.WrittenIn(assignment.Left) == field.Name))
            return null;
        var body = at.Ancestors().FirstOrDefault(node => node is MemberDeclarationSyntax or LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax);
        var end = at is LockStatementSyntax entered ? entered.Expression.Span.End : at.Span.End;
        var next = body?.DescendantNodes().OfType<IdentifierNameSyntax>().FirstOrDefault(name => name.SpanStart > end && name.Identifier.ValueText == field.Name);
        return next?.Qualified;
    }

    private static bool IsTested(ExpressionSyntax tested) => tested.Parent switch
    {
        IsPatternExpressionSyntax or ConditionalAccessExpressionSyntax => true,
        BinaryExpressionSyntax binary => binary.Subject == tested && binary.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression or SyntaxKind.CoalesceExpression,
        AssignmentExpressionSyntax assignment => assignment.IsKind(SyntaxKind.CoalesceAssignmentExpression) && assignment.Left == tested,
        _ => false,
    };
}

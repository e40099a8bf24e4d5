using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Every member of an enumeration, or type of a closed hierarchy, asked for by <c>if</c>: <c>if (side == Side.Left) …; if (side == Side.Right) …;</c></summary>
internal sealed partial class Evaluator
{
    /// <summary>
    /// Whether the value has none of the names that there are once the <c>if</c> is decided so. As with a switch, it counts where somebody wrote that down: an <c>else</c> behind all of
    /// the names, or code that throws.
    /// </summary>
    private bool IsPastEveryName(IOperation condition, Value value, bool outcome, State state)
    {
        if (AskedIn(MeantBy(condition)) is not { } tested || NamedTypeOf(tested) is not var (type, mayBeNull) || IfAround(condition.Syntax) is not { } statement)
            return false;
        var isPast = false;
        Within(state, () =>
        {
            isPast = AskedOf(value) is { } asked && IsNoneOf(asked, type) && (!mayBeNull || Assumptions.DecideNull(S, asked) == false);
        });
        return isPast && !IsForOthers(outcome ? statement.Statement : statement.Else?.Statement, type);
    }

    /// <summary>The enumeration or abstract type of what is asked, and whether it may be null instead.</summary>
    private static (INamedTypeSymbol Type, bool MayBeNull)? NamedTypeOf(IOperation tested)
    {
        var declared = tested switch
        {
            IParameterReferenceOperation parameter => parameter.Parameter.Type,
            IFieldReferenceOperation field => field.Field.Type,
            IPropertyReferenceOperation property => property.Property.Type,
            _ => tested.Type,
        };
        return declared switch
        {
            INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [INamedTypeSymbol { TypeKind: TypeKind.Enum } type] } => (type, true),
            INamedTypeSymbol { TypeKind: TypeKind.Enum } type => (type, false),
            INamedTypeSymbol { TypeKind: TypeKind.Class, IsAbstract: true } type => (type, type.NullableAnnotation == NullableAnnotation.Annotated && tested is not ILocalReferenceOperation),
            _ => null,
        };
    }

    /// <summary>The value that a condition compares with a constant, or asks for its type.</summary>
    private static Value? AskedOf(Value condition)
    {
        Value? asked = null;
        condition.Visit(part => asked ??= part switch
        {
            TermValue { Kind: TermKind.IsType } test => test[0],
            TermValue { Kind: TermKind.Equal or TermKind.Less, Arguments: [var value, ConstantValue] } => value,
            TermValue { Kind: TermKind.Less, Arguments: [ConstantValue, var value] } => value,
            _ => null,
        });
        return asked;
    }

    private static IfStatementSyntax? IfAround(SyntaxNode condition)
    {
        var current = (condition as ExpressionSyntax)?.Used ?? condition;
        while (current.Parent is ExpressionSyntax outer and not (AnonymousFunctionExpressionSyntax or ConditionalExpressionSyntax))
            current = outer.Used;
        return current.Parent is IfStatementSyntax statement && statement.Condition == current ? statement : null;
    }

    /// <summary>The branch is there for values that have no name.</summary>
    private bool IsForOthers(StatementSyntax? branch, INamedTypeSymbol type)
    {
        if (branch?.Parts is null or [])
            return false;
        if (branch.Parts is [.., ThrowStatementSyntax])
            return true;
        var named = new HashSet<string>(PathCondition.Of(branch).Where(guard => guard.Guarded.Parent is IfStatementSyntax).SelectMany(guard => guard.Condition.DescendantTokens()).Select(token => token.ValueText));
        return (type.TypeKind == TypeKind.Enum ? MembersOf(type) : KindsOf(type).Cast<ISymbol>()).All(member => named.Contains(member.Name));
    }
}

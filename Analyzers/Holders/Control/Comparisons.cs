using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Control;

/// <summary>Decides the tests of a value that is presumed to be above some constants: not null, not empty, or longer than a limit.</summary>
internal sealed class Comparisons(Func<IOperation, bool> isSubject, Func<object?, bool> isAbove)
{
    /// <summary>Presumes that some values are neither null, nor zero, nor empty.</summary>
    public static Func<IOperation, bool?> Present(ExpressionReader code, Func<IOperation, bool> isPresent)
    {
        var comparisons = new Comparisons(IsSubject, constant => constant is null or 0 or 0L or 0U or 0UL);
        return test =>
            test switch
            {
                IIsNullOperation absence => IsSubject(absence.Operand) ? false : null,
                _ when Asked(test, ModelTag.Vacant) => false,
                _ when Asked(test, ModelTag.Occupied) => true,
                _ => comparisons.ValueOf(test),
            };

        bool IsSubject(IOperation value) =>
            isPresent(code.Bare(value))
            || isPresent(code.Resolve(value))
            || Asked(code.Resolve(value), ModelTag.Amount);

        bool Asked(IOperation query, ModelTag tag) =>
            ExpressionReader.SymbolOf(query) is { ContainingType: { } type } member
            && ModelTable.Shipped.HasTag(tag, type.Name, member.Name)
            && query.ChildOperations.ToList() is [var only]
            && IsSubject((only as IArgumentOperation)?.Value ?? only);
    }

    /// <summary>Null for any other test.</summary>
    public bool? ValueOf(IOperation test) =>
        test switch
        {
            IBinaryOperation binary when IsBelow(binary.RightOperand) && isSubject(binary.LeftOperand) => Compare(
                binary.OperatorKind,
                leftIsGreater: true
            ),
            IBinaryOperation binary when IsBelow(binary.LeftOperand) && isSubject(binary.RightOperand) => Compare(
                binary.OperatorKind,
                leftIsGreater: false
            ),
            IIsPatternOperation match when isSubject(match.Value) => Matches(match.Pattern),
            _ => null,
        };

    private bool? Matches(IPatternOperation pattern) =>
        pattern switch
        {
            IConstantPatternOperation constant when IsBelow(constant.Value) => false,
            IRelationalPatternOperation relation when IsBelow(relation.Value) => Compare(
                relation.OperatorKind,
                leftIsGreater: true
            ),
            INegatedPatternOperation not => !Matches(not.Pattern),
            IBinaryPatternOperation { OperatorKind: BinaryOperatorKind.Or } either => Matches(either.LeftPattern)
                | Matches(either.RightPattern),
            IBinaryPatternOperation both => Matches(both.LeftPattern) & Matches(both.RightPattern),
            IListPatternOperation { Patterns: [] } => false,

            ITypePatternOperation or IDeclarationPatternOperation when IsCaseWithoutBytes(pattern) => false,

            // 'is { }' and 'is { Length: > 0 }' test no type, and ask the same of each part.
            IRecursivePatternOperation { DeconstructionSubpatterns: [] } parts when KeepsType(parts) =>
                parts.PropertySubpatterns.All(part => Matches(part.Pattern) == true) ? true : null,
            ITypePatternOperation or IDeclarationPatternOperation when KeepsType(pattern) => true,
            _ => null,
        };

    /// <summary>A union is presumed to have its bytes. So a test for its only case with bytes passes.</summary>
    private static bool KeepsType(IPatternOperation pattern) =>
        SymbolFacts.Same(pattern.InputType.WithoutNullable(), pattern.NarrowedType)
        || (CasesWithBytes(pattern) is [var only] && SymbolFacts.Same(only, pattern.NarrowedType));

    private static bool IsCaseWithoutBytes(IPatternOperation pattern) =>
        CasesWithBytes(pattern) is not []
        && Unions.IsCase(pattern.NarrowedType, pattern.InputType.WithoutNullable())
        && IsOnlyStatus(pattern.NarrowedType);

    private static List<ITypeSymbol> CasesWithBytes(IPatternOperation pattern) =>
        [.. Unions.CasesOf(pattern.InputType.WithoutNullable()).Where(one => !IsOnlyStatus(one))];

    /// <summary>An error, a number, or an object of numbers and strings, such as <c>record Miss(string Key)</c>.</summary>
    private static bool IsOnlyStatus(ITypeSymbol type) =>
        type.IsException()
        || PlainTypes.IsScalar(type)
        || (
            type is INamedTypeSymbol { IsAbstract: false, DeclaringSyntaxReferences: not [] }
            && type.SelfAndBases()
                .SelectMany(part => part.GetMembers().OfType<IFieldSymbol>())
                .All(field =>
                    field.IsStatic
                    || PlainTypes.IsScalar(field.Type)
                    || field.Type.SpecialType == SpecialType.System_String
                )
        );

    private bool IsBelow(IOperation limit) =>
        limit.ConstantValue.HasValue
            ? isAbove(limit.ConstantValue.Value)
            : limit is IConversionOperation conversion && IsBelow(conversion.Operand);

    /// <summary>The value of a comparison of two numbers that differ. Null for any other operator.</summary>
    public static bool? Compare(BinaryOperatorKind relation, bool leftIsGreater) =>
        relation switch
        {
            BinaryOperatorKind.Equals => false,
            BinaryOperatorKind.NotEquals => true,
            BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual => leftIsGreater,
            BinaryOperatorKind.LessThan or BinaryOperatorKind.LessThanOrEqual => !leftIsGreater,
            _ => null,
        };
}

using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Tool.Discovery;

/// <summary>Finds where a class compares its number of entries with a limit, as in <c>_pages.Count &gt;= capacity</c>.</summary>
internal sealed class CountComparisons(SolutionCode code)
{
    /// <summary>A test for fewer entries asks whether the collection is empty, or has a single entry.</summary>
    private const int SmallestLimit = 3;

    /// <summary>The collection or counter whose number is limited. Null if there is none.</summary>
    public ISymbol? In(INamedTypeSymbol type)
    {
        var steps = type.GetMembers().OfType<IMethodSymbol>().SelectMany(code.BodyOf).ToList();
        return (
            from test in steps.OfType<IBinaryOperation>()
            where IsComparison(test)
            from pair in ((IOperation Number, IOperation Limit)[])
                [(test.LeftOperand, test.RightOperand), (test.RightOperand, test.LeftOperand)]
            where IsLimit(pair.Limit, type)
            from part in pair.Number.DescendantsAndSelf()
            select CollectionCountedBy(part, type) ?? CounterIn(part, type, steps)
        ).FirstOrDefault(limited => limited is not null);
    }

    private static bool IsComparison(IBinaryOperation test) =>
        test.OperatorKind
            is BinaryOperatorKind.GreaterThan
                or BinaryOperatorKind.GreaterThanOrEqual
                or BinaryOperatorKind.LessThan
                or BinaryOperatorKind.LessThanOrEqual
                or BinaryOperatorKind.Equals;

    /// <summary>A constant or a setting. A variable is more likely an index, and another count is no limit either.</summary>
    private bool IsLimit(IOperation value, INamedTypeSymbol type) =>
        value.ConstantValue.HasValue
            ? value.ConstantValue.Value is int and >= SmallestLimit or long and >= SmallestLimit
            : value.DescendantsAndSelf().Any(IsSetting)
                && value.DescendantsAndSelf().All(part => CollectionCountedBy(part, type) is null);

    private static bool IsSetting(IOperation value) =>
        NumericTypes.IsNumeric(value.Type)
        && OutputOrigins.VariableOf(value) is { } variable
        && Vocabulary.Limit.IsIn(variable.Name);

    private ISymbol? CollectionCountedBy(IOperation value, INamedTypeSymbol type) =>
        value
            is IPropertyReferenceOperation
            {
                Property.Name: nameof(ICollection<>.Count),
                Instance: { Type: { } collection } receiver
            }
        && code.Shapes.Of(collection) is { Kind: ShapeKind.Container or ShapeKind.Object }
        && (receiver is IInstanceReferenceOperation ? type : OutputOrigins.VariableOf(receiver)) is { } owner
        && (
            SymbolFacts.Same(owner, type)
            || SolutionCode.FieldsOf(type).Any(field => SymbolFacts.Same(field.Symbol, owner))
        )
            ? owner
            : null;

    /// <summary>A field that the class increments and decrements.</summary>
    private static ISymbol? CounterIn(IOperation value, INamedTypeSymbol type, List<IOperation> steps)
    {
        if (
            value is not IFieldReferenceOperation { Field: var counter }
            || !SymbolFacts.Same(counter.ContainingType, type)
        )
            return null;
        var updates = steps
            .Select(step => NumberUpdate.Of(step.Syntax))
            .Where(update => update is { IsStep: true } && update.Name == counter.Name)
            .ToList();
        return updates.Exists(update => update!.Adds) && updates.Exists(update => !update!.Adds) ? counter : null;
    }
}

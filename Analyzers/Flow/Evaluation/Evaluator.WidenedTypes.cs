using System.Linq;
using MemTrace.Analyzers.Spellings;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// What a variable of a wider type holds: <c>object content = new[] { cache.Take() };</c>, <c>Task work = cache.TakeAsync();</c>. A later <c>content is Batch[] all</c> is told by the type that it had
/// before.
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>What holds copies, or a number, keeps its type where it becomes an <c>object</c>, an interface or a base.</summary>
    private void KeepType(Value value, IConversionOperation conversion)
    {
        if (conversion is not { Conversion: { IsImplicit: true, IsIdentity: false }, Operand.Type: { } from, Type: { IsReferenceType: true } } || !(IsHolding(value) || IsBoxed(value, from)) ||
            !Declarations.FilesAround(Frame.Owner).Any(Context.Graphs.AsksForTypes) || MadeAs(value) is not null || FoundToBe(value) is not null)
        {
            return;
        }

        // What a marked member hands out may be null, which is of no type.
        if (CopiesIn(value) is [{ Site.Kind: SiteKind.Expression }, ..] && (Choose(IsNull(value)) || S.IsDead))
            return;
        S.Learn(new TermValue(TermKind.IsType, Bound(from, Frame), value), Fact.Nothing with { Truth = true });
        if (IsBoxed(value, from) && value is not ConstantValue)
            S.Learn(value, S.FactOf(value) with { IsNull = false });
    }

    /// <summary><c>object state = (batch, trace); … state is (Batch b, Trace t)</c>: each part is what it is in the tuple, null only where that says so.</summary>
    private void KeepTypeOfPart(Value whole, int index, Value part)
    {
        if (part is ReferenceValue or AmountValue or ConstantValue { IsNull: true } || FoundToBe(whole) is not INamedTypeSymbol { IsTupleType: true, TupleElements: var parts } || index >= parts.Length || FoundToBe(part) is not null)
            return;
        S.Learn(new TermValue(TermKind.IsType, parts[index].Type, part), Fact.Nothing with { Truth = true });
        if (parts[index].Type.NullableAnnotation != NullableAnnotation.Annotated && Assumptions.DecideNull(S, part) is null)
            S.Learn(part, S.FactOf(part) with { IsNull = false });
    }

    /// <summary>
    /// What is in an owned field of a wide type, <c>object? _buffer</c>, is of one of the types that are stored there; so is a copy whose entries alone the field's type tells of,
    /// <c>IReadOnlyList&lt;Entry> _held = cache.Take();</c>.
    /// </summary>
    private ITypeSymbol StoredType(ISymbol symbol, ITypeSymbol type)
    {
        var shape = Context.Shapes.Of(type);
        if (symbol.Field is null || (shape.HasCopies && (type.TypeKind != TypeKind.Interface || shape.Kind is not (ShapeKind.Sequence or ShapeKind.Collection))))
            return type;
        var kinds = StoredTypes.Of(symbol, Context.Graphs, Context.CancellationToken);
        if (kinds.Count == 0 || (shape.HasCopies && kinds.Any(kind => Context.Shapes.Of(kind).Kind != ShapeKind.Copy)))
            return type;
        var one = kinds.Count == 1 ? kinds[0] : _choices.From(() => kinds);
        return one?.WithNullableAnnotation(type.NullableAnnotation) ?? type;
    }

    private static bool IsBoxed(Value value, ITypeSymbol type) => type.IsValueType && type.OriginalDefinition.SpecialType != SpecialType.System_Nullable_T && PlainTypes.IsScalar(type) && Assumptions.IsPlain(value);

    private bool IsHolding(Value value) => value is TermValue { Kind: TermKind.Task or TermKind.Tuple } || S.Object<ContainerObject>(value) is not null;

    /// <summary>What is declared as a class of the framework, <c>List&lt;Batch></c>, is that very class, and none that derives from it.</summary>
    private static bool IsVery(ITypeSymbol type) => type is INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Struct, IsAbstract: false, SpecialType: not SpecialType.System_Object } && IsSystem(type);
}

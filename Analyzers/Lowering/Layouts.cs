using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Lowering;

/// <summary>Turns the shape of a type into the layout that execution builds.</summary>
internal sealed class Layouts(LoweringContext context)
{
    /// <summary>The layout of a result or parameter. Null if values of the type cannot be copies.</summary>
    public Layout? OfValue(ITypeSymbol type, Portion portion, bool isLazy, ITypeSymbol? copyType = null) =>
        ResultTypes.Awaited(type) is not { } result || PlainTypes.IsScalar(result)
            ? null
            : Of(context.Shapes.OfMarked(type, copyType), type, portion, isLazy);

    public Layout OfField(ITypeSymbol type, Portion portion, bool isMutable) =>
        Of(context.Shapes.OfOwned(type), type, portion, isLazy: false, isField: true) is var layout
        && isMutable
        && layout is CopyLayout
        && type.IsReferenceType
            ? layout with
            {
                MayBeNull = true,
            }
            : layout;

    private Layout Of(Shape shape, ITypeSymbol declared, Portion portion, bool isLazy, bool isField = false)
    {
        var type = declared.WithoutNullable();
        var irType = context.TypeOf(type);
        Layout layout = shape.Kind switch
        {
            ShapeKind.Copy => Copy(shape.Type, irType, portion),
            ShapeKind.Task => new ObjectLayout(irType, [(Field.Result, Inner(HeldIn(type)))]),
            ShapeKind.Collection or ShapeKind.Sequence when !TypeShapes.HoldsOne(type) => new ListLayout(
                irType,
                Element(TypeShapes.ElementOf(type)),
                isLazy && shape.Kind == ShapeKind.Sequence
            ),
            ShapeKind.Collection when type.Name == "TaskCompletionSource" && isField => new ObjectLayout(
                irType,
                [(Field.Result, Inner(HeldIn(type)) with { MayBeNull = true })]
            ),
            ShapeKind.Tuple or ShapeKind.Holder => new ObjectLayout(
                irType,
                [.. shape.Parts.Where(part => part.Shape.HasCopies).Select(part => Part(part.Name, part.Shape))]
            ),
            _ => Copy(shape.Innermost.Type, irType, portion),
        };
        return layout with
        {
            MayBeNull =
                declared.NullableAnnotation != NullableAnnotation.NotAnnotated
                && context.TypeOf(declared).Has(TypeTraits.Nullable),
        };

        Layout Inner(ITypeSymbol? inner) => Of(shape.Inner!, inner ?? shape.Inner!.Type, portion, isLazy);

        Layout Element(ITypeSymbol? element) =>
            element is INamedTypeSymbol { MetadataName: "KeyValuePair`2", TypeArguments: [var key, var value] }
            && !SymbolFacts.Same(shape.Inner!.Type, element)
                ? new ObjectLayout(
                    context.TypeOf(element),
                    [
                        SymbolFacts.Same(shape.Inner.Type, value.WithoutNullable())
                            ? (Field.Value, Inner(value))
                            : (Field.Key, Inner(key)),
                    ]
                )
            : type is IArrayTypeSymbol { ElementType.IsReferenceType: true } && isField
                ? Inner(element) with
                {
                    MayBeNull = true,
                }
            : Inner(element);

        (Field, Layout) Part(string name, Shape part)
        {
            var member = type.SelfAndBases()
                .SelectMany(one => one.GetMembers(name))
                .FirstOrDefault(one => one is IFieldSymbol or IPropertySymbol);
            return (
                new(name, context.TypeOf(part.Type)),
                Of(part, member?.HeldType() ?? part.Type, portion, isLazy: false)
            );
        }
    }

    private CopyLayout Copy(ITypeSymbol copy, SourceType declared, Portion portion)
    {
        var contracts = context.Contracts;
        var disposals = copy.SelfAndBases()
            .SelectMany(part => part.GetMembers("Dispose").Concat(part.GetMembers("DisposeAsync")))
            .ToList();
        var hasRelease = contracts.HasReleaseHalf(copy);
        var isKnown = hasRelease || contracts.IsReportable(copy);
        var disposal =
            portion == Portion.None && copy.SpecialType == SpecialType.System_Object ? Disposal.Releases
            : disposals.Count == 0 ? Disposal.None
            : disposals.Exists(method => contracts.For(method).ReleasesReceiver) ? Disposal.Releases
            : context.Fields.OwnedBy(copy).Count > 0 ? Disposal.Completes
            : portion == Portion.None && !hasRelease ? Disposal.Releases
            : Disposal.None;
        return new(
            declared,
            hasRelease || disposal == Disposal.Releases || (disposal == Disposal.Completes && portion == Portion.None),
            disposal,
            IsWrapper: !SymbolFacts.Same(copy, declared.Symbol) || (!isKnown && disposal == Disposal.None)
        );
    }
}

using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Patterns, as conditions over the value that is matched.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The condition under which the value matches. Names that the pattern declares are set at once: they are read only where it matched.</summary>
    private Value Match(Value value, IPatternOperation pattern)
    {
        switch (pattern)
        {
            case IConstantPatternOperation constant:
                return pattern.InputType is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } && Evaluate(constant.Value) is ConstantValue { IsNull: false } wanted
                    ? IsFlag(value, wanted)
                    : Combine(BinaryOperatorKind.Equals, value, Evaluate(constant.Value), constant, isChecked: false);
            case IRelationalPatternOperation relational:
                return Combine(relational.OperatorKind, value, Evaluate(relational.Value), relational, isChecked: false);
            case IDiscardPatternOperation:
                return Value.True;
            case INegatedPatternOperation negated:
                return Not(Match(value, negated.Pattern));
            case IBinaryPatternOperation binary:
                var left = Match(value, binary.LeftPattern);
                var right = Match(value, binary.RightPattern);
                return binary.OperatorKind == BinaryOperatorKind.And ? And(left, right) : Or(left, right);
            case ITypePatternOperation type:
                return IsType(value, type.MatchedType, type.InputType, negated: false);
            case IDeclarationPatternOperation declaration:
                if (declaration.DeclaredSymbol is { } symbol)
                {
                    Name(value, symbol);
                    S.Set(Variable.Of(symbol), value);
                }

                return declaration.MatchesNull || declaration.MatchedType is null
                    ? Value.True
                    : IsType(value, declaration.MatchedType, declaration.InputType, negated: false);
            case IRecursivePatternOperation recursive:
                return MatchRecursive(value, recursive);
            case IListPatternOperation list:
                return MatchList(value, list);
            default:
                return Unknown(pattern);
        }
    }

    private Value MatchRecursive(Value value, IRecursivePatternOperation recursive)
    {
        if (recursive.DeclaredSymbol is { } symbol)
        {
            Name(value, symbol);
            S.Set(Variable.Of(symbol), value);
        }

        if (!recursive.PropertySubpatterns.IsEmpty)
            NoteDeclaredThere(value, recursive);
        var result = recursive.InputType is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable &&
                     (recursive.MatchedType is null || SymbolEqualityComparer.Default.Equals(recursive.MatchedType, nullable.TypeArguments[0]))
            ? Not(IsNull(value))
            : recursive.MatchedType is { IsValueType: true } && recursive.InputType is { IsValueType: true }
            ? Value.True
            : IsType(value, recursive.MatchedType ?? recursive.InputType, recursive.InputType, negated: false);
        var parts = value is TermValue { Kind: TermKind.Tuple } tuple ? InOrderOf(recursive.DeconstructSymbol, tuple).Arguments : default;
        if (recursive.DeconstructSymbol is IMethodSymbol deconstruct && parts.IsDefault && !recursive.DeconstructionSubpatterns.IsEmpty)
        {
            // It runs, and may make copies, only where the type matched.
            if (!Choose(result) || S.IsDead)
                return Value.False;
            result = Value.True;
            parts = PartsOf(value, deconstruct, recursive.DeconstructionSubpatterns.Select(p => p.Syntax).ToImmutableArray(), recursive)?.Arguments ?? default;
        }

        for (var i = 0; i < recursive.DeconstructionSubpatterns.Length; i++)
        {
            var subpattern = recursive.DeconstructionSubpatterns[i];
            var part = !parts.IsDefault && i < parts.Length
                ? parts[i]
                : new TermValue(TermKind.Member, "deconstructed " + i, value);
            KeepTypeOfPart(value, i, part);
            result = And(result, Match(part, subpattern));
        }

        foreach (var subpattern in recursive.PropertySubpatterns)
        {
            // A marked property is read, and makes its copy, only where everything before it matched; so runs the code of one that is followed, or of a `Lazy`.
            if (subpattern.Member is IPropertyReferenceOperation { Property: { } read } && (Contracts.For(read).Tracks is not null || ActsBy(Contracts.For(read.GetMethod)) || IsReadThrough(read, value) || read is { Name: "Value", ContainingType.Name: "Lazy" }))
            {
                if (!Choose(result) || S.IsDead)
                    return Value.False;
                result = Value.True;
            }

            result = And(result, Match(MatchedMember(value, subpattern), subpattern.Pattern));
        }

        return result;
    }

    private Value MatchedMember(Value value, IPropertySubpatternOperation subpattern)
    {
        switch (subpattern.Member)
        {
            case IPropertyReferenceOperation { Property.GetMethod: { } getter } property when ActsBy(Contracts.For(getter)):
                return CallByContract(getter, property, value, [], property.Property.Type);
            case IPropertyReferenceOperation property when Contracts.For(property.Property).Tracks is { } tracks:
                return Acquire(property.Property.Type, tracks, property, property.Property, place: subpattern.Syntax);
            case IPropertyReferenceOperation property:
                if (ReadKnownProperty(property, value) is { } known)
                    return known;
                Use(value, subpattern);
                if (IsUnwrapped(value, property.Instance, property.Property.Type))
                    return value;
                return TupleElement(value, property.Property) ?? ReadThrough(property.Property, value, property, ImmutableArray<Value>.Empty) ?? ReadMember(value, property.Property, property.Property.Type, property);
            case IFieldReferenceOperation field:
                return ReadField(value, field);
            default:
                return Unknown(subpattern);
        }
    }

    /// <summary>The marked indexer, or <c>Slice</c>, by which a part of a list pattern reads; what is matched against nothing is not read.</summary>
    private ISymbol? MarkedReader(IListPatternOperation list, IPatternOperation part) =>
        (part is ISlicePatternOperation slice ? slice.Pattern is null or IDiscardPatternOperation ? null : slice.SliceSymbol : part is IDiscardPatternOperation ? null : list.IndexerSymbol) is { } reader &&
        Contracts.For(reader).Tracks is not null
            ? reader
            : null;

    private Value? MadeFor(IListPatternOperation list, IPatternOperation part) =>
        MarkedReader(list, part) is { } reader && ((part as ISlicePatternOperation)?.Pattern ?? part) is var matched ? Acquire(matched.InputType, Contracts.For(reader).Tracks!.Value, matched, reader) : null;

    private Value MatchList(Value value, IListPatternOperation list)
    {
        if (list.DeclaredSymbol is { } symbol)
        {
            Name(value, symbol);
            S.Set(Variable.Of(symbol), value);
        }

        Use(value, list);
        var isSliced = list.Patterns.Any(p => p is ISlicePatternOperation);
        var count = new ConstantValue((long)list.Patterns.Count(p => p is not ISlicePatternOperation));
        var size = SizeOf(value) ?? (list.LengthSymbol is { } length ? AsFound(value, length) : Unknown(list));
        NoteDeclaredThere(value, list);
        var result = And(list.InputType.IsValueType ? Value.True : Not(IsNull(value)), isSliced ? Not(LessThan(size, count, list)) : Equality(size, count));
        if (S.Object<AbstractObject>(Underlying(value)) is ContainerObject or CopyObject || list.Patterns.Any(pattern => MarkedReader(list, pattern) is not null))
        {
            // Elements are looked at only where there are as many.
            if (!Choose(result) || S.IsDead)
                return Value.False;
            result = Value.True;
        }

        // Those around a slice are taken first: the slice is what they leave.
        var (before, slice) = (0L, (ISlicePatternOperation?)null);
        for (var i = 0; i < list.Patterns.Length; i++)
        {
            if (list.Patterns[i] is ISlicePatternOperation rest)
                (before, slice) = (i, rest);
            else
                result = And(result, Match(MadeFor(list, list.Patterns[i]) ?? ElementAt(value, slice is null ? new ConstantValue((long)i) : FromEnd(list.Patterns.Length - i), list.Patterns[i]), list.Patterns[i]));
        }

        if (slice?.Pattern is { } named)
            result = And(result, Match(MadeFor(list, slice) ?? SliceOf(value, new ConstantValue(before), before == list.Patterns.Length - 1 ? null : FromEnd(list.Patterns.Length - 1 - before), slice), named));

        if (!isSliced && S.Object<ContainerObject>(value) is { IsExact: false } container &&
            container.Keyed.Length == list.Patterns.Length && container.Keyed.All(k => k.Key is ConstantValue { Content: long }))
        {
            Assumptions.BecomeExact(S, container);
        }

        return result;

        Value FromEnd(long distance) => Arithmetic(BinaryOperatorKind.Subtract, size, new ConstantValue(distance), list);
    }
}

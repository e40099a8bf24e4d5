using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Tuples, anonymous objects and records with other members.</summary>
internal sealed partial class Evaluator
{
    private Value EvaluateTuple(ITupleOperation tuple)
    {
        var names = (tuple.Type as INamedTypeSymbol)?.TupleElements.Select(e => e.CorrespondingTupleField?.Name ?? e.Name).ToArray()
            ?? tuple.Elements.Select((_, i) => "Item" + (i + 1)).ToArray();
        var parts = EvaluateEach(tuple.Elements).ToImmutableArray();
        return KeyOfParts(parts) ?? Composite(names, parts, tuple);
    }

    private Value EvaluateAnonymous(IAnonymousObjectCreationOperation anonymous)
    {
        var parts = anonymous.Initializers.OfType<ISimpleAssignmentOperation>().ToArray();
        var names = parts.Select(a => (a.Target as IPropertyReferenceOperation)?.Property.Name ?? string.Empty).ToArray();
        return Composite(names, EvaluateEach(parts.Select(p => p.Value)).ToImmutableArray(), anonymous);
    }

    /// <summary>What is shared comes back in the one part of a tuple or record that can hold it, <c>(int Version, Batch Body) Decode([SharesMemory] Batch batch)</c>, or of each of many. Else null.</summary>
    private Value? InRows(Value shared, Shape result, IOperation at)
    {
        if (result is { Kind: ShapeKind.Collection or ShapeKind.Sequence, Inner: { Kind: ShapeKind.Tuple } row } && S.Object<ContainerObject>(shared) is { Acquires: null } all &&
            all.AllItems.Select(item => InRows(item, row, at)).ToArray() is var rows && !rows.Contains(null))
        {
            return MakeContainer(at.Syntax, rows!, isExact: false, "shared");
        }

        return result.Kind == ShapeKind.Tuple && S.Object<CopyObject>(shared) is not null && result.Parts.Where(part => part.Shape.HasCopies).ToArray() is [{ Shape.Kind: ShapeKind.Copy }]
            ? Composite([.. result.Parts.Select(part => part.Name)], [.. result.Parts.Select(part => part.Shape.HasCopies ? shared : Unknown(at, part.Name))], at)
            : null;
    }

    private Value Composite(string[] names, ImmutableArray<Value> parts, IOperation at)
    {
        var term = new TermValue(TermKind.Tuple, names, parts);
        return term.IsTooDeep ? Unknown(at) : term;
    }

    private Value EvaluateWith(IWithOperation with)
    {
        var original = Evaluate(with.Operand);
        if (original is not TermValue { Kind: TermKind.Tuple, Data: string[] names } tuple)
        {
            foreach (var assignment in with.Initializer.Initializers.OfType<ISimpleAssignmentOperation>())
                Evaluate(assignment.Value);
            return original is ReferenceValue ? original : Unknown(with);
        }

        var parts = tuple.Arguments.ToBuilder();
        foreach (var assignment in with.Initializer.Initializers.OfType<ISimpleAssignmentOperation>())
        {
            var value = Evaluate(assignment.Value);
            if (assignment.Target is IPropertyReferenceOperation property && Array.IndexOf(names, property.Property.Name) is >= 0 and var index)
                parts[index] = value;
            else if (assignment.Target is IFieldReferenceOperation field && Array.IndexOf(names, field.Field.Name) is >= 0 and var place)
                parts[place] = value;
        }

        return new TermValue(TermKind.Tuple, names, parts.ToImmutable());
    }
}

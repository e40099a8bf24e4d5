using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Objects that an owned field holds for the copies in their members, <c>[OwnsMemory] Dictionary&lt;int, Node&gt; _nodes</c>: while it holds one, these members are owned as the field is.
/// </summary>
internal sealed partial class Evaluator
{
    private ReferenceValue MakeHolder(Shape shape, Source source, string part, bool isMany, bool inTask)
    {
        var holder = new ReferenceValue(Fresh(Ids.Of(Frame, source.Place, "holder", part)));
        var held = shape.Parts.Select(one => Make(one.Shape, source, $"{part}.{one.Name}", isMany, inTask)).ToArray();
        S.Put(new InstanceObject(holder.Id, isMany, shape.Type.IsValueType, shape.Type, IsHolder: true, source.Owner));
        foreach (var (member, value) in Context.Shapes.HeldMembers(shape.Type).Zip(held, (member, value) => (member, value)))
            S.Set(Variable.Of(holder, member), value);
        if (held is [var only] && S.Object<CopyObject>(only) is { } copy)
        {
            foreach (var (number, portion) in Context.Shapes.SizesKeptIn(shape.Type))
                S.Set(Variable.Of(holder, number), AmountValue.Of(copy.Id, portion, copy.Version));
            foreach (var number in FieldsOf((INamedTypeSymbol)shape.Type).Select(Storing))
            {
                if (SizeBeside(shape, source, number.Name, number.HeldType(), held) is { } size)
                    S.Set(Variable.Of(holder, number), size);
            }
        }

        return holder;
    }

    /// <summary>The bytes of the one copy in an element of an owned field, where the owner keeps them in that part; else null.</summary>
    /// <param name="copies">What is in the parts that hold copies; null in the others.</param>
    private AmountValue? SizeBeside(Shape element, Source source, string part, ITypeSymbol type, Value?[] copies) =>
        source is { Kind: SiteKind.OwnedField, Symbol.ContainingType: { } owner } && IsNumeric(type) && copies.OfType<Value>().ToArray() is [var only] && S.Object<CopyObject>(only) is { } copy &&
        new SizesBeside(Context, owner, element.Type).PortionIn(part, element.Parts[System.Array.IndexOf(copies, only)].Name) is { } portion
            ? AmountValue.Of(copy.Id, portion, copy.Version)
            : null;

    /// <summary>What is in the members of an object for which an owned field would hold it.</summary>
    private IEnumerable<Value> HeldBy(InstanceObject holder) =>
        Context.Shapes.HeldMembers(holder.Type).Select(member => S.Get(Variable.Of(new ReferenceValue(holder.Id), member))).OfType<Value>();

    /// <summary>Two members of one holder lead to the copy: <c>lane.Waiting.Enqueue(lane.Sent);</c></summary>
    private bool IsTwiceInHolder(CopyObject copy) => copy.StoredAgain is not null &&
        S.Objects.Values.OfType<InstanceObject>().Any(holder => holder.Owner is not null && HeldBy(holder).Count(held => CopiesIn(held).Exists(one => one.Id == copy.Id)) > 1);

    /// <summary>The holders in the value, and the collections in these, are the field's from here on, or nobody's.</summary>
    private void SetOwnerOfHolders(Value? value, OwnedPlace? place)
    {
        if (value is null || !S.Objects.Values.Any(item => item is InstanceObject) || (place is not null && !Context.Shapes.OfOwned(place.Symbol.HeldType()).HasHolders))
            return;
        var seen = new HashSet<Value>();
        Visit(value);

        void Visit(Value part)
        {
            if (S.Object<InstanceObject>(part) is { } holder && (place is not null || holder.IsHolder))
            {
                S.Put(holder with { IsHolder = true, Owner = place });
                foreach (var collection in HeldBy(holder).Select(S.Object<ContainerObject>).OfType<ContainerObject>().ToArray())
                    S.Put(collection with { Owner = place });
            }
            else if (seen.Add(part))
            {
                foreach (var inner in part is TermValue { Kind: TermKind.Tuple or TermKind.Task or TermKind.Node } around ? around.Arguments : S.Object<ContainerObject>(part)?.AllItems ?? [])
                    Visit(inner);
            }
        }
    }

    /// <summary>Stores in a member of an object that an owned field holds; false for any other.</summary>
    private bool AssignHeld(Value? instance, ISymbol member, Value value, IOperation at)
    {
        if (S.Object<InstanceObject>(instance) is not { Owner: { } place } holder || !Context.Shapes.HeldMembers(holder.Type).Contains(member, SymbolEqualityComparer.Default))
            return false;
        var variable = Variable.Of(instance, member);
        var old = S.Get(variable) ?? Value.Null;
        S.Set(variable, value);
        Exchange(old, value, place, at);
        return true;
    }
}

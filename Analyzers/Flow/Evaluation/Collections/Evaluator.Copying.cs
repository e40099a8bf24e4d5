using System.Collections.Generic;
using System.Linq;
using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Elements that go from one collection into another, which holds them as well from then on.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The elements that a view of the collection shows. Of a part that nothing more is known of, these are some: the others stay behind.</summary>
    private Value[] Shown(ContainerObject container, Value view, IOperation at)
    {
        if (!IsPartial(view) || container.AllItems.Any(IsEntries))
            return Seen(container, view);
        var shown = new List<Value>();
        foreach (var item in container.AllItems.ToArray())
        {
            if (!IsSingle(item))
                shown.Add(Instantiate(item, Ids.Of(Frame, at.Syntax, "added"), "item"));
            else if (_choices.Either())
                shown.Add(item);
        }

        return [.. shown];
    }

    /// <summary>Methods that copy a list, an array or a piece of memory which has some of a collection's elements; null of any other.</summary>
    private Value? KnownOfPart(IInvocationOperation call, IMethodSymbol method, TermValue part, Value[] values)
    {
        if (!IsSystem(method.ContainingType) || S.Object<ContainerObject>(Underlying(part)) is not { Acquires: null })
            return null;
        if (method.Name == "CopyTo" && values.Length > 0)
            AddAll(values[0], part, call);
        return method.Name switch
        {
            "ToArray" or "Clone" => Materialize(call, part),
            "ConvertAll" when values is [var made] && IsClosure(made) => Materialize(call, new TermValue(TermKind.Projection, null, part, made)),
            "CopyTo" => Value.Null,
            "AsReadOnly" => part,
            "GetRange" or "Slice" => Materialize(call, part),
            _ => null,
        };
    }

    /// <summary>An array that a marked member has handed out, or a copy of one, has a copy in each slot. A loop that writes there may move them about.</summary>
    private bool IsInFullArray(ContainerObject array, IOperation write) =>
        write is IAssignmentOperation { Target: IArrayElementReferenceOperation } && array is { IsExact: false, Owner: null } && (array.Length is null || array.Length.Equals(array.Filled)) && !Frame.PlacesLeadingTo(write.Syntax).Any(Loops.IsInLoop) &&
        array.Items.Length > 0 && array.Items.All(item => S.Object<CopyObject>(item) is { Site.IsElement: true, IsBorrowed: false });

    /// <summary><c>pages.CopyTo(slots, 1)</c>: a few elements take the places of others; false where either is not known one by one.</summary>
    private bool CopiesFew(ContainerObject source, Value target, Value? offset, IOperation at)
    {
        if (source is not { IsExact: true, Keyed.Length: 0 } || S.Object<ContainerObject>(target) is not { IsExact: true, Keyed.Length: 0 } slots ||
            offset is not ConstantValue { Content: long and >= 0 and var first } || first + source.Items.Length > slots.Items.Length)
        {
            return false;
        }

        for (var i = 0; i < source.Items.Length && S.Object<ContainerObject>(target) is { } now; i++)
            Store(now, new ConstantValue(first + i), source.Items[i], at);
        return true;
    }
}

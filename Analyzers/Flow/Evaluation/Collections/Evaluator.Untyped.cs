using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Collections that do not say what they hold: <c>ArrayList</c>, <c>Hashtable</c> and their like hold copies as others do. What <c>object</c> says of itself.</summary>
internal sealed partial class Evaluator
{
    private static bool IsUntyped(INamedTypeSymbol type) =>
        type is { Arity: 0, Name: "ArrayList" or "Queue" or "Stack" or "Hashtable" or "SortedList" or "OrderedDictionary" or "ListDictionary" or "HybridDictionary" } && IsSystem(type);

    /// <summary>Its elements stand under keys, not at positions.</summary>
    private static bool IsByKey(INamedTypeSymbol type) =>
        type.TypeArguments.Length == 2 || type is { Name: "Builder", ContainingType.Arity: 2 } || type is { Arity: 0, Name: "IDictionary" or "Hashtable" or "SortedList" or "OrderedDictionary" or "ListDictionary" or "HybridDictionary" };

    /// <summary><c>MemberwiseClone()</c> of an object that was made here: another one, with the same in its fields.</summary>
    private Value? Cloned(Value? instance, IOperation at) =>
        S.Object<InstanceObject>(instance) is { IsMany: false, Type: INamedTypeSymbol type } && !IsMarked(type) ? Duplicated(instance!, type, at, part: string.Empty) : null;

    /// <summary>What <c>Clone()</c> returns as an object is of the type that was cloned, with the same elements.</summary>
    private Value Cloned(ContainerObject collection, IInvocationOperation call)
    {
        var clone = MakeContainer(call.Syntax, collection.AllItems, collection.IsExact);
        if (call.Instance?.Type is { } type)
            S.Learn(new TermValue(TermKind.IsType, type, clone), Fact.Nothing with { Truth = true });
        return clone;
    }
}

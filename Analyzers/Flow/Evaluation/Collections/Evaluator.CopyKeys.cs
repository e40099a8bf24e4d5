using System.Collections.Immutable;
using System.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Dictionaries of something that has no copies under copies, or under tasks that bring them: <c>ids.ToDictionary(id => cache.TakeAsync(id), id => id)</c>. Their keys are
/// what such a collection holds here.
/// </summary>
internal sealed partial class Evaluator
{
    private bool IsByCopies(ITypeSymbol? type) =>
        type is INamedTypeSymbol { TypeArguments: [var key, var value] } && IsSystem(type) && !IsNumeric(key) && Context.Shapes.Of(key).HasCopies && !Context.Shapes.Of(value).HasCopies;

    private bool HoldsKeys(Value? dictionary, ITypeSymbol? type) =>
        S.Object<ContainerObject>(dictionary) is { Acquires: null } container && container.AllItems.Any() && container.AllItems.All(IsCopyKey) && IsByCopies(type);

    private bool IsCopyKey(Value key) => S.Object<CopyObject>(key is TermValue { Kind: TermKind.Task } task ? task[0] : key) is not null;

    /// <summary>Copies become keys; null where the elements are numbers of their bytes, each of which stays with its copy.</summary>
    private Value? ByCopies(IInvocationOperation call, IMethodSymbol method, Value source, Value[] values)
    {
        if (method.Name is not ("ToDictionary" or "ToFrozenDictionary" or "ToImmutableDictionary") || values.Length < 3 || !IsClosure(values[1]) || !IsClosure(values[2]) || !IsByCopies(method.ReturnType) ||
            IsOfNumbers(new TermValue(TermKind.Projection, null, source, values[2]), call))
        {
            return null;
        }

        // The values are not kept, but what their selector does is done.
        if (MayAct(values[2]))
        {
            var elements = Hold(Enumerate(source, call));
            Enumerate(new TermValue(TermKind.Projection, null, S.Get(elements)!, values[2]), call);
            source = S.Get(elements) ?? source;
        }

        return Materialize(call, new TermValue(TermKind.Projection, null, source, values[1]));
    }

    /// <summary>A task that is stored as a key; a copy that is one mostly has another name, and what is kept of it tells more.</summary>
    private bool StoresKey(Value dictionary, Value key, Value value, IOperation at)
    {
        if (key is not TermValue { Kind: TermKind.Task } || !IsCopyKey(key) || value is AmountValue || CopiesIn(value).Count > 0)
            return false;
        if (S.Object<ContainerObject>(dictionary) is { } container && !container.AllItems.Contains(key))
            AddItem(dictionary, key, at);
        return true;
    }

    /// <summary>What is asked of such a dictionary by a key, or done to it.</summary>
    private Value? KnownByCopies(IInvocationOperation call, IMethodSymbol method, ContainerObject container, Value[] values)
    {
        switch (method.Name)
        {
            case "Remove" or "TryRemove" when values.Length >= 1:
                if (container.AllItems.Contains(values[0]))
                    RemoveItem(container, item => item.Equals(values[0]), call);
                CollectNow(call);
                break;
            case "ContainsKey" or "TryGetValue" or "GetValueOrDefault" or "get_Item":
                break;
            default:
                return null;
        }

        foreach (var output in call.Arguments.Where(argument => argument.Parameter?.RefKind == RefKind.Out))
            Assign(output.Value, Unknown(call, "under copy"), call);
        return Unknown(call);
    }
}

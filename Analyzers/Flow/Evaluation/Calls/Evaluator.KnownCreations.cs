using System;
using System.Collections.Immutable;
using System.Linq;
using System.Threading.Tasks;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>What the constructors of the BCL's collections, tasks and wrappers make.</summary>
internal sealed partial class Evaluator
{
    private Value? KnownCreation(IObjectCreationOperation creation, INamedTypeSymbol type, Passed[] arguments)
    {
        // `class AsyncLazy<T> : Lazy<Task<T>>` is what its base is.
        if (type.BaseType is { MetadataName: "Lazy`1" or "TaskCompletionSource`1" } holder && IsSystem(holder) && arguments.All(argument => IsClosure(argument.Value) || Assumptions.IsPlain(argument.Value)))
            type = holder;
        if (!IsSystem(type) && !(type.BaseType is { } parent && IsSystem(parent) && TypeShapes.SequenceElement(parent) is not null))
            return null;
        var values = arguments.OrderBy(a => a.Ordinal).Select(a => a.Value).ToArray();
        switch (type.MetadataName)
        {
            case "KeyValuePair`2" when values.Length == 2:
                return Composite(s_pair, values.ToImmutableArray(), creation);
            case "ValueTask`1" when values.Length == 1:
                return AsTask(values[0]);
            case "IntPtr" or "UIntPtr" or "BigInteger" or "Decimal" when creation.Constructor is { Parameters: [{ Type: var given }] } && (IsNumeric(given) || given is IPointerTypeSymbol):
                return values[0];
            case "LinkedListNode`1":
                return LooseNode(values[0]);
            case "Lazy`1" or "ThreadLocal`1":
                return MakeContainer(creation.Syntax, values.Take(1).Where(value => type.Name == "Lazy" || IsClosure(value)));
            case "TaskCompletionSource`1":
                return MakeSource(creation);
            case "CountdownEvent" when values.Length == 1:
                return MakeCountdown(creation, type, values[0]);
            case "StrongBox`1" or "AsyncLocal`1" or "WeakReference`1":
                return MakeContainer(creation.Syntax, type.MetadataName == "StrongBox`1" ? values.Take(1) : Array.Empty<Value>());
            case "Progress`1" or "ActionBlock`1" when values.Length > 0 && IsClosure(values[0]):
                // It does nothing but hand on what it is given.
                return values[0];
            case "Task" or "Task`1" or "Thread" when values.Length > 0 && IsClosure(values[0]):
                return Unstarted(type.Name == "Thread" ? values.Take(1).ToArray() : values);
            case "Memory`1" or "ReadOnlyMemory`1" or "Span`1" or "ReadOnlySpan`1" or "ArraySegment`1" when values.Length > 0:
                return values.Length == 1 ? values[0] : SliceOf(values[0], values, 1, creation);
            case "ReadOnlyCollection`1" when S.Object<ContainerObject>(values[0]) is { Acquires: null }:
            case "MemoryStream" when values.Length > 0 && values[0] is TermValue { IsView: true }:
                return values[0];
        }

        if (type.Name.StartsWith("ValueTuple", StringComparison.Ordinal) || type is { Name: "Tuple", IsGenericType: true })
            return Composite(values.Select((_, i) => "Item" + (i + 1)).ToArray(), values.ToImmutableArray(), creation);
        if (type.MetadataName == "PriorityQueue`2")
        {
            // It begins with pairs of element and priority, or with nothing.
            return values.Length > 0 && Enumerated(values[0], creation) is var all && S.Object<ContainerObject>(Underlying(all)) is { } pairs
                ? MakeContainer(creation.Syntax, pairs.AllItems.Select(i => i is TermValue { Kind: TermKind.Tuple } pair ? pair[0] : i), pairs.IsExact)
                : MakeContainer(creation.Syntax, Array.Empty<Value>(), isExact: !TakesElements(creation));
        }

        if ((TypeShapes.SequenceElement(type) is null && !IsUntyped(type)) || type.SpecialType == SpecialType.System_String)
            return null;
        Use(values.FirstOrDefault(), creation);
        if (values.Length > 0 && TakesElements(creation) && AsSetOfSizes(creation, values[0]) is { } sizes)
            return sizes;
        if (values.Length > 0 && IsOfKeys(values[0]))
            return values[0];
        if (values.Length > 0 && Enumerated(values[0], creation) is var source && S.Object<ContainerObject>(Underlying(source)) is { } copied)
        {
            // A wrapper around another collection, or a copy of its items: either way the same elements.
            return MakeContainer(creation.Syntax, AsHeldBy(type, Shown(copied, source, creation)), copied.IsExact && !IsPartial(source));
        }

        if (values.Length > 0 && EntriesIn(values[0]) is { } entries)
            return MakeContainer(creation.Syntax, new[] { entries }, isExact: false);

        // A collection with code of its own may begin with anything.
        return TakesElements(creation) || (creation.Constructor is { IsImplicitlyDeclared: false, DeclaringSyntaxReferences.IsEmpty: false } && !Context.Shapes.Of(type).HasCopies)
            ? MakeContainer(creation.Syntax, Array.Empty<Value>(), isExact: false)
            : WithComparer(AsTally(MakeContainer(creation.Syntax, Array.Empty<Value>()), type is { TypeArguments: [.., var value], Name: "List" or "Dictionary" or "SortedDictionary" } ? value : null), creation);
    }
}

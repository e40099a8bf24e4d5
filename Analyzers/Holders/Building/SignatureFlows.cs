using MemTrace.Analyzers.Collections;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The flows that a generic library member's signature gives: a <c>T</c> can only go where a <c>T</c> goes.</summary>
/// <remarks>That covers collections, LINQ, channels and tasks. Only a table can tell <c>Add(T)</c> from <c>Contains(T)</c>.</remarks>
internal sealed class SignatureFlows(FlowCall call, GraphWriter writer)
{
    private readonly IMethodSymbol _open = call.Method.OriginalDefinition;
    private readonly List<(Node Value, ValueShape Variable, int Port, bool IsCollection)> _inputs = [];

    public void Build()
    {
        if (!call.IsConstructor || call.Method.HasTag(ModelTag.Processes))
            AddInput(call.Arguments[0], _open.ContainingType, port: 0);
        foreach (var parameter in _open.Parameters)
        {
            var port = parameter.Ordinal + 1;
            if (SignatureOf(parameter) is { } signature)
                AddInput(
                    writer.Link(call.Arguments[port], writer.Untyped(), EdgeKind.Load, AccessSlot.Returned),
                    signature.ReturnType,
                    port
                );
            else if (!parameter.IsAuxiliary())
                AddInput(call.Arguments[port], parameter.Type, port);
        }

        AddResult(call.ValueAt(0), call.IsConstructor ? _open.ContainingType : _open.ReturnType);
        foreach (var parameter in _open.Parameters)
        {
            var port = parameter.Ordinal + 1;
            AddResult(call.Results[port], parameter.Type);
            foreach (var passed in SignatureOf(parameter)?.Parameters ?? [])
                writer.Link(
                    Gather(passed.Type, _ => true),
                    call.Arguments[port],
                    EdgeKind.Invoke,
                    AccessSlot.At(passed.Ordinal + 1)
                );
        }

        // checks.Select(check => check.Run(text)) keeps its lambda, and the query that it is built on.
        if (call.Results[0] is { Shape.IsQuery: true } query && _open.IsExtensionMethod)
        {
            foreach (
                var part in call.Arguments.Where(argument =>
                    argument?.Shape is { Kind: ShapeKind.Delegate } or { IsQuery: true }
                )
            )
                writer.Link(
                    writer.Link(part, writer.Untyped(), EdgeKind.Load, AccessSlot.Captured),
                    query,
                    EdgeKind.Capture,
                    isPossible: true
                );
        }

        StoreArguments();
    }

    /// <summary>A member that the table of collections lacks may keep what it gets.</summary>
    private void StoreArguments()
    {
        var operation = call.Method.Operation();
        if (operation is not ({ Inserts: true } or { Effect: CollectionEffect.Unknown }))
            return;

        var target = Math.Max(call.Self, operation.Roles.IndexOf(ArgumentRole.Collection) + 1);
        var collection = target == 0 ? _open.ContainingType : _open.Parameters[target - 1].Type;
        // An immutable collection returns a new one, and stays as it is.
        if (SymbolFacts.Same(collection, _open.ReturnType) || call.Arguments[target] is not { } receiver)
            return;

        var stored = Gather(collection, port => port != target);
        foreach (var one in collection is IArrayTypeSymbol ? CollectionsIn(receiver) : [receiver])
            writer.Link(
                stored,
                one,
                EdgeKind.Write,
                isPossible: !operation.Inserts || call.Method.HasTag(ModelTag.Weak)
            );
    }

    /// <summary><c>AddToAny([_fast, _slow], page)</c> stores into the collections from which its array was made.</summary>
    private static List<Node> CollectionsIn(Node array) =>
        Graphs.Closure([array], outer =>
            outer.Shape.Type is IArrayTypeSymbol
                ? outer.In.Select(edge => edge.From).Where(part => part.Shape.Kind == ShapeKind.Container)
                : []
        );

    private static IMethodSymbol? SignatureOf(IParameterSymbol parameter) =>
        (parameter.Type as INamedTypeSymbol)?.DelegateInvokeMethod;

    private IEnumerable<(AccessPath? Path, ValueShape Shape)> VariablesIn(ITypeSymbol declared) =>
        writer.Graph.Shapes.Of(declared).Contents().Where(content => content.Shape.Type is ITypeParameterSymbol);

    private void AddInput(Node? argument, ITypeSymbol declared, int port)
    {
        // In Span<T>.ToArray(), a T is one byte. What happens to a whole buffer is the job of LibraryCall.
        if (argument is null || (argument.Shape.IsBuffer && declared is not ITypeParameterSymbol))
            return;
        if (argument.Shape.IsQuery && declared is not ITypeParameterSymbol)
            argument = writer.Link(argument, writer.Untyped(), EdgeKind.Await)!;
        foreach (var (path, variable) in VariablesIn(declared))
            _inputs.Add(
                (
                    (path?.Slots ?? []).Aggregate(argument, (outer, slot) =>
                        writer.Link(outer, writer.Untyped(), EdgeKind.Load, slot)!
                    ),
                    variable,
                    port,
                    IsCollection: path is null && declared is not ITypeParameterSymbol
                )
            );
    }

    /// <summary>An instance member returns a part of its receiver. Other members return a new container. A removed element is as good as new.</summary>
    private void AddResult(Node? result, ITypeSymbol declared)
    {
        if (result is null)
            return;
        var makesContainer =
            call.IsConstructor
            || call.Method.IsStatic
            || (
                _open.MethodKind == MethodKind.Ordinary
                && (declared is IArrayTypeSymbol || SymbolFacts.Same(declared, _open.ContainingType))
            );
        var isNew =
            makesContainer && declared is not ITypeParameterSymbol && !result.Shape.IsView && !declared.IsTask();
        var isTakenOut = declared is ITypeParameterSymbol && call.Method.OnlyRemoves();
        result.Allocation =
            isNew ? Allocation.New
            : isTakenOut ? Allocation.Removed
            : Allocation.None;
        // set.Remove(item) on an immutable set returns nothing of its argument.
        var onlySelects = call.Method.OnlyRemoves() || call.Method.HasTag(ModelTag.Selects);
        var parts = Gather(declared, port => port == call.Self || !onlySelects);
        writer.Link(parts, result, isNew || isTakenOut ? EdgeKind.Collect : EdgeKind.Move);
    }

    /// <summary>The priority of a <c>PriorityQueue&lt;TElement, TPriority&gt;</c> has no slot that tells it from the element.</summary>
    private bool IsBesideElement(ValueShape variable, int port) =>
        _inputs.Find(input => input.Port == port && input.IsCollection).Variable != variable;

    /// <summary>A <c>TDerived</c> that is constrained to <c>T</c> is a <c>T</c>.</summary>
    private static bool Fits(ValueShape given, ValueShape wanted) =>
        given == wanted
        || ((ITypeParameterSymbol)given.Type).ConstraintTypes.Contains(wanted.Type, SymbolEqualityComparer.Default);

    /// <summary>A value of the declared type that is made of the inputs at some ports. Null if none fits.</summary>
    private Node? Gather(ITypeSymbol declared, Func<int, bool> takesPort)
    {
        List<Node?> parts =
        [
            .. from wanted in VariablesIn(declared)
            from input in _inputs
            where Fits(input.Variable, wanted.Shape) && takesPort(input.Port)
            // The tuples of 'pages.Index()' have the elements, and no reference to their collection.
            let element = input.IsCollection && wanted.Path is not null
                ? writer.Link(input.Value, writer.Untyped(), isPossible: IsBesideElement(input.Variable, input.Port))!
                : input.Value
            select (wanted.Path?.Slots.Reverse() ?? []).Aggregate(element, (inner, slot) =>
                writer.Link(inner, writer.Untyped(), EdgeKind.Wrap, slot)!
            ),
        ];
        return parts.Count > 1 ? writer.LinkAll(parts, writer.Untyped()) : parts.FirstOrDefault();
    }
}

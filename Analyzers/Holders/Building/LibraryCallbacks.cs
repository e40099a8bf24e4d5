using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>What a member without source does with the delegates that it gets.</summary>
internal sealed class LibraryCallbacks(FlowCall call, GraphWriter writer)
{
    private readonly IMethodSymbol _method = call.Method.OriginalDefinition;

    public void Build()
    {
        foreach (var parameter in _method.Parameters)
        {
            if (
                ArgumentFor(parameter) is { Shape.Kind: ShapeKind.Delegate } callback
                && parameter.Type is not ITypeParameterSymbol
            )
                AddCallback(callback);
        }
    }

    private void AddCallback(Node callback)
    {
        // QueueUserWorkItem(callback, state) passes its object to the callback that takes one.
        var states = _method.Parameters.Where(IsUntyped).Select(ArgumentFor).ToList();
        var signature = (callback.Shape.Type as INamedTypeSymbol)?.DelegateInvokeMethod;
        foreach (var taken in signature?.Parameters.Where(IsUntyped) ?? [])
            states.ForEach(state => writer.Link(state, callback, EdgeKind.Invoke, AccessSlot.At(taken.Ordinal + 1)));

        var result = call.ValueAt(0);
        if (_method.MethodKind == MethodKind.EventAdd)
            writer.Link(
                callback,
                writer.Sink(
                    SinkKind.Unchecked,
                    $"a handler of the event '{_method.AssociatedSymbol?.Name}' keeps them"
                ),
                EdgeKind.Capture
            );
        else if (result?.Shape is { Kind: ShapeKind.Delegate } or { KeepsDelegate: true, IsQuery: false })
            writer.Link(callback, result, EdgeKind.Capture);
        else if (result?.Shape.IsBuffer == true)
            AddPieces(callback, result);
    }

    /// <summary>A buffer may be made of what a callback returns: <c>Regex.Replace(…, _ => text)</c>, <c>rows.Select(i => page[i])</c>.</summary>
    private void AddPieces(Node callback, Node buffer)
    {
        if (!_method.IsGenericMethod && !_method.ContainingType.IsGenericType)
            writer.Link(
                writer.Link(callback, writer.Untyped(), EdgeKind.Load, AccessSlot.Returned),
                buffer,
                EdgeKind.Copy
            );
        var elements = callback.In.Where(edge =>
            edge.Slot == AccessSlot.Returned && buffer.Shape.Parts.Contains(edge.From.Shape)
        );
        foreach (var read in elements.SelectMany(returned => ElementCopies.ReadsFor(returned.From)).ToList())
            writer.Link(read.From, buffer, buffer.Shape.IsView ? EdgeKind.View : EdgeKind.Copy, isPossible: true);
    }

    private static bool IsUntyped(IParameterSymbol parameter) =>
        parameter.Type.SpecialType == SpecialType.System_Object;

    private Node? ArgumentFor(IParameterSymbol parameter) => call.Arguments[parameter.Ordinal + 1];
}

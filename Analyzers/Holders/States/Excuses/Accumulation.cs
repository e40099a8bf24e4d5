using MemTrace.Analyzers.Holders.Building;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.States;

/// <summary>Finds the buffers and delegates whose new value contains the old one: <c>Array.Resize(ref _all, size)</c>, <c>_log += line</c>, <c>_done += callback</c>.</summary>
/// <remarks>Such a field can grow although it is no collection. A scratch buffer that only gets larger looks the same, so this proves nothing.</remarks>
internal sealed class Accumulation(FlowGraph graph)
{
    /// <summary>The code that gives the holder such a value, or null.</summary>
    public SyntaxNode? Of(Chain chain) =>
        chain.Arrival.Field switch
        {
            { Field: IEventSymbol } => chain.Store.Syntax,
            { Type: { } type } field when graph.Shapes.Of(type) is { IsBuffer: true } or { Kind: ShapeKind.Delegate } =>
                graph.UsesOf(field, EdgeKind.Write).Find(ContainsOldValue)?.Syntax,
            _ => null,
        };

    /// <summary><c>_last = isNewer ? copy : _last</c> only chooses. A new object that is made of the old one does more.</summary>
    private static bool ContainsOldValue(Edge write)
    {
        var newValues = write.From.Origins().Where(IsCombination);
        return Graphs
            .Closure(newValues, PartsOf)
            .SelectMany(part => part.In)
            .Any(read => read.Kind == EdgeKind.Load && read.Slot == write.Slot);
    }

    private static bool IsCombination(Node value) =>
        value.Allocation != Allocation.None
        || value.ResultOf is not null
        || value.In.Exists(edge => edge.Kind == EdgeKind.Copy)
        || (value.Shape.Kind == ShapeKind.Delegate && value.In.Count > 1);

    /// <summary>The length of the old value is no part of the new one.</summary>
    private static IEnumerable<Node> PartsOf(Node value) =>
        value
            .In.Where(edge => edge.Slot?.Field is null || edge.Kind != EdgeKind.Load)
            .Select(edge => edge.From)
            .Concat((value.ResultOf?.Call ?? value.Construction)?.Arguments.Skip(1).OfType<Node>() ?? [])
            .Where(part => part.Shape.Kind != ShapeKind.Number && part.InputPort != 0);
}

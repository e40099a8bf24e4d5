using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Finds the loops that copy a buffer one element at a time: <c>gray[i] = (byte)(pixels[i] >> 4);</c>.</summary>
internal static class ElementCopies
{
    /// <summary>Adds the copies that the write of one element into a buffer belongs to.</summary>
    public static void Add(GraphWriter writer, Node? element, Node destination)
    {
        var loop = writer
            .Syntax.Ancestors()
            .FirstOrDefault(outer =>
                outer is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax
            );
        if (element is null || loop is null)
            return;
        var reads =
            from term in Graphs.Closure([element], OperandsOf)
            where !term.Shape.IsBuffer
            from read in term.In
            where read.IsAlias || term.ResultOf?.Call.Method.AssociatedSymbol is IPropertySymbol { IsIndexer: true }
            where read.From.Shape.IsBuffer && read.From != destination
            select read;
        writer.LinkAll([.. reads.Where(GrowsWithSource).Select(read => read.From)], destination, EdgeKind.Fill);

        // Other loops pick a few values, as a parser does: offsets[slot] = page[2 * slot].
        bool GrowsWithSource(Edge read) =>
            read.From.Shape.Parts is [var kind] && destination.Shape.Parts.Contains(kind)
            || (read.Syntax.Parent == loop && destination.Shape.Grows)
            || destination
                .Origins()
                .Any(array =>
                    array.Allocation == Allocation.New && array.LengthTerms().Any(term => term.Shape == read.From.Shape)
                );
    }

    /// <summary>An element passes arithmetic, and calls on numbers such as <c>Math.Clamp(value, 0, 255)</c> or <c>value.ToString("x2")</c>.</summary>
    private static IEnumerable<Node> OperandsOf(Node value)
    {
        var arguments = value.ResultOf?.Call.Arguments.OfType<Node>().ToList();
        return arguments?.TrueForAll(argument => argument.Shape.Kind == ShapeKind.Number) == true
            ? arguments
            : value
                .In.Where(edge => edge.IsAlias || edge.Kind is EdgeKind.Scale or EdgeKind.Negate)
                .Select(edge => edge.From)
                .Where(operand => !operand.Shape.IsBuffer);
    }
}

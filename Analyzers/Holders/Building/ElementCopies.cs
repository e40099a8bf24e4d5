using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Models;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Finds the loops that copy a buffer one element at a time: <c>gray[i] = (byte)(pixels[i] >> 4);</c>.</summary>
internal static class ElementCopies
{
    /// <summary>Adds the copies that the write of one element into a buffer belongs to.</summary>
    public static void Add(GraphWriter writer, Node? element, Node destination, EdgeKind kind = EdgeKind.Fill)
    {
        // A lambda may be the body of a loop, as in 'Parallel.For'.
        var loop = writer
            .Syntax.Ancestors()
            .FirstOrDefault(outer =>
                outer is ForStatementSyntax or CommonForEachStatementSyntax or WhileStatementSyntax or DoStatementSyntax
            );
        if (element is null || (loop is null && !writer.Function.IsLambda))
            return;
        foreach (var decoded in loop is null ? [] : DecodedInto(destination, element))
            writer.Link(decoded, destination, kind);

        foreach (var read in ReadsFor(element).FindAll(read => read.From != destination))
        {
            // Other loops pick a few values, as a parser does: offsets[slot] = page[2 * slot].
            if (HaveSameElements(read.From, destination) || IsSizedBy(destination, read.From))
                writer.Link(
                    read.From,
                    destination,
                    kind,
                    isPossible: loop is null || (destination.Shape.IsLazy && read.Syntax.Parent != loop)
                );
            else if (read.Syntax.Parent == loop && (destination.Shape.Grows || destination.Shape.IsOutput))
                writer.Link(read.From, destination, kind, isPossible: MayFilter(loop!));
        }
    }

    /// <summary>The edges that take the elements from which a value is computed out of their buffers.</summary>
    public static List<Edge> ReadsFor(Node element) =>
        [
            .. from term in Graphs.Closure([element], OperandsOf)
            where !term.Shape.IsBuffer
            from read in term.In
            where read.IsAlias || term.ResultOf?.Call.Method.AssociatedSymbol is IPropertySymbol { IsIndexer: true }
            where read.From.Shape.IsBuffer
            select read,
        ];

    /// <summary><c>points = new long[data.Length / 8]; … points[i] = ReadInt64(data[(8 * i)..]);</c>: the array grows with the buffer that it decodes.</summary>
    private static List<Node> DecodedInto(Node destination, Node element)
    {
        var decoded =
            from term in Graphs.Closure([element], OperandsOf)
            where term.ResultOf?.Call.Method.HasTag(ModelTag.Decodes) == true
            from origin in term.In.SelectMany(read => read.From.Origins())
            select origin;
        var measured =
            from term in LengthTermsOf(destination)
            where term.ResultOf?.Call.Method.AssociatedSymbol is IPropertySymbol { IsIndexer: false }
            from length in term.In
            where length.From.Shape.IsBuffer && length.From != destination
            select length.From;
        return [.. measured.Where(decoded.Contains)];
    }

    private static IEnumerable<Node> LengthTermsOf(Node destination) =>
        destination
            .Origins()
            .Where(array => array.Allocation is Allocation.New or Allocation.Limited)
            .SelectMany(array => array.LengthTerms());

    private static bool HaveSameElements(Node one, Node other) =>
        one.Shape.Parts is [var element] && other.Shape.Parts.Contains(element);

    private static bool IsSizedBy(Node destination, Node source) =>
        LengthTermsOf(destination).Any(term => term.Shape == source.Shape || HaveSameElements(term, source));

    /// <summary><c>foreach (var value in samples) if (value > limit) _peaks.Add(value);</c> may keep next to nothing.</summary>
    private static bool MayFilter(SyntaxNode loop) =>
        loop.DescendantNodes().Any(node => node is IfStatementSyntax or SwitchStatementSyntax);

    /// <summary>An element passes arithmetic, formatting, reads of its fields, and calls on numbers such as <c>Math.Clamp(value, 0, 255)</c>.</summary>
    private static IEnumerable<Node> OperandsOf(Node value)
    {
        var call = value.ResultOf?.Call ?? value.Construction;
        var arguments = call?.Arguments.OfType<Node>().Where(argument => argument != value).ToList();
        return arguments is [_, ..] && arguments.TrueForAll(argument => argument.Shape.Kind == ShapeKind.Number)
            ? arguments
            : value.In.Where(PassesElement).Select(edge => edge.From);
    }

    private static bool PassesElement(Edge edge) =>
        edge.Kind switch
        {
            EdgeKind.Load => edge.From.Shape.Type.IsUnmanagedType,
            EdgeKind.Copy => edge.From.Shape.Kind is ShapeKind.Text or ShapeKind.Number,
            _ => !edge.From.Shape.IsBuffer && (edge.IsAlias || edge.Kind is EdgeKind.Scale or EdgeKind.Negate),
        };
}

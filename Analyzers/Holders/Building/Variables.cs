using MemTrace.Analyzers.Holders.Control;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>Gives each definition of a variable a node, so that an overwritten value flows no further.</summary>
internal sealed class Variables(GraphWriter writer, Definitions definitions)
{
    private readonly Dictionary<Definition, Node?> _nodes = [];

    /// <summary>Reads that the same definitions reach share one node, as those of a single definition do.</summary>
    private readonly Dictionary<Definition, List<(List<Definition> Reaching, Node? Value)>> _joins = [];

    /// <summary>Too many definitions for a list reach these. Each has a node, which gets the values of its inputs.</summary>
    private readonly Dictionary<Reach, Node?> _largeJoins = [];

    /// <summary>The function that declares each variable, and the port of an <c>out</c> or <c>ref</c> parameter.</summary>
    private readonly Dictionary<ISymbol, (FlowFunction Function, Node? Output)> _declared = new(
        SymbolEqualityComparer.Default
    );

    /// <summary>The value that a variable has at a place. Without a place, any of its values.</summary>
    public Node? Read(ISymbol variable, IOperation? place = null)
    {
        if (writer.Graph.Shapes.Of(AccessSlot.TypeOf(variable)!).Kind == ShapeKind.Empty)
            return null;

        return ValueOf(variable, definitions.Reaching(variable, place));
    }

    public void DeclareParameter(IParameterSymbol parameter, Node? input, Node? output = null)
    {
        _declared[parameter] = (writer.Function, output);
        var start = definitions.Of(parameter)[0];
        writer.Link(input, _nodes[start] = NewNode(parameter, writer.Syntax));
    }

    /// <param name="target">The declaration or the name of a variable.</param>
    /// <param name="value">What it gets there.</param>
    public void Define(IOperation target, Node? value)
    {
        if (definitions.At(target) is not { Variable: var variable } definition)
            return;

        var output = _declared.GetOrCompute(variable, _ => (writer.Function, null)).Output;
        writer.Link(writer.Link(value, NodeOf(definition)), output);
    }

    /// <summary>The values that an <c>await</c> keeps alive in the variables of the current function.</summary>
    public IEnumerable<Node?> LiveAfter(IOperation wait)
    {
        var own =
            from declared in _declared
            where declared.Value.Function == writer.Function
            where
                writer.Graph.Shapes.Of(AccessSlot.TypeOf(declared.Key)!).Kind
                    is not (ShapeKind.Number or ShapeKind.Empty)
            select declared.Key;
        return definitions.LiveAfter(wait, own).Select(variable => Read(variable, wait));
    }

    private Node? ValueOf(ISymbol variable, Reach reach)
    {
        if (!reach.IsListed)
            return _largeJoins.TryGetValue(reach, out var large) ? large : AddLargeJoins(variable, reach);
        if (reach.Definitions is not [_, .., var last] reaching)
            return reach.Definitions.Select(NodeOf).FirstOrDefault();
        var joins = _joins.ListAt(last);
        if (joins.Find(join => join.Reaching.SequenceEqual(reaching)).Value is { } known)
            return known;
        joins.Add((reaching, Join(variable, reaching)));
        return joins[^1].Value;
    }

    private Node? AddLargeJoins(ISymbol variable, Reach last)
    {
        var added = Graphs.Closure([last], reach =>
            reach.Inputs.Where(one => !one.IsListed && !_largeJoins.ContainsKey(one))
        );
        added.ForEach(reach => _largeJoins[reach] = Join(variable, reach.Own));
        added.ForEach(reach =>
            writer.LinkAll(reach.Inputs.Select(input => ValueOf(variable, input)), _largeJoins[reach])
        );
        return _largeJoins[last];
    }

    private Node? Join(ISymbol variable, List<Definition> reaching)
    {
        var joined = NewNode(variable, writer.Syntax);
        foreach (var value in reaching.Select(NodeOf))
            writer.At(value!.Function, value.Syntax, () => writer.Link(value, joined));
        return joined;
    }

    /// <summary>In a loop, a definition is read before it is built.</summary>
    private Node? NodeOf(Definition definition) =>
        _nodes.GetOrCompute(definition, _ => NewNode(definition.Variable, definition.Writer?.Syntax ?? writer.Syntax));

    private Node? NewNode(ISymbol variable, SyntaxNode place)
    {
        var function = _declared.TryGetValue(variable, out var declared) ? declared.Function : writer.Function;
        var shape = writer.Graph.Shapes.Of(AccessSlot.TypeOf(variable)!);
        return shape.Kind == ShapeKind.Empty ? null : new(shape, function, place) { Variable = variable };
    }
}

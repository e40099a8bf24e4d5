using System.Collections.Immutable;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Holders.Building;

/// <summary>The reaching definitions of a member's locals and parameters, so that an overwritten value flows no further.</summary>
internal sealed class Variables(GraphWriter writer)
{
    /// <summary>The nodes that collect each new definition of a variable: one for each enclosing region, and one for closures.</summary>
    private readonly Dictionary<ISymbol, List<Node?>> _collectors = new(SymbolEqualityComparer.Default);

    /// <summary>All definitions of a variable. Code that may run at any time reads these.</summary>
    private readonly Dictionary<ISymbol, Node?> _all = new(SymbolEqualityComparer.Default);
    private readonly List<(ISymbol Variable, SyntaxNode Place)> _assignments = [];
    private readonly HashSet<ISymbol> _assignedByClosures = new(SymbolEqualityComparer.Default);
    private bool _hasGoto;

    public static ImmutableDictionary<ISymbol, Definition> None { get; } =
        ImmutableDictionary.Create<ISymbol, Definition>(SymbolEqualityComparer.Default);

    /// <summary>The definitions that reach the current statement. There are none after a jump.</summary>
    public ImmutableDictionary<ISymbol, Definition> Reaching { get; set; } = None;

    public static ISymbol? NamedBy(IOperation operation) =>
        (operation as ILocalReferenceOperation)?.Local
        ?? (ISymbol?)(operation as IParameterReferenceOperation)?.Parameter;

    /// <summary>Finds the assignments of a body before it is built.</summary>
    public void Scan(IOperation body)
    {
        foreach (var operation in body.Descendants())
        {
            _hasGoto |= operation is IBranchOperation { BranchKind: BranchKind.GoTo };
            if (NamedBy(operation) is not { } variable || !IsAssigned(operation))
                continue;
            _assignments.Add((variable, operation.Syntax));
            if (ClosureAround(operation) is { } closure && !SymbolFacts.Same(closure, variable.ContainingSymbol))
                _assignedByClosures.Add(variable);
        }
    }

    public Node? Read(ISymbol variable)
    {
        if (_hasGoto || _assignedByClosures.Contains(variable) || !Reaching.TryGetValue(variable, out var definition))
            return AllOf(variable);
        foreach (var (value, wait) in definition.Awaits)
            writer.Link(value, wait);
        return definition.Value;
    }

    public void Define(ISymbol variable, Node? value)
    {
        if (writer.Link(value, writer.Value(Slot.TypeOf(variable))) is not { } defined)
            return;
        Reaching = Reaching.SetItem(variable, new(defined, []));
        foreach (var collector in _collectors.ListAt(variable).Append(AllOf(variable)))
            writer.Link(defined, collector);
    }

    public void Collect(ISymbol variable, Node? collector) => _collectors.ListAt(variable).Add(collector);

    /// <summary>A variable is held across this <c>await</c> if it is read later.</summary>
    public void Suspend(Node wait) =>
        Reaching = Reaching.SetItems(
            from pair in Reaching
            where pair.Value.Value.Shape.Kind != ShapeKind.Number
            select new KeyValuePair<ISymbol, Definition>(
                pair.Key,
                pair.Value with
                {
                    Awaits = [.. pair.Value.Awaits, (pair.Value.Value, wait)],
                }
            )
        );

    /// <summary>Adds the definitions of another branch.</summary>
    public void Join(ImmutableDictionary<ISymbol, Definition> other)
    {
        foreach (var pair in other == Reaching ? None : other)
            Reaching = Reaching.SetItem(
                pair.Key,
                Reaching.TryGetValue(pair.Key, out var own) ? Join(own, pair.Value) : pair.Value
            );
    }

    /// <summary>
    /// Builds code that can be left or repeated from anywhere: a loop, a <c>switch</c> or a <c>try</c> block.
    /// <paramref name="build"/> gets the definitions from before it, joined with all that it makes.
    /// </summary>
    public void InRegion(SyntaxNode region, Action<ImmutableDictionary<ISymbol, Definition>> build)
    {
        var assigned = _assignments
            .Where(one => region.Span.Contains(one.Place.Span))
            .Select(one => one.Variable)
            .Where(Reaching.ContainsKey)
            .Distinct<ISymbol>(SymbolEqualityComparer.Default)
            .ToList();
        var anywhere = Reaching;
        foreach (var variable in assigned)
        {
            var collector = writer.Link(Reaching[variable].Value, writer.Value(Slot.TypeOf(variable)))!;
            anywhere = anywhere.SetItem(variable, Reaching[variable] with { Value = collector });
            Collect(variable, collector);
        }

        build(anywhere);
        foreach (var variable in assigned)
            _collectors[variable].Remove(anywhere[variable].Value);
    }

    private Node? AllOf(ISymbol variable) => _all.GetOrCompute(variable, _ => writer.Value(Slot.TypeOf(variable)));

    private Definition Join(Definition one, Definition other) =>
        one == other
            ? one
            : new(
                one.Value == other.Value
                    ? one.Value
                    : writer.LinkAll([one.Value, other.Value], writer.Value(one.Value.Shape.Type))!,
                [.. one.Awaits.Union(other.Awaits)]
            );

    private static bool IsAssigned(IOperation place) =>
        place.Parent switch
        {
            IAssignmentOperation assignment => assignment.Target == place,
            IArgumentOperation argument => argument.Parameter?.RefKind is RefKind.Out or RefKind.Ref,
            ITupleOperation tuple => IsAssigned(tuple),
            _ => false,
        };

    private static IMethodSymbol? ClosureAround(IOperation? operation)
    {
        while (operation is not (null or IAnonymousFunctionOperation or ILocalFunctionOperation))
            operation = operation.Parent;
        return (operation as IAnonymousFunctionOperation)?.Symbol ?? (operation as ILocalFunctionOperation)?.Symbol;
    }
}

/// <param name="Value">The value of a variable.</param>
/// <param name="Awaits">Each <c>await</c> since it was assigned, with the value that it had there.</param>
internal sealed record Definition(Node Value, (Node Value, Node Wait)[] Awaits);

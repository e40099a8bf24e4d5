using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Arrays of which all code uses the same part, <c>for (var i = 1; i &lt;= n; i++) levels[i] = …</c>: what such a loop comes to is all that is ever in them.
/// </summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, ExpressionSyntax?> _filledParts = new();

    /// <summary>The array whose only part in use the loop goes through.</summary>
    private Value? PartFilledBy(IOperation at)
    {
        if (at.Syntax.Parent is not { } loop || Loops.ConditionOf(loop) != at.Syntax)
            return null;
        var model = Context.Graphs.ModelOf(loop.SyntaxTree);
        if (!_filledParts.TryGetValue(loop, out var array))
            _filledParts.Add(loop, array = CountingLoop.Of(loop) is { } counting ? FilledParts.UsedBy(counting, Context.Graphs, Context.CancellationToken) : null);
        return array is not null && Indexed(array, model) is { } slots && S.Object<ContainerObject>(slots) is { Acquires: null } container && !IteratesExactly(container) && !ComesToOthers(slots, at) ? slots : null;
    }

    /// <summary>By the same index the loop takes copies out of a collection that was not filled in that part alone.</summary>
    private bool ComesToOthers(Value slots, IOperation at) =>
        (at as IBinaryOperation)?.Subject is ILocalReferenceOperation counter &&
        IndexedIn(Variable.Of(counter.Local), at).Exists(other => !other.Equals(slots) && S.Object<ContainerObject>(other) is { Length: null, Owner: null } && CopiesIn(other).Count > 0);

    /// <summary><c>pages[id - first]</c> in a loop from the first: the element that the loop stands at.</summary>
    private TermValue? FromStartOfPart(ContainerObject container, Value key) =>
        key is TermValue { Kind: TermKind.Subtract, Arguments: [TermValue { Kind: TermKind.Index, Data: int id, Arguments.Length: 0 } index, var first] } &&
        S.Object(id) is IterationObject { From: { } from } iteration && first.Equals(from) && iteration.Source.Equals(iteration.Base) && iteration.Source.Equals(new ReferenceValue(container.Id))
            ? index
            : null;
}

using MemTrace.Analyzers.Spellings;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>A <c>for</c> whose index only serves to read each element, <c>for (var i = 0; i &lt; ids.Length; i++) Load(ids[i]);</c>, is the <c>foreach</c> that it stands for.</summary>
internal sealed partial class Evaluator
{
    private readonly Dictionary<SyntaxNode, EachLoop?> _eachLoops = new();

    /// <summary>Such a loop of which the operation is the condition, or the step to the next element.</summary>
    private EachLoop? EachLoopAt(IOperation at)
    {
        if (at.Syntax.Parent is not { } loop || !Loops.IsLoop(loop))
            return null;
        if (!_eachLoops.TryGetValue(loop, out var each))
            _eachLoops.Add(loop, each = Loops.AsEach(loop));
        return each;
    }

    /// <summary>Whether there is another element; null where the comparison is not the condition of such a loop.</summary>
    private Value? MoveByIndex(IBinaryOperation condition)
    {
        if (EachLoopAt(condition) is null ||
            condition is not { Subject: ILocalReferenceOperation { Local: var counter }, Bound: IPropertyReferenceOperation { Instance: (ILocalReferenceOperation or IParameterReferenceOperation or { Stored: not null }) and var sequence } } ||
            !(sequence.Type is IArrayTypeSymbol || (sequence.Type is INamedTypeSymbol type && !IsByKey(type) && TypeShapes.SequenceElement(type) is not null)))
        {
            return null;
        }

        var (id, index) = (Ids.Of(Frame, condition.Syntax, "iteration"), Variable.Of(counter));
        if (Value.Zero.Equals(S.Get(index)))
        {
            if (Evaluate(sequence) is not ((UnknownValue or TermValue { Kind: TermKind.Member, IsView: false } or ReferenceValue) and var source) || S.Object<ContainerObject>(source) is { Acquires: not null } || HasEntries(source))
                return null;
            BeginEnumeration(source, condition);
        }
        else if (!IsRunning(id, index) || S.Object(id) is IterationObject { Base: not null })
        {
            return null;
        }

        // The index holds what is iterated.
        S.Set(index, new TermValue(TermKind.Index, id));
        var isThere = MoveCountdowns(id, condition);
        if (!S.IsDead)
            S.Set(index, isThere.Equals(Value.True) ? new TermValue(TermKind.Index, id) : Value.Null);
        return isThere;
    }
}

using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>
/// Methods that add up a copy's entries by calling themselves for those behind the first: <c>batch[i].Size + Sum(batch, i + 1)</c>, or <c>Sum(batch, i + 1, sum + batch[i].Size)</c>
/// </summary>
internal sealed partial class Evaluator
{
    /// <summary>The bytes of the entries behind the one that the call is added to; null where it is no such sum.</summary>
    private AmountValue? SumOfRest(Frame active, IOperation at, ImmutableArray<Value> arguments)
    {
        var copy = arguments.Select(argument => S.Object<CopyObject>(argument)).FirstOrDefault(found => found is not null);
        var next = Enumerable.Range(0, arguments.Length).Where(IsNext).Select(i => arguments[i]).FirstOrDefault();
        if (copy is null || next is null)
            return null;
        var soFar = Enumerable.Range(0, arguments.Length).Where(IsReturned).Select(i => arguments[i]).OfType<AmountValue>().FirstOrDefault();
        var counted = soFar is not null
            ? soFar.Terms.Where(term => term.Copy == copy.Id).Aggregate(MemoryPortion.None, (all, term) => all | term.Portion)
            : at.Parent is IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum ? CountedBy(sum.LeftOperand == at ? sum.RightOperand : sum.LeftOperand) : MemoryPortion.None;
        if (counted == MemoryPortion.None)
            return null;
        var rest = AmountValue.Of(copy.Id, counted, copy.Version).AsPart(new SliceRange(next, null));
        return soFar is null ? rest : AmountValue.Plus(soFar, rest);

        MemoryPortion CountedBy(IOperation summand) => summand.DescendantsAndSelf().OfType<IMemberReferenceOperation>()
            .Select(member => Contracts.For(member.Member).Bytes).FirstOrDefault(bytes => bytes is not null) ?? MemoryPortion.None;

        // `return sum;`, or `return i == batch.Count ? sum : …`
        bool IsReturned(int i) => active.Graph.Blocks
            .SelectMany(block => block.Operations.OfType<IFlowCaptureOperation>().Select(capture => capture.Value).Append(block.BranchValue))
            .Any(value => value is not null && MeantBy(value) is IParameterReferenceOperation { Parameter.Ordinal: var ordinal } && ordinal == i);

        bool IsNext(int i) => S.Get(ArgumentOf(active, i)) is ConstantValue { Content: long first } && arguments[i].Equals(new ConstantValue(first + 1));
    }
}

using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Whatever code has used a member of is there: after <c>options.Live</c> the test <c>options is { Live: true }</c> asks for the flag alone.</summary>
internal sealed partial class Evaluator
{
    /// <summary>The member was reached, so its object is no null reference. This is kept where the code has such a question.</summary>
    private void NoteThere(IOperation? instance, Value? value)
    {
        if (S.IsDead || value is null || instance is not { Type.IsReferenceType: true } || Assumptions.DecideNull(S, value) is not null || !IsAskedForNull(instance))
            return;
        LearnThere(value);
    }

    private void LearnThere(Value value)
    {
        if (value is UnknownValue or TermValue { Kind: TermKind.Member or TermKind.Operator })
            S.Learn(value, S.FactOf(value) with { IsNull = false });
        else if (value is ReferenceValue reference && S.Object(reference.Id) is { IsMany: false } item)
            S.Put(item with { IsNotNull = true });
    }

    private bool IsAskedForNull(IOperation instance) => instance switch
    {
        IConversionOperation { OperatorMethod: null } converted => IsAskedForNull(converted.Operand),
        IFlowCaptureReferenceOperation captured => Context.Graphs.CapturedBy(Frame.Graph, captured.Id) is { } origin && IsAskedForNull(origin),
        IParameterReferenceOperation parameter => IsAsked(parameter.Parameter.Name),
        ILocalReferenceOperation local => IsAsked(local.Local.Name),
        IMemberReferenceOperation member => IsAsked(member.Member.Name),
        _ => false,
    };

    private bool IsAsked(string name) => Declarations.FilesAround(Frame.Owner).Any(file => Context.Graphs.IsAskedForNull(file, name, Context.Contracts));
}

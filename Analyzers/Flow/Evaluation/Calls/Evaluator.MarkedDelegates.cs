using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace MemTrace.Analyzers.Flow;

/// <summary>Methods that become marked delegates, <c>Handler handler = sink.Look;</c>: who invokes the delegate goes by its contract, and the method has to keep that.</summary>
internal sealed partial class Evaluator
{
    /// <summary>Compares the contracts; of an unmarked method of the type here, or a private one, the body tells instead.</summary>
    private void CompareWithDelegate(IDelegateCreationOperation creation)
    {
        if (Frame.Caller is not null || creation is not { Target: IMethodReferenceOperation { Method: var named } group, Type: INamedTypeSymbol { DelegateInvokeMethod: { } invoke } type } ||
            Contracts.For(invoke) is var promised && promised == MemberContract.None || TakesOverFor(named, type) || (IsPrivate(named) && Contracts.For(named) == MemberContract.None))
        {
            return;
        }

        if (BreachOf(named, invoke, promised) is { } reason && !Verdict.BrokenContracts.Contains((type, group.Syntax.GetLocation(), reason)))
            Verdict.BrokenContracts.Add((type, group.Syntax.GetLocation(), reason));
    }

    private string? BreachOf(IMethodSymbol method, IMethodSymbol invoke, MemberContract promised)
    {
        var kept = Contracts.For(method);
        if (promised.Tracks is { } told && kept.Tracks is { } made && (made.Portion & ~told.Portion) != MemoryPortion.None)
            return $"stands for `{MemberWords.Of(method)}`, which leaves more to report than it says";
        // An extension is passed its receiver first.
        var skipped = method.Parameters.Length - invoke.Parameters.Length;
        return invoke.Parameters.FirstOrDefault(parameter => !NumericTypes.IsNumeric(parameter.Type) && Context.Shapes.Of(parameter.Type).HasCopies &&
                (TakenBy(promised.Parameter(parameter.Ordinal)) & ~TakenBy(kept.Parameter(parameter.Ordinal + skipped))) != MemoryPortion.None) is { } dropped
            ? $"stands for `{MemberWords.Of(method)}`, which does not take all of `{dropped.Name}` over"
            : null;

        static MemoryPortion TakenBy(ParameterContract contract) => (contract.Owns?.Portion ?? MemoryPortion.None) | (contract.Reports?.Portion ?? MemoryPortion.None);
    }
}

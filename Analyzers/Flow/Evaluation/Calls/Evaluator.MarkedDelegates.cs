using System.Linq;
using MemTrace.Analyzers.Contracts;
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
        if (promised.Tracks is { } told && kept.Tracks is { } made && made.Portion != told.Portion)
            return $"stands for `{MemberWords.Of(method)}`, which leaves another portion to report";
        // An extension is passed its receiver first.
        var skipped = method.Parameters.Length - invoke.Parameters.Length;
        return invoke.Parameters.FirstOrDefault(parameter => Context.Shapes.Of(parameter.Type).HasCopies && !Keeps(promised.Parameter(parameter.Ordinal), kept.Parameter(parameter.Ordinal + skipped), parameter.Type)) is { } dropped
            ? $"stands for `{MemberWords.Of(method)}`, which does not take all of `{dropped.Name}` over"
            : null;
    }

    private bool Keeps(ParameterContract promised, ParameterContract kept, ITypeSymbol type)
    {
        var when = (promised.Owns ?? promised.Reports)?.When;
        return (TakenBy(promised) & ~TakenBy(kept)) == MemoryPortion.None && (!((promised.Owns is not null || promised.Releases) && Contracts.HasReleaseHalf(type)) || kept.Owns is not null || kept.Releases);

        MemoryPortion TakenBy(ParameterContract contract) => PortionOf(contract.Owns) | PortionOf(contract.Reports);

        MemoryPortion PortionOf(PortionContract? part) => part is { } taken && taken.When == when ? taken.Portion : MemoryPortion.None;
    }
}

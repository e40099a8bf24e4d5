using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Counters.Tallies;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Inference;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Counters.Members;

/// <summary>An element may keep its count as it moves between two classes that have the same trace: one adds it, and the other subtracts it.</summary>
internal sealed class SharedTrace(CounterUsers users, LoweringContext context)
{
    private static readonly Reason s_movesCounted = Remedy.MoveCounter.For(
        "the element may stay counted as it moves between two classes"
    );

    public Mismatch Weigh(Mismatch mismatch) =>
        mismatch is { Kind: MismatchKind.Fault, Member: IMethodSymbol member }
        && !users.Counter.IsCounter
        && MayMove(mismatch, member)
            ? mismatch.Undecided(s_movesCounted)
            : mismatch;

    private bool MayMove(Mismatch mismatch, IMethodSymbol member) =>
        mismatch switch
        {
            { Uncounted: ChangeKind.Inserted, IsOfArgument: true } => OnlySubtracts(users)
                && UsersAround(member.SelfAndOverridden().SelectMany(called => context.Index.CallersOf(called).Members))
                    .Any(other => other.AddsToTrace()),
            { Uncounted: ChangeKind.Removed or ChangeKind.Cleared } => context.Callees.TryLower(member) is { } code
                && UsersAround(new MemberCode(code).Callees.Where(callee => !callee.Parameters.IsEmpty))
                    .Any(OnlySubtracts),
            _ => false,
        };

    private static bool OnlySubtracts(CounterUsers code) => code.SubtractsFromTrace() && !code.AddsToTrace();

    /// <summary>The code that uses a trace of the same type, in the other classes that have these members.</summary>
    private IEnumerable<CounterUsers> UsersAround(IEnumerable<IMethodSymbol> members) =>
        from type in members.Select(member => member.ContainingType)
        where context.Project.HasSource(type) && !SymbolFacts.Same(type, users.Type)
        from trace in CountingTypes.CountersOf(type, context)
        where SymbolFacts.Same(trace.HeldType(), ((ISymbol)users.Counter.Member!).HeldType())
        select new CounterUsers(type, context.Fields.Of(trace), [], context);
}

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
        mismatch.Uncounted switch
        {
            ChangeKind.Inserted => IsAddedByCallee(member) || (mismatch.IsOfArgument && IsAddedByCaller(member)),
            ChangeKind.Removed or ChangeKind.Cleared => IsSubtractedByCallee(member) || IsSubtractedByCaller(member),
            _ => false,
        };

    private bool IsAddedByCallee(IMethodSymbol member) => UsersAround(CalleesOf(member).Where(HasResult)).Any(OnlyAdds);

    private bool IsAddedByCaller(IMethodSymbol member) =>
        OnlySubtracts(users) && UsersAround(CallersOf(member)).Any(other => other.AddsToTrace());

    private bool IsSubtractedByCallee(IMethodSymbol member) =>
        UsersAround(CalleesOf(member).Where(callee => !callee.Parameters.IsEmpty)).Any(OnlySubtracts);

    private bool IsSubtractedByCaller(IMethodSymbol member) =>
        HasResult(member) && UsersAround(CallersOf(member)).Any(OnlySubtracts);

    private static bool HasResult(IMethodSymbol method) =>
        !method.ReturnsVoid || method.Parameters.Any(parameter => parameter.RefKind == RefKind.Out);

    private static bool OnlyAdds(CounterUsers code) =>
        code.AddsToTrace() && !code.SubtractsFromTrace() && !code.OnlyTakesLeases();

    private static bool OnlySubtracts(CounterUsers code) => code.SubtractsFromTrace() && !code.AddsToTrace();

    private IEnumerable<IMethodSymbol> CallersOf(IMethodSymbol member) =>
        member.SelfAndOverridden().SelectMany(called => context.Index.CallersOf(called).Members);

    private HashSet<IMethodSymbol> CalleesOf(IMethodSymbol member) =>
        context.Callees.TryLower(member) is { } code ? new MemberCode(code).Callees : [];

    /// <summary>The code that uses a trace of the same type, in the other classes that have these members.</summary>
    private IEnumerable<CounterUsers> UsersAround(IEnumerable<IMethodSymbol> members) =>
        from type in members.Select(member => member.ContainingType)
        where context.Project.HasSource(type) && !SymbolFacts.Same(type, users.Type)
        from trace in CountingTypes.CountersOf(type, context)
        where SymbolFacts.Same(trace.HeldType(), ((ISymbol)users.Counter.Member!).HeldType())
        select new CounterUsers(type, context.Fields.Of(trace), [], context);
}

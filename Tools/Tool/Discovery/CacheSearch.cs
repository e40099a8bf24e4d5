using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using Microsoft.CodeAnalysis;
using static MemTrace.Analyzers.Contracts.MemoryAttributeKind;

namespace MemTrace.Tool.Discovery;

/// <summary>Proposes the attributes of a solution's caches, pins, counters and budgets. It may use names, because it gives no verdict.</summary>
internal static class CacheSearch
{
    /// <summary>Enough for a cache, the stores behind it and a fake. An interface with more is general, such as that of all handlers.</summary>
    private const int MaxImplementations = 4;

    /// <summary>Each proposal once, the sure ones first.</summary>
    public static List<Proposal> Run(SolutionCode code)
    {
        var payloads = new Payloads(code);
        var budgets = new BudgetFinder(code, payloads).Find();
        var counters = new CounterFinder(code, payloads)
            .Find()
            .Where(counter => !budgets.Contains(counter.Number))
            .ToList();
        var signs = new CacheSigns(code, counters.FindAll(counter => counter.Proposal.IsSure));
        var lenders = new CacheFinder(code, payloads, signs).Find().ToList();
        var sure = lenders.FindAll(lender => lender.IsSure);
        return
        [
            .. lenders
                .Select(lender => new Proposal(Lends, lender.Output.Target, lender.Reason, lender.Doubt))
                .Concat(new CopyingCacheFinder(code, payloads, signs).Find(sure))
                .Concat(sure.SelectMany(lender => ForPins(lender.Output, code)))
                .Concat(counters.Where(counter => !counter.CountsEntries).Select(counter => counter.Proposal))
                .Concat(budgets.SelectMany(lines => lines))
                .Select(proposal => AtBaseMember(proposal, code))
                .Where(proposal => code.ProjectOf(proposal.Member) is not null)
                .OrderBy(proposal => !proposal.IsSure)
                .DistinctBy(proposal => (proposal.Kind, proposal.Target)),
        ];
    }

    private static IEnumerable<Proposal> ForPins(Output lender, SolutionCode code)
    {
        foreach (var (release, count) in new PinFinder(code).Of(lender))
        {
            yield return new(
                Releases,
                release,
                $"This unpins a page: it decrements '{MemberWords.Of(count)}'.",
                Doubt: null
            );
            yield return new(
                Tracks,
                lender.Target,
                $"This pins a page: it increments '{MemberWords.Of(count)}'.",
                "To check that each pin is released once, use it in place of the LendsMemory line. Holders are then not followed."
            );
        }
    }

    /// <summary>Callers use the interface, and its line applies to the implementations too.</summary>
    private static Proposal AtBaseMember(Proposal proposal, SolutionCode code)
    {
        var parent = BaseMembers.Of(proposal.Member).FirstOrDefault(member => code.ProjectOf(member) is not null);
        if (parent is null || proposal.Kind == Counts)
            return proposal;
        if (IsGeneral(parent.ContainingType, code))
        {
            // An implementation may lend, but must not count or release an argument if its base does not (MT3002).
            return proposal is { Kind: MemoryAttributeKind.Reports or Releases, Target: IParameterSymbol }
                ? proposal with
                {
                    Doubt = $"Enable it together with a line for '{MemberWords.Of(parent)}'.",
                }
                : proposal;
        }

        var target = proposal.ParameterIndex < 0 ? parent : ((IMethodSymbol)parent).Parameters[proposal.ParameterIndex];
        return AtBaseMember(proposal with { Target = target }, code);
    }

    private static bool IsGeneral(INamedTypeSymbol parent, SolutionCode code) =>
        !Vocabulary.Cache.IsIn(parent.Name)
        && code.Shapes.SubtypesOf(parent).Count(type => !type.IsAbstract) > MaxImplementations;
}

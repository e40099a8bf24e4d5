using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Driver;

/// <summary>Finds the private fields that own their content without an attribute, because their class reports or releases it.</summary>
/// <remarks>Only a field that would cause a finding is tried, so code without such findings is analyzed once.</remarks>
internal static class FieldInference
{
    /// <summary>The fields, each with the portion that its class is left to report.</summary>
    public static List<KeyValuePair<ISymbol, MemoryPortion>> Find(
        LoweringContext context,
        IEnumerable<(Verdict Verdict, MemberCheck? Check)> findings
    )
    {
        var candidates = findings
            .SelectMany(found => Keepers.StoredLosses(found.Verdict, found.Check))
            .GroupBy(
                loss => (ISymbol)loss.Copy.StoredIn!.Member!,
                (IEqualityComparer<ISymbol>)SymbolEqualityComparer.Default
            )
            .Where(field =>
                field.Key.IsPrivateCode() && field.Key.IsInSource() && context.OwnershipOf(field.Key) is null
            );
        var owned = new List<KeyValuePair<ISymbol, MemoryPortion>>();
        foreach (var losses in candidates)
        {
            var unreported = losses
                .Where(loss => loss.Kind != ViolationKind.Unreleased)
                .Aggregate(Portion.None, (all, loss) => all | loss.Portion);
            if (WorkOn(losses.Key, context.Owning([new(losses.Key, (MemoryPortion)unreported)])) is { } done)
                owned.Add(new(losses.Key, (MemoryPortion)(unreported & (Portion)done)));
        }
        return owned;
    }

    /// <summary>What the class does with the content of a field that is presumed to be owned. Null if it does nothing.</summary>
    private static Progress? WorkOn(ISymbol field, LoweringContext context)
    {
        var members = new MemberChecks(context, allExceptions: false);
        foreach (
            var member in context
                .NamesAround(field)
                .Mentioning(CapturedParameters.NameOf(field))
                .Where(member => context.Compilation.ContainsSyntaxTree(member.SyntaxTree))
        )
        {
            foreach (var method in Candidates.MethodsOf(member, context))
                members.Check(method);
        }
        members.Finish();
        return members
            .All.SelectMany(check => check.Seen.Settled)
            .Where(work => work.Key == context.Fields.Of(field).Owned)
            .Aggregate((Progress?)null, (all, work) => (all ?? Progress.None) | work.Value);
    }
}

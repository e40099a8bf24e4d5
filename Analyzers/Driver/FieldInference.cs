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
/// <remarks>Only a field in which a path leaves a copy is tried, so code that stores no copy is analyzed once.</remarks>
internal static class FieldInference
{
    /// <summary>The fields, each with the portion that its class is left to report.</summary>
    public static List<KeyValuePair<ISymbol, MemoryPortion>> Find(
        LoweringContext context,
        MemberChecks members,
        IEnumerable<(Verdict Verdict, MemberCheck? Check)> findings
    )
    {
        var lost = findings
            .SelectMany(found => Keepers.StoredLosses(found.Verdict, found.Check))
            .Select(loss =>
                (loss.Copy, Unreported: loss.Kind == ViolationKind.Unreleased ? Portion.None : loss.Portion)
            );

        // A copy that is released and stays in its field causes no finding until the field is known to own it.
        var released = members
            .All.SelectMany(check => check.Seen.KeptPaths)
            .Where(path => path is { IsReleased: true, Copy: { StoredIn: not null, KeptPortion: null } })
            .Select(path => (path.Copy, Unreported: Portion.None));
        var candidates = lost.Concat(released.Where(stored => stored.Copy.Has(CopyFlags.InExistingObject)))
            .GroupBy(
                stored => (ISymbol)stored.Copy.StoredIn!.Member!,
                stored => stored.Unreported,
                (IEqualityComparer<ISymbol>)SymbolEqualityComparer.Default
            )
            .Where(field =>
                field.Key.IsPrivateCode() && field.Key.IsInSource() && context.OwnershipOf(field.Key) is null
            );
        var owned = new List<KeyValuePair<ISymbol, MemoryPortion>>();
        foreach (var portions in candidates)
        {
            var unreported = portions.Aggregate((all, portion) => all | portion);
            if (WorkOn(portions.Key, context.Owning([new(portions.Key, (MemoryPortion)unreported)])) is { } done)
                owned.Add(new(portions.Key, (MemoryPortion)(unreported & (Portion)done)));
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
            .All.SelectMany(check => check.Seen.Runs.SelectMany(run => run.Copies.Settled))
            .Where(work => work.Key == context.Fields.Of(field).Owned)
            .Aggregate((Progress?)null, (all, work) => (all ?? Progress.None) | work.Value);
    }
}

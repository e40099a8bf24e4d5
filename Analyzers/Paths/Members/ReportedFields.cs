using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Inference;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Paths.Members;

/// <summary>
/// Decides what a field without an attribute owes, if the project reports its content. A flow cannot tell whether that happens
/// before the call that fills the field is over. The checks of those calls can.
/// </summary>
internal static class ReportedFields
{
    /// <summary>The content of a field may move on to another field, whose portion the next pass finds.</summary>
    private const int Passes = 3;

    /// <param name="fields">The fields. They are owned so far, with nothing to report.</param>
    /// <param name="context">Gets the answers.</param>
    public static void Decide(List<(ISymbol Field, FieldFacts Facts)> fields, LoweringContext context)
    {
        var inferred = context.Inferred;
        for (var pass = 1; fields.Count > 0; pass++)
        {
            var members = new MemberChecks(context, FlowOptions.Default);
            var found = fields.ConvertAll(field =>
                (field.Field, field.Facts, Portion: LeftUnreported(field.Field, field.Facts, members))
            );
            var isLast = pass == Passes || found.TrueForAll(one => one.Portion == Portion.None);
            var unowned = found.FindAll(one =>
                isLast && one.Portion == Portion.None && !IsLeftUnreleased(one.Field, one.Facts, members)
            );
            found.ForEach(one => inferred.OwnedFields[one.Field] = (MemoryPortion)one.Portion);
            unowned.ForEach(one => inferred.OwnedFields.Remove(one.Field));
            context.Adopt(inferred);
            fields =
            [
                .. found.Where(one => !isLast && one.Portion == Portion.None).Select(one => (one.Field, one.Facts)),
            ];
        }
    }

    /// <summary>The portions that some path leaves unreported in the field, as far as the project reports them later.</summary>
    private static Portion LeftUnreported(ISymbol field, FieldFacts facts, MemberChecks members)
    {
        var (rules, source) = (new CallerRules(members), members.Context.Fields.Of(field).Owned);
        var losses =
            from check in facts.Fillers.SelectMany(members.Of)
            from verdict in rules.Of(check)
            where verdict is { Example.Kind: ViolationKind.Unreported, Doubt: null }
            from loss in check.Outcome.Violations
            where loss.Kind == ViolationKind.Unreported && loss.Copy.Origin.Site == verdict.Origin!.Site
            where loss.Copy.KeptBy == source || field.Equals(loss.Copy.StoredIn?.Member)
            select loss.Portion;
        return losses.Aggregate(Portion.None, (all, portion) => all | portion) & facts.Reported;
    }

    private static bool IsLeftUnreleased(ISymbol field, FieldFacts facts, MemberChecks members)
    {
        var source = members.Context.Fields.Of(field).Owned;
        return facts.IsReleased
            && facts
                .Fillers.SelectMany(members.Of)
                .SelectMany(check => check.Outcome.Ends)
                .Any(end => end.Copy.KeptBy == source && end.Copy.Origin.Source != source);
    }
}

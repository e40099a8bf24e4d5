using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings.Driver;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Members;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Verdicts;

/// <summary>Finds the places and the owned fields whose copies a verdict is about.</summary>
internal sealed class VerdictSubjects(GroupCheck group, IReadOnlyList<FoundPlace> places)
{
    public IEnumerable<Site> Of(FoundVerdict found) =>
        found.Verdict switch
        {
            // The copy is reported and released. This rule only suggests a more exact way.
            { Kind: FindingKind.ReportedAsNumber } => [],
            { Origin.Source.IsForeign: true } => [],
            _ when group.IsLeftToCounter(found.Verdict) => [],

            // The two differ if a member without attributes has returned the copy.
            { Origin: { } origin } => [origin.Site, origin.Source.Site, .. FieldsInside(origin.Source)],
            { Doubt: not null, Report: null } when found.Check is { } check => OfWholeCheck(check, found.Verdict),
            { Doubt: not null, Variable: null, Site: SourceSite type } => FieldsOf(type),
            _ => [],
        };

    /// <summary>A doubt that names no copy is about all copies of the check, unless it says that one place was not reached.</summary>
    private IEnumerable<Site> OfWholeCheck(MemberCheck check, Verdict doubt)
    {
        var own = places.Where(place => IsIn(check, place)).Select(place => (Site)place.Site).ToList();
        var reached = check.Outcome.Runs.SelectMany(run => run.Copies.Sources).Where(source => !source.IsForeign);
        var isUnreachedPlace =
            own.Contains(doubt.Site) && check.Outcome.Runs.Any(run => UncheckedParts.Unreached(run) == doubt.Site);
        return isUnreachedPlace ? [doubt.Site] : own.Concat(reached.Select(source => source.Site));
    }

    /// <summary>The owned fields of the elements of an owned collection. Their copies are lost with those elements.</summary>
    private IEnumerable<Site> FieldsInside(Acquisition source) =>
        source is { Kind: AcquisitionKind.Field, Layout: ListLayout { Element: var element } }
            ? ((element as ObjectLayout)?.Parts.Select(part => part.Layout) ?? [])
                .Append(element)
                .SelectMany(layout => group.Context.Fields.OwnedBy((layout.Type as SourceType)?.Symbol))
                .Select(field => group.Context.Fields.Of(field).Owned?.Site)
                .OfType<Site>()
            : [];

    private static bool IsIn(MemberCheck check, FoundPlace place) =>
        SymbolFacts.Same(place.Member, check.Method)
        && (
            check.Nested is not { } nested
            || nested.Site.Contains(place.Site)
            || nested.Symbol.DeclaringSyntaxReferences.Any(code => SourceSite.Of(code.GetSyntax()).Contains(place.Site))
        );

    /// <summary>The owned fields of a type whose check has failed.</summary>
    private IEnumerable<Site> FieldsOf(SourceSite name) =>
        group.Context.ModelOf(name.Tree).GetDeclaredSymbol(name.Node) is INamedTypeSymbol type
            ? group
                .Context.Fields.OwnedBy(type)
                .Select(field => group.Context.Fields.Of(field).Owned?.Site)
                .OfType<Site>()
            : [];
}

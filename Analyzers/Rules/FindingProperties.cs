using System.Collections.Immutable;
using System.Globalization;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Accepting;
using MemTrace.Analyzers.Holders.Solving;
using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Properties = System.Collections.Immutable.ImmutableDictionary<string, string?>;

namespace MemTrace.Analyzers.Rules;

/// <summary>Writes the facts of a finding into the properties of its diagnostic, and reads them back. No other code knows their keys.</summary>
/// <remarks>
/// An editor can run analyzers and fixes in different processes. If a fix looked up its finding, the light bulb would wait for a second
/// analysis there. The compiler's SARIF log has the properties too, so their keys do not change.
/// </remarks>
internal static class FindingProperties
{
    private const string Local = "local";
    private const string Portion = "portion";
    private const string Subject = "subject";
    private const string KeptOnPaths = "keptOn";
    private const string Releases = "releases";
    private const string AlsoReportedTwice = "alsoReportedTwice";
    private const string ArrivesCounted = "arrivesCounted";
    private const string LacksTracks = "lacksTracks";
    private const string Keeper = "keeper";
    private const string KeeperParameter = "keeperParameter";
    private const string ReportingOwner = "reportingOwner";
    private const string CountsAgain = "countsAgain";
    private const string Uncounted = "uncounted";
    private const string IdleCounter = "idleCounter";
    private const string Holder = "holder";
    private const string KindOfHolder = "holderKind";
    private const string Lender = "lender";
    private const string LimitOf = "limitOf";
    private const string OuterHolder = "outerHolder";
    private const string HasCountedStore = "hasCountedStore";
    private const string BudgetLine = "budgetLine";
    private const string HolderPlace = "holderPlace";
    private const string PartOf = "partOf";
    private const string Part = "part";
    private const string Path = "path";
    private const string Step = "step";

    extension(Diagnostic diagnostic)
    {
        /// <summary>A diagnostic that is not about a copy has the defaults.</summary>
        public CopyFacts CopyFacts =>
            new(
                diagnostic.Case<MemoryPortion>(Portion) ?? MemoryPortion.All,
                diagnostic.Case<SubjectKind>(Subject) ?? SubjectKind.Copy,
                diagnostic.Case<KeptOn>(KeptOnPaths) ?? KeptOn.NoPath,
                diagnostic.Flag(Releases)
            )
            {
                Local = diagnostic.Text(Local),
                IsAlsoReportedTwice = diagnostic.Flag(AlsoReportedTwice),
                ArrivesCounted = diagnostic.Flag(ArrivesCounted),
                LacksTracks = diagnostic.Flag(LacksTracks),
                Keeper = diagnostic.Properties.TryGetValue(Keeper, out var keeper)
                    ? new(keeper, diagnostic.Text(KeeperParameter))
                    : null,
                ReportingOwner = diagnostic.Text(ReportingOwner) is { } start
                    ? new(start is "" ? null : int.Parse(start, CultureInfo.InvariantCulture))
                    : null,
                CountsAgain = diagnostic.Text(CountsAgain),
                Uncounted = diagnostic.Case<ChangeKind>(Uncounted),
                IsIdleCounter = diagnostic.Flag(IdleCounter),
            };

        /// <summary>They are all empty if the diagnostic is not about a holder.</summary>
        public HolderFacts HolderFacts =>
            new()
            {
                Holder = diagnostic.Case<HolderKind>(KindOfHolder) is { } kind
                    ? new(kind, diagnostic.Text(Holder))
                    : null,
                Lender = diagnostic.Text(Lender),
                LimitOf = diagnostic.Text(LimitOf),
                OuterHolder = diagnostic.Text(OuterHolder),
                HasCountedStore = diagnostic.Flag(HasCountedStore),
                BudgetLine = diagnostic.Text(BudgetLine),
                Place = diagnostic.Text(HolderPlace),
            };

        public FindingKey FindingKey =>
            new(
                diagnostic.Descriptor,
                diagnostic.Location,
                diagnostic.Text(Part) is { } part ? new(diagnostic.Text(PartOf)!, part) : null
            );

        /// <summary>The additional locations that are steps of its path or chain.</summary>
        public IEnumerable<PathStep> PathSteps =>
            (diagnostic.Text(Path) ?? "")
                .Split([','], StringSplitOptions.RemoveEmptyEntries)
                .Zip(diagnostic.AdditionalLocations, ValueTuple.Create)
                .Select(
                    (step, index) =>
                        new PathStep(
                            CaseOf<PathStepKind>(step.Item1) ?? PathStepKind.Exit,
                            step.Item2,
                            diagnostic.Text(Step + (index + 1)) ?? ""
                        )
                );

        private string? Text(string key) => diagnostic.Properties.TryGetValue(key, out var value) ? value : null;

        private bool Flag(string key) => diagnostic.Text(key) == "true";

        private T? Case<T>(string key)
            where T : struct, Enum => CaseOf<T>(diagnostic.Text(key));
    }

    public static Properties Of(CopyFacts copy) =>
        (
            copy.Keeper is { } keeper
                ? Properties.Empty.Add(Keeper, keeper.Member).Add(KeeperParameter, keeper.Parameter)
                : Properties.Empty
        )
            .With(Portion, copy.Portion)
            .With(Subject, copy.Subject)
            .With(KeptOnPaths, copy.KeptOn)
            .With(Releases, copy.HasReleaseHalf ? "true" : "false")
            .With(Local, copy.Local)
            .With(AlsoReportedTwice, copy.IsAlsoReportedTwice)
            .With(ArrivesCounted, copy.ArrivesCounted)
            .With(LacksTracks, copy.LacksTracks)
            .With(ReportingOwner, copy.ReportingOwner is { } owner ? $"{owner.Position}" : null)
            .With(CountsAgain, copy.CountsAgain)
            .With(Uncounted, copy.Uncounted)
            .With(IdleCounter, copy.IsIdleCounter);

    public static Properties Of(HolderFacts facts, SubjectKind? subject = null) =>
        (facts.Holder is { } holder ? Properties.Empty.Add(Holder, holder.Id) : Properties.Empty)
            .With(KindOfHolder, facts.Holder?.Kind)
            .With(Lender, facts.Lender)
            .With(LimitOf, facts.LimitOf)
            .With(OuterHolder, facts.OuterHolder)
            .With(HasCountedStore, facts.HasCountedStore)
            .With(BudgetLine, facts.BudgetLine)
            .With(HolderPlace, facts.Place)
            .With(Subject, subject);

    public static Properties WithPart(this Properties properties, MemberPart? part) =>
        properties.With(PartOf, part?.Member).With(Part, part?.Name);

    /// <summary>The compiler's SARIF log has no other place for the text of an additional location.</summary>
    public static Properties WithSteps(this Properties properties, ImmutableArray<PathStep> steps) =>
        properties
            .With(Path, string.Join(",", steps.Select(step => step.Kind)))
            .AddRange(steps.Select((step, index) => new KeyValuePair<string, string?>(Step + (index + 1), step.Text)));

    /// <summary>Null and false are left out.</summary>
    private static Properties With(this Properties properties, string key, object? value) =>
        value is null or false ? properties : properties.Add(key, value is true ? "true" : value.ToString());

    private static T? CaseOf<T>(string? name)
        where T : struct, Enum => Enum.TryParse(name, out T value) ? value : null;
}

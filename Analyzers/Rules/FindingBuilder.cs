using System.Collections.Immutable;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Ir;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Symbols;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Rules;

/// <summary>Gives a verdict its locations and words.</summary>
internal static class FindingBuilder
{
    private const int MaxSteps = 6;

    /// <param name="verdict">The verdict.</param>
    /// <param name="method">The function that was checked. Null for the check of an owner.</param>
    public static Finding Create(Verdict verdict, IMethodSymbol? method)
    {
        var (site, source, example) = ((SourceSite)verdict.Site, verdict.Origin?.Source, verdict.Example);
        var variable =
            source is { Kind: not AcquisitionKind.Call } ? source.Name
            : verdict.Report is null ? verdict.Variable
            : site.Tree.GetText().ToString(site.Span);
        var acquisition = verdict.Origin?.Site as SourceSite;
        var portion = (MemoryPortion)(example?.Portion ?? Portion.All);
        var properties = ImmutableDictionary<string, string?>
            .Empty.Add(FindingProperties.Portion, portion.ToString())
            .Add(FindingProperties.HasReleaseHalf, example?.Copy.Layout.NeedsRelease == true ? "true" : "false");
        properties = properties.Add(FindingProperties.Subject, KindOf(example).ToString());
        var keeper = (verdict.Keeper is IFieldSymbol field ? CapturedParameters.In(field) : null)
            ?? verdict.Keeper as ISymbol;
        if (keeper is not null)
            properties = properties
                .Add(
                    FindingProperties.Keeper,
                    (keeper is IParameterSymbol ? keeper.ContainingSymbol : keeper).GetDocumentationCommentId()
                )
                .Add(FindingProperties.KeeperParameter, (keeper as IParameterSymbol)?.Name);
        var location = FindingLocation.Of(verdict, method);
        var finding = new Finding(
            verdict.Kind,
            location,
            variable ?? (acquisition is null ? MemberName(site, method) : PathWords.Short(acquisition.Node)),
            source?.Kind == AcquisitionKind.Call ? source.Name : "",
            portion,
            verdict.Reason is { } reason ? ": " + reason : PathWords.Cause(verdict),
            [.. PathOf(verdict, location)],
            variable is null ? properties : properties.Add(FindingProperties.Local, variable)
        )
        {
            Keeper = keeper,
            SubjectKind = KindOf(example),
            IsContent =
                source?.Kind == AcquisitionKind.Field
                && (
                    verdict.Doubt is not null
                    || example?.Kind
                        is ViolationKind.Unreported
                            or ViolationKind.Unreleased
                            or ViolationKind.Resized
                            or ViolationKind.WrongTrace
                            or ViolationKind.BorrowKept
                ),
        };
        return verdict switch
        {
            { Doubt: { } doubt } => finding with
            {
                Kind = FindingKind.Undecided,
                Location = (doubt.Site is SourceSite place && place.Tree == site.Tree ? place : site).Location,
                Reason = ": " + doubt.Reason,
                Path = [.. finding.Path.Take(1)],
            },
            _ when method?.MethodKind == MethodKind.DelegateInvoke && source?.Kind == AcquisitionKind.Parameter =>
                finding with
                {
                    Kind = FindingKind.ContractNotKept,
                    Subject = PathWords.Short(acquisition!.Node),
                    Reason = $": it does not take over '{source.Name}' as '{method.ContainingType.Name}' promises",
                },
            { Kind: FindingKind.UnmarkedHandOut } => finding with { Subject = MemberName(site, method) },
            { Example.Kind: ViolationKind.NotDeclined } => finding with
            {
                Location = acquisition!.Location,
                Reason = ": it is reported, released or transferred although the result says that it is not",
            },
            _ => finding,
        };
    }

    private static SubjectKind KindOf(Violation? example) =>
        example switch
        {
            { Kind: ViolationKind.Resized } => SubjectKind.Resized,
            { Copy.IsBorrow: true } => SubjectKind.Borrow,
            { Copy.IsPayload: true } => SubjectKind.Payload,
            { Copy: { Origin.Source.Portion: Portion.None } copy }
                when copy.Layout.Type?.Has(TypeTraits.Reportable) != true => SubjectKind.Buffer,
            _ => SubjectKind.Copy,
        };

    private static string MemberName(SourceSite site, IMethodSymbol? method) =>
        method is not null && MemberWords.Of(method) is { Length: > 0 } name
            ? name
            : site.Node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.ValueText ?? "lambda";

    private static IEnumerable<PathStep> PathOf(Verdict verdict, Location shown)
    {
        if (verdict.Report is SourceSite report)
            yield return new(PathStepKind.Report, report.Location);
        if (verdict.Origin?.Site is not SourceSite start)
            yield break;
        yield return new(PathStepKind.Acquisition, start == verdict.Site ? shown : start.Location);
        if (verdict.Example is not { } example)
            yield break;
        var steps = Trail.Between(example.Copy.Start, example.Trail);
        foreach (
            var step in steps
                .Where(step => step.Step != TrailStep.Leave)
                .Reverse()
                .GroupBy(step => step.Site)
                .Select(same => same.First())
                .Take(MaxSteps)
                .Reverse()
        )
            yield return new(
                step.Step == TrailStep.Exception ? PathStepKind.Exception : PathStepKind.Branch,
                ((SourceSite)step.Site).Location
            );
        if (example.Kind == ViolationKind.HeldAcrossSuspension || example.Copy.RemovedAt == example.Site)
            yield return new(PathStepKind.Exit, ((SourceSite)example.Site).Location);
        else if (
            example.Kind is ViolationKind.Unreported or ViolationKind.Unreleased or ViolationKind.Exposed
            && ExitOf(start, steps, verdict.Cause) is { } exit
        )
            yield return new(PathStepKind.Exit, exit);
    }

    /// <summary>The first jump after the cause, or else the block that has the acquisition.</summary>
    private static Location? ExitOf(SourceSite start, List<Trail> steps, Trail? cause)
    {
        var block = start.Node.FirstAncestorOrSelf<BlockSyntax>()
            ?? start.Node.FirstAncestorOrSelf<BaseMethodDeclarationSyntax>()?.Body;
        var jump = steps
            .Skip(cause is null ? 0 : steps.IndexOf(cause))
            .FirstOrDefault(step =>
                step.Step == TrailStep.Leave && (block is null || SourceSite.Of(block).Contains(step.Site))
            );
        return (jump?.Site as SourceSite)?.Location ?? block?.GetLocation();
    }
}

using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Execution;
using MemTrace.Analyzers.Lowering;
using MemTrace.Analyzers.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Rules;

/// <summary>Picks the steps that a finding shows: the acquisition, the last decisions and the exit.</summary>
internal static class FindingPath
{
    private const int MaxDecisions = 6;

    /// <param name="verdict">The verdict.</param>
    /// <param name="shown">The location of the diagnostic.</param>
    public static IEnumerable<PathStep> Of(Verdict verdict, Location shown)
    {
        if (verdict.Report is SourceSite report)
            yield return new(PathStepKind.Report, report.Location, "it is reported here");
        if (verdict.Origin is not { Site: SourceSite start } origin)
            yield break;
        yield return new(
            PathStepKind.Acquisition,
            start == verdict.Site ? shown : start.Location,
            PathWords.Source(origin.Source)
        );
        if (verdict.Example is not { } example)
            yield break;
        var steps = Trail.Between(example.Copy.Start, example.Trail);
        foreach (var step in Decisions(steps))
            yield return new(KindOf(step.Step), ((SourceSite)step.Site).Location, PathWords.Decision(step));
        if (example.InCallee is SourceSite inner)
            yield return new(PathStepKind.Callee, inner.Location, "the call does that here");
        if (ExitOf(example, start, steps, verdict.Cause) is { } exit)
            yield return exit;
    }

    /// <summary>The last decision at each site. The test of a call's result says nothing that the result does not.</summary>
    private static IEnumerable<Trail> Decisions(List<Trail> steps) =>
        steps
            .Where(step =>
                step.Step != TrailStep.Leave && !(step.Previous is { IsResult: true } call && call.Site == step.Site)
            )
            .Reverse()
            .GroupBy(step => step.Site)
            .Select(same => same.First())
            .Take(MaxDecisions)
            .Reverse();

    private static PathStepKind KindOf(TrailStep step) =>
        step switch
        {
            TrailStep.Exception => PathStepKind.Exception,
            TrailStep.ReturnedTrue => PathStepKind.ReturnedTrue,
            TrailStep.ReturnedFalse => PathStepKind.ReturnedFalse,
            _ => PathStepKind.Branch,
        };

    private static PathStep? ExitOf(Violation example, SourceSite start, List<Trail> steps, Trail? cause)
    {
        var place = ((SourceSite)example.Site).Location;
        if (example.Kind == ViolationKind.HeldAcrossSuspension)
            return new(PathStepKind.Exit, place, "the method is suspended here");
        if (example.Copy.RemovedAt == example.Site)
            return new(PathStepKind.Exit, place, "it is replaced or removed here");
        if (example.Kind is not (ViolationKind.Unreported or ViolationKind.Unreleased or ViolationKind.Exposed))
            return null;

        // The first jump after the cause, or else the block that has the acquisition.
        var block = start.Node.FirstAncestorOrSelf<BlockSyntax>()
            ?? start.Node.FirstAncestorOrSelf<BaseMethodDeclarationSyntax>()?.Body;
        var jump = steps
            .Skip(cause is null ? 0 : steps.IndexOf(cause))
            .FirstOrDefault(step =>
                step.Step == TrailStep.Leave && (block is null || SourceSite.Of(block).Contains(step.Site))
            );
        if (jump?.Site is SourceSite exit)
            return new(PathStepKind.Exit, exit.Location, "the path leaves here");
        return block is null ? null : new(PathStepKind.Exit, block.GetLocation(), "this block ends");
    }
}

using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using MemTrace.Analyzers.Paths.Verdicts;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Findings.Driver;

/// <summary>Picks the steps that a finding shows: the acquisition, the last decisions, the last event, and the fault or the exit.</summary>
internal static class FindingPath
{
    private const int MaxDecisions = 6;

    /// <param name="verdict">The verdict.</param>
    /// <param name="shown">The location of the diagnostic.</param>
    public static IEnumerable<PathStep> Of(Verdict verdict, Location shown)
    {
        if (verdict.Report is SourceSite report)
            yield return new(PathStepKind.Report, report.Location, "it is counted here");
        if (verdict.Origin is not { Site: SourceSite start } origin)
            yield break;
        yield return new(
            PathStepKind.Acquisition,
            start == verdict.Site ? shown : start.Location,
            PathWords.Source(origin.Source)
        );
        if (verdict.Example is not { } example)
            yield break;
        foreach (var step in AfterAcquisition(verdict, example, start))
            yield return step;
    }

    private static List<PathStep> AfterAcquisition(Verdict verdict, Violation example, SourceSite start)
    {
        var trail = Trail.Between(example.Copy.Start, example.Trail);
        var steps = Decisions(trail)
            .Select(step => StepAt(step.Site, KindOf(step.Step), PathWords.Decision(step)))
            .ToList();
        if (verdict.Kind == FindingKind.WrongAmount && example.Kind != ViolationKind.Resized)
        {
            // The example may be the later loss of a copy that this amount has not covered.
            Insert(steps, [StepAt(verdict.Site, PathStepKind.Event, "this amount is counted for it")]);
            return steps;
        }

        var isEarlier = example.Copy.LastEvent != example.Site && example.Copy.LastEvent != start;
        if (isEarlier && example.Copy.LastEvent is SourceSite last && PathWords.LastEvent(example) is { } happened)
            Insert(steps, [StepAt(last, PathStepKind.Event, happened)]);

        var exit = ExitOf(example, start, trail, verdict.Cause);
        if (exit is null && PathWords.Fault(verdict, example) is { } fault)
            steps.Add(StepAt(example.Site, PathStepKind.Event, fault));
        steps.AddRange(StepsIn(example.InCallee));
        if (exit is not null)
            steps.Add(exit.Value);
        return steps;
    }

    private static PathStep StepAt(Site site, PathStepKind kind, string text) =>
        new(kind, ((SourceSite)site).Location, text);

    private static PathStep[] StepsIn(Site? callee) =>
        callee is null ? [] : [StepAt(callee, PathStepKind.Callee, "the call does that here")];

    /// <summary>A trail has no events, so an event goes before the first decision that follows it in the text of its member.</summary>
    private static void Insert(List<PathStep> decisions, PathStep[] eventSteps)
    {
        var place = eventSteps[0].Location;
        var member = place
            .SourceTree!.GetRoot()
            .FindNode(place.SourceSpan)
            .FirstAncestorOrSelf<MemberDeclarationSyntax>();
        var next = decisions.FindIndex(decision =>
            decision.Location.SourceTree == place.SourceTree
            && decision.Location.SourceSpan.Start >= place.SourceSpan.End
            && (member is null or GlobalStatementSyntax || member.Span.Contains(decision.Location.SourceSpan))
        );
        decisions.InsertRange(next < 0 ? decisions.Count : next, eventSteps);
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
        return block is { CloseBraceToken: { IsMissing: false } end }
            ? new(PathStepKind.Exit, end.GetLocation(), "this block ends")
            : null;
    }
}

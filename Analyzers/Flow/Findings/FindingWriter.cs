using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Linq;
using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Symbols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Flow;

/// <summary>Turns what was seen of each copy into findings: of each kind the most telling one.</summary>
internal sealed class FindingWriter(AnalysisContext context, Frame frame)
{
    private const int MaximumSteps = 6;

    /// <summary>Amounts that were meant for one copy already: they are nobody else's.</summary>
    private readonly HashSet<Location> _meant = new();

    public IEnumerable<Finding> Write(Verdict verdict)
    {
        foreach (var (site, record) in verdict.Records.ToArray())
        {
            if (site.IsBorrowed || !Evaluator.IsJudged(site))
                continue;
            if (record.IsLeftToLast)
                continue;
            foreach (var share in record.Divided)
                record.WrongAmounts.Remove(share);
            var missing = Missing(site, record, verdict);
            if (missing is not null)
                yield return missing;
            if (First(record.ReportedTwice) is { } twice && !(missing?.Kind == FindingKind.WrongAmount && missing.Location.Equals(twice.Location)))
                yield return At(FindingKind.ReportedTwice, site, twice, twice.Note == "stays" ? "it stays in its owner, which reports it again" : string.Empty);
            if (Release(site, record) is { } release)
                yield return release;
            if (missing is null && First(record.HeldAcross) is { } held && (record.AnyReport || record.AnyMove || record.AnyStore))
                yield return Make(FindingKind.HeldAcrossSuspension, site.Location, site, held.Portion, string.Empty, held.Path, held.Location);
        }

        foreach (var pair in verdict.UnmentionedReports)
        {
            if ((frame.Method ?? pair.Key.ContainingSymbol) is not IMethodSymbol method || Evaluator.IsPrivate(method) || !IsUnmarked(method, (IParameterSymbol)pair.Key))
                continue;
            yield return new Finding(
                FindingKind.UnmentionedReport, LocationOf(pair.Key), pair.Key.Name, Describe(method), MemoryPortion.All, string.Empty,
                ImmutableArray.Create(new PathStep(PathStepKind.Report, pair.Value.Location, "reported here")),
                ImmutableDictionary<string, string?>.Empty.Add(FindingProperties.Local, pair.Key.Name));
        }

        foreach (var (subject, location, reason) in verdict.BrokenContracts)
        {
            yield return new Finding(
                FindingKind.ContractNotKept, location, subject.Name, frame.Method is null ? string.Empty : Describe(frame.Method), MemoryPortion.All, ": it " + reason,
                ImmutableArray<PathStep>.Empty, ImmutableDictionary<string, string?>.Empty);
        }
    }

    private Finding? Missing(AcquisitionSite site, SiteRecord record, Verdict verdict)
    {
        var losses = record.Losses.Select(l => Surely(l, record))
            .Where(l => l.Missing != MemoryPortion.None && !Refusals.IsRefused(site, l.Thrown) && (context.Options.AllExceptions || IsOnCountedPath(l, record, site))).ToArray();
        if ((First(record.WrongAmounts) ?? (record.AnyAdjustment ? null : First(record.GivenBackChanged))) is { } wrong)
            return At(FindingKind.WrongAmount, site, wrong, wrong.Note);
        if (First(record.HandedOut) is { } handedOut && frame.Method is { } method)
            return Make(FindingKind.UnmarkedHandOut, LocationOf(MemberOf(method)), site, handedOut.Portion, string.Empty, handedOut.Path, handedOut.Location, subject: Describe(MemberOf(method)));
        if (losses.Length == 0)
            return null;
        if (IsSubtractedForAdded(record) && First(record.SubtractedForAdded) is { } subtracted)
            return At(FindingKind.WrongAmount, site, subtracted, subtracted.Note);
        if (!record.AnyReport && !record.AnyMove && First(record.OthersAmounts) is { } other && losses.All(l => !l.IsPart) && _meant.Add(other.Location))
        {
            // The amount that was meant for this copy: its own second report is the same mistake.
            foreach (var (_, otherRecord) in verdict.Records)
            {
                foreach (var location in otherRecord.ReportedTwice.Keys.Where(l => l.SourceSpan.Contains(other.Location.SourceSpan)).ToArray())
                    otherRecord.ReportedTwice.Remove(location);
            }

            return At(FindingKind.WrongAmount, site, other, other.Note);
        }

        var part = losses.FirstOrDefault(l => l.IsPart) ?? (record.AnySum ? losses.FirstOrDefault(l => l.IsLeftOut) : null);
        var loss = part ?? losses.OrderBy(l => l.Thrown is null ? 0 : 1).ThenBy(FirstTaken).First();
        var kind = part is not null ? FindingKind.PartlyReported
            : (loss.TakenAt is { } taken ? record.DischargedWhereTaken.Contains(taken) : record.AnyReport || record.AnyMove || record.AnyStore) ? FindingKind.NotReportedOnEveryPath
            : FindingKind.NeverReported;
        var reason = kind == FindingKind.NeverReported ? string.Empty : ReasonOf(loss, site, record.GoodPaths);
        return Make(kind, loss.TakenAt ?? (site.Kind == SiteKind.OwnedField ? loss.End : site.Location), site, loss.Missing, reason, loss.Path, loss.End);
    }

    /// <summary>What an owner loses in several places is said at the first.</summary>
    private static int FirstTaken(Loss loss) => loss.TakenAt?.SourceSpan.Start ?? 0;

    /// <summary>Where paths were joined, only what is never discharged anywhere is surely missing.</summary>
    private static Loss Surely(Loss loss, SiteRecord record) => !loss.IsImprecise ? loss
        : loss with { Missing = record.AnyMove ? MemoryPortion.None : loss.Missing & ~record.Reported, IsPart = loss.IsPart || record.AnyReport };

    /// <summary>
    /// An exception that any call may throw counts where it runs a hand-written finally that itself discharges this copy on another way;
    /// one that discharges the element of its round is no concern of the others.
    /// </summary>
    private bool IsOnCountedPath(Loss loss, SiteRecord record, AcquisitionSite site) =>
        loss.Thrown is null || loss.Thrown.IsExplicit || loss.Thrown.IsCaught ||
        loss.Thrown.Finallies.Any(f => record.Finallies.Contains(f) || (record.FinalliesOfOne.Contains(f) ? !loss.IsMany : (!loss.IsMany || frame.Body.Repeats(f)) && frame.Body.Discharges(f, site.Name, context.Contracts)));

    /// <summary>What is given back and never added was meant to be added.</summary>
    private static bool IsSubtractedForAdded(SiteRecord record) => record.SubtractedForAdded.Count != 0 && !record.AnyReport && !record.AnyMove;

    private Finding? Release(AcquisitionSite site, SiteRecord record)
    {
        if (First(record.ReleasedTwice) is { } twice)
            return At(FindingKind.ReleasedTwice, site, twice, twice.Note == "stays" ? "it stays in its owner, which releases it again" : string.Empty);
        if (First(record.UsedAfterRelease) is { } used)
            return At(FindingKind.UsedAfterRelease, site, used, string.Empty);
        var losses = record.Losses.Where(l => l.NeedsRelease && !Refusals.IsRefused(site, l.Thrown)).ToArray();
        var loss = losses.OrderBy(FirstTaken).FirstOrDefault(l => IsOnCountedPath(l, record, site));
        if (loss is not null)
        {
            return Make(
                FindingKind.NotReleasedOnEveryPath, loss.TakenAt ?? (site.Kind == SiteKind.OwnedField ? loss.End : site.Location), site, MemoryPortion.All,
                loss.IsStillCounted ? ": its bytes were reported as a number, and only a number gives them back" : record.AnyRelease ? ReasonOf(loss, site, record.GoodPaths) : string.Empty, loss.Path, loss.End);
        }

        // Where a wrong number was reported, the right one was not.
        if (First(record.ReleasedUnreported) is { } unreported && record.WrongAmounts.Count == 0 && !IsSubtractedForAdded(record))
            return At(FindingKind.ReleasedUnreported, site, unreported, string.Empty);
        if (context.Options.AllExceptions && losses.FirstOrDefault() is { } exceptional)
            return Make(FindingKind.NotReleasedOnException, site.Location, site, MemoryPortion.All, WhatFails(exceptional.Thrown!.Source), exceptional.Path, exceptional.End);
        return null;

        static string WhatFails(SyntaxNode source) =>
            source is YieldStatementSyntax ? $": its consumer may stop or throw at `{BranchWords.Short(source).TrimEnd(';')}`" : $": `{BranchWords.Short(source)}` may throw";
    }

    private Finding At(FindingKind kind, AcquisitionSite site, Event happened, string reason) =>
        Make(kind, happened.Location, site, happened.Portion, reason.Length == 0 ? reason : ": " + reason, happened.Path, null) with { Inner = happened.Place.Inner, IsOfOwnedField = site.Kind == SiteKind.OwnedField };

    private Finding Make(
        FindingKind kind, Location location, AcquisitionSite site, MemoryPortion portion, string reason, PathNode? path, Location? end,
        string? subject = null)
    {
        var steps = ImmutableArray.CreateBuilder<PathStep>();
        steps.Add(new PathStep(PathStepKind.Acquisition, site.Location, "copied here"));
        foreach (var node in LastSteps(path, site, end))
            steps.Add(new PathStep(node.Kind == PathNodeKind.Exception ? PathStepKind.Exception : PathStepKind.Branch, node.Syntax.GetLocation(), BranchWords.Of(node)!));
        if (end is not null)
            steps.Add(new PathStep(PathStepKind.Exit, end, "lost here"));
        var properties = ImmutableDictionary<string, string?>.Empty
            .Add(FindingProperties.Portion, portion.ToString())
            .Add(FindingProperties.HasReleaseHalf, site.HasReleaseHalf ? "true" : "false")
            .Add(FindingProperties.NothingReported, kind == FindingKind.NeverReported ? "true" : "false");
        if (site.Name is { } name)
            properties = properties.Add(FindingProperties.Local, CapturedParameters.NameOf(name));
        return new Finding(kind, location, subject ?? SubjectOf(site), site.Origin, portion, reason, steps.ToImmutable(), properties)
        {
            IsContent = site.Kind == SiteKind.OwnedField && end is not null && kind != FindingKind.HeldAcrossSuspension,
            KeptBy = site.KeptBy,
        };
    }

    /// <summary>What decided the path after the acquisition, the last few; of a branch that was passed several times, in a loop, the last outcome.</summary>
    private static IEnumerable<PathNode> LastSteps(PathNode? path, AcquisitionSite site, Location? end)
    {
        var steps = new List<PathNode>();
        foreach (var node in Since(path, site, end).Reverse())
        {
            if (steps.Count < MaximumSteps && node.Syntax.SyntaxTree == site.Location.SourceTree && !steps.Exists(later => later.Syntax == node.Syntax))
                steps.Insert(0, node);
        }

        return steps;
    }

    /// <summary>What decided the path after the copy was taken, oldest first; all of it where none is given.</summary>
    private static IReadOnlyList<PathNode> Since(PathNode? path, AcquisitionSite? site, Location? end)
    {
        var nodes = new List<PathNode>();
        for (var node = path; node is not null; node = node.Previous)
        {
            if (node.Kind != PathNodeKind.Acquisition)
            {
                if (BranchWords.Of(node) is not null)
                    nodes.Add(node);
            }
            else if (site is not null && node.Syntax.GetLocation().Equals(site.Location) && (nodes.Count > 0 || end is null || !end.SourceSpan.Contains(site.Location.SourceSpan)))
            {
                // Where the next copy takes the place of this one, the last to be taken is not the one that is lost.
                break;
            }
        }

        nodes.Reverse();
        return nodes;
    }

    /// <summary>Where the losing path parts from the good one that goes along with it the longest.</summary>
    private static string ReasonOf(Loss loss, AcquisitionSite site, List<PathNode?> goodPaths)
    {
        const string Unexplained = "when an exception leaves the member";
        if (loss.Thrown is { } thrown && (BranchWords.OfException(thrown.Source) is not null || !thrown.IsExplicit))
            return BranchWords.OfException(thrown.Source) is { } thrower ? "when " + thrower : Unexplained;
        var losing = Since(loss.Path, site, loss.End);
        var good = goodPaths.ConvertAll(path => Since(path, site, end: null));
        var length = Parting(losing, good);
        if (length == 0 && losing.Count == 0)
        {
            // What was decided before: which delegate is called with the copy.
            losing = Since(loss.Path, null, null);
            length = Parting(losing, goodPaths.Select(path => Since(path, null, null)));
        }

        // Only where something throws it is discharged: in a handler.
        if (length == 0 && good.Select(path => ThrownFirst(losing, path)).FirstOrDefault(source => source is not null) is { } source && BranchWords.OfException(source, throws: false) is { } unthrown)
            return "when " + unthrown;

        var words = losing.Count == 0 ? null : BranchWords.OfLast(length == 0 ? losing : losing.Take(length).ToArray());
        return words is not null ? "when " + words : loss.Thrown is null ? string.Empty : Unexplained;
    }

    /// <summary>What throws where the good path parts from the losing one, on which nothing does.</summary>
    private static SyntaxNode? ThrownFirst(IReadOnlyList<PathNode> losing, IReadOnlyList<PathNode> good) =>
        good.Skip(SharedBy(losing, good)).FirstOrDefault() is { Kind: PathNodeKind.Exception } thrown ? thrown.Syntax : null;

    private static int SharedBy(IReadOnlyList<PathNode> losing, IReadOnlyList<PathNode> good) =>
        losing.Zip(good, (one, other) => one.Syntax == other.Syntax && one.Outcome == other.Outcome).TakeWhile(same => same).Count();

    /// <summary>How many steps there are up to where the losing path parts from the last of the good ones; zero where it parts from none.</summary>
    private static int Parting(IReadOnlyList<PathNode> losing, IEnumerable<IReadOnlyList<PathNode>> goodPaths)
    {
        var length = 0;
        foreach (var good in goodPaths)
        {
            var shared = SharedBy(losing, good);
            if (shared < losing.Count && (losing[shared].Kind == PathNodeKind.Exception || (shared < good.Count && good[shared].Syntax == losing[shared].Syntax)))
                length = Math.Max(length, shared + 1);
        }

        return length;
    }

    private static string SubjectOf(AcquisitionSite site)
    {
        if (site.Name is { } name)
            return CapturedParameters.NameOf(name);
        var node = site.Location.SourceTree?.GetRoot().FindNode(site.Location.SourceSpan, getInnermostNodeForTie: true);
        var declared = node?.DescendantNodesAndSelf().OfType<SingleVariableDesignationSyntax>().FirstOrDefault();
        return declared is not null ? declared.Identifier.ValueText : node is null ? "copy" : BranchWords.Short(node);
    }

    private static ISymbol MemberOf(IMethodSymbol method) => method.AssociatedSymbol ?? method;

    private static string Describe(ISymbol member) => MemberWords.Of(member);

    private static Location LocationOf(ISymbol symbol) => symbol.Locations.FirstOrDefault(l => l.IsInSource) ?? Location.None;

    private bool IsUnmarked(IMethodSymbol method, IParameterSymbol parameter)
    {
        var contract = context.Contracts.For(MemberOf(method) is IPropertySymbol ? MemberOf(method) : method);
        var part = method.Parameters.Contains(parameter, SymbolEqualityComparer.Default) ? context.Contracts.For(method).Parameter(parameter.Ordinal) : ParameterContract.None;
        return part.Reports is null && part.Owns is null && !part.Releases && contract.ReportsReceiver is null && contract.Owns is null;
    }

    private static Event? First(Dictionary<Location, Event> events) =>
        events.Values.OrderBy(e => e.Location.SourceSpan.Start).FirstOrDefault();
}

using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Execution;
using MemTrace.Analyzers.Paths.Ir;
using MemTrace.Analyzers.Paths.Lowering;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Explain;

/// <summary>One path from the start of its exploration: its branches and events, in the order in which they happen.</summary>
internal sealed class PathListing
{
    /// <summary>A longer run of branches without an event is shortened in the middle.</summary>
    private const int MaxBranchesInRow = 6;

    /// <summary>A path with more events shows only those of the copy that has the fault.</summary>
    private const int MaxEvents = 14;

    private readonly ExplainedMember _member;
    private readonly List<PathNode> _nodes = [];
    private readonly Trail? _trail;

    public PathListing(ExplainedMember member, PathNode end, Violation? fault = null)
    {
        // The first link to a node is from the path that has made it. The others were merged into it later.
        for (var node = end; node is not null; node = node.Previous.FirstOrDefault())
            _nodes.Add(node);
        _member = member;
        _trail = fault is null
            ? _nodes.Select(member.Journal.TrailAt).FirstOrDefault(seen => seen is not null)
            : fault.Trail;
        Events = member.Journal.EventsAt([.. _nodes], fault);
        OwnEvents = Events.FindAll(step => fault is null || step.Copy?.Is(fault.Copy) == true);
    }

    public List<PathEvent> Events { get; }

    /// <summary>Those about the copy that has the fault.</summary>
    public List<PathEvent> OwnEvents { get; }

    /// <summary>The fields whose values the path has chosen.</summary>
    public IEnumerable<Field> AssumedFields =>
        _nodes.Skip(1).Select(node => node.Assumption).OfType<Field>().Distinct();

    /// <summary>Its inexact forks, last first. The fork at the end of the last node is no part of the path.</summary>
    public List<Doubt> Doubts => [.. _nodes.Skip(1).Select(node => node.Doubt).OfType<Doubt>()];

    public List<string> Lines()
    {
        var events = (Events.Count > MaxEvents && OwnEvents.Count > 0 ? OwnEvents : Events).ToLookup(step =>
            step.After
        );
        var (lines, branches) = (new List<string>(), new List<string>());
        foreach (var step in Trail.Between(null, _trail).Prepend(null))
        {
            if (step is not null && !RepeatsResult(step) && !IsEndOfExpressionBody(step))
                branches.Add($"{_member.LineOf(step.Site)}: {EventWords.Branch(step)}");
            if (step != _trail && !events.Contains(step))
                continue;
            lines.AddRange([.. Shorten(branches), .. events[step].Select(one => _member.Describe(one))]);
            branches.Clear();
        }

        // The other path of a fork repeats the current instruction, and with it the event.
        return [.. lines.Where((line, index) => index == 0 || line != lines[index - 1])];
    }

    private static bool IsEndOfExpressionBody(Trail step) =>
        step is { Step: TrailStep.Leave, Site: SourceSite { Node: not (StatementSyntax or ThrowExpressionSyntax) } };

    private static bool RepeatsResult(Trail test) => test.Previous is { IsResult: true } call && call.Site == test.Site;

    private static List<string> Shorten(List<string> branches) =>
        branches.Count <= MaxBranchesInRow + 1
            ? branches
            :
            [
                .. branches.Take(MaxBranchesInRow / 2),
                $"({branches.Count - MaxBranchesInRow} more branches)",
                .. branches.TakeLast(MaxBranchesInRow / 2),
            ];
}

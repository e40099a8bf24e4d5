using System.Collections.Immutable;
using MemTrace.Analyzers.Domain;
using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Execution;

/// <summary>What one exploration saw. The verdicts are made from this.</summary>
internal sealed class Observations
{
    public PathNode Start { get; } = new();

    public List<Violation> Violations { get; } = [];

    public List<CopyEnd> Ends { get; } = [];

    public List<KeptPath> KeptPaths { get; } = [];

    /// <summary>The nodes at which each source made a copy.</summary>
    public List<(Acquisition Source, PathNode Node)> Acquisitions { get; } = [];

    /// <summary>The nodes at which each call released a copy for the first time.</summary>
    public List<(Site Call, PathNode Node)> Releases { get; } = [];

    /// <summary>Copies that the analysis lost track of. The origin is null if it may be any copy of the member.</summary>
    public List<(Origin? Origin, Doubt Doubt)> Abandoned { get; } = [];

    /// <summary>The last call that borrowed a copy from each source, on any path. It may have kept a reference.</summary>
    public Dictionary<Acquisition, Doubt> Loans { get; } = [];

    /// <summary>The first variable that held the copy from each site.</summary>
    public Dictionary<Site, string> Names { get; } = [];

    /// <summary>The unannotated parameters that are reported, and where.</summary>
    public Dictionary<Site, Site> ReportedParameters { get; } = [];

    /// <summary>Which <c>finally</c> blocks report or release which copies.</summary>
    public HashSet<(Acquisition Source, Site Finally)> Cleanups { get; } = [];

    /// <summary>The instructions that ran, for each function that was entered.</summary>
    public Dictionary<Function, bool[]> Coverage { get; } = [];

    /// <summary>Code that went to unknown callers, or that was called and not followed.</summary>
    public HashSet<Callee> Skipped { get; } = [];

    /// <summary>The code of the delegates that were created.</summary>
    public HashSet<Callee> Closures { get; } = [];

    /// <summary>For each comparison of a known number with a literal, that literal, or null once the number has reached it.</summary>
    public Dictionary<Site, double?> Limits { get; } = [];

    /// <summary>The copies that private code returns with open obligations.</summary>
    public HashSet<Origin> Returned { get; } = [];

    /// <summary>The byte counts that went to a trace which accepts their copy.</summary>
    public Dictionary<Site, Origin> NumberReports { get; } = [];

    /// <summary>The releases of copies that another member reported. Each is a fault if that member used another trace.</summary>
    public List<(Violation Release, TraceId Trace)> ContentReleases { get; } = [];

    /// <summary>The parameters of members that were not followed and got a copy.</summary>
    public HashSet<(Acquisition Source, Callee Callee, int Argument)> Passes { get; } = [];

    /// <summary>The owned fields whose content had all its obligations met on some path.</summary>
    public HashSet<Acquisition> Emptied { get; } = [];

    public bool ReleasesArguments { get; set; }

    /// <summary>A copy or its size is left to the callers.</summary>
    public bool LeavesCopies { get; set; }

    public bool TouchesOwnedFields { get; set; }

    /// <summary>A history put a copy into an owned field.</summary>
    public bool FillsOwner { get; set; }

    /// <summary>Some path was cut off by a bound.</summary>
    public bool WasCut { get; set; }

    /// <summary>Some collection of unknown length was represented by up to two elements.</summary>
    public bool WasSampled { get; set; }

    /// <summary>Some path has ended. None does in an endless loop.</summary>
    public bool HasEnded { get; set; }

    /// <summary>The sources of which some copy was reported, released or transferred.</summary>
    public Dictionary<Acquisition, Progress> Settled { get; } = [];

    /// <summary>Some path was ended early, because the rest of it has nothing to do with copies.</summary>
    public bool WasShortened { get; set; }

    /// <summary>The sources that were reached, also those outside the focus.</summary>
    public List<Acquisition> Sources { get; } = [];

    public bool HasIndexAboveBound { get; set; }

    /// <summary>A coarse exploration has skipped something.</summary>
    public bool WasCoarse { get; set; }

    public bool WasWidened { get; set; }

    public bool RanOutOfBudget { get; set; }

    public int Steps { get; set; }

    public string? NameOf(Origin? origin) =>
        origin is not null && Names.TryGetValue(origin.Site, out var name) ? name : null;

    public void Settle(Acquisition source, Progress progress) =>
        Settled[source] = Settled.TryGetValue(source, out var earlier) ? earlier | progress : progress;

    /// <summary>Adds what another exploration of the same function means for its callers.</summary>
    public void Include(Observations other)
    {
        LeavesCopies |= other.LeavesCopies;
        TouchesOwnedFields |= other.TouchesOwnedFields;
        Skipped.UnionWith(other.Skipped);
        foreach (var work in other.Settled)
            Settle(work.Key, work.Value);
        KeptPaths.AddRange(other.KeptPaths);
        Emptied.UnionWith(other.Emptied);
        Passes.UnionWith(other.Passes);
        Closures.UnionWith(other.Closures);
        Returned.UnionWith(other.Returned);
        foreach (var covered in other.Coverage)
            Coverage[covered.Key] = covered.Value;
    }
}

/// <summary>How the life of a copy ended on one path.</summary>
/// <param name="Copy">Its last state.</param>
/// <param name="Progress">What the analyzed code did with it. A transfer counts as a report and a release.</param>
/// <param name="IsClean">Nothing was left to do.</param>
/// <param name="Trail">The path.</param>
/// <param name="Node">Its place in the graph.</param>
internal sealed record CopyEnd(Obligation Copy, Progress Progress, bool IsClean, Trail? Trail, PathNode Node);

using MemTrace.Analyzers.Paths.Domain;
using MemTrace.Analyzers.Paths.Ir;

namespace MemTrace.Analyzers.Paths.Execution;

/// <summary>A stretch of a path between two forks or joins. Together the nodes form the graph of explored paths.</summary>
internal sealed class PathNode
{
    public List<PathNode> Next { get; } = new(2);

    public List<PathNode> Previous { get; } = new(1);

    /// <summary>Set if the fork at its end is inexact: some successor is possible, but it is not known which.</summary>
    public Doubt? Doubt { get; set; }

    /// <summary>The field of the analyzed object that the fork assumes something about.</summary>
    public Field? Assumption { get; set; }

    /// <summary>The fork tests an argument, or something that was there before the call. A caller may know its outcome.</summary>
    public bool DependsOnCaller { get; set; }

    /// <summary>The fork decides whether a loop continues.</summary>
    public bool IsLoopTest { get; set; }

    /// <summary>The path ends here, or is not explored further. Any other node without successors is impossible.</summary>
    public bool IsEnd { get; set; }

    /// <summary>The path ends because an exception leaves the member.</summary>
    public bool IsFailure { get; set; }

    public PathNode LinkTo(PathNode next)
    {
        Next.Add(next);
        next.Previous.Add(this);
        return next;
    }
}

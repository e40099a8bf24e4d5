using MemTrace.Analyzers.Ir;

namespace MemTrace.Analyzers.Domain;

/// <summary>A number that the analyzed member has added to a trace, and that is not the size of a copy.</summary>
/// <param name="Site">Where it is written.</param>
/// <param name="Trace">What has got it.</param>
/// <param name="Amount">The number.</param>
/// <param name="Start">The path up to the addition.</param>
internal sealed record HeldAmount(Site Site, TraceId Trace, Value Amount, Trail? Start)
{
    public Activity Since { get; init; }
}

/// <summary>What a path has done, from the least to the most.</summary>
internal enum Activity
{
    None,

    /// <summary>It has called or awaited something.</summary>
    Work,

    /// <summary>It has stored an object, or the amount. Another member may subtract for that.</summary>
    Store,
}

namespace MemTrace.Hosting;

/// <summary>How far the result of a walk can be trusted.</summary>
internal enum Confidence : byte
{
    /// <summary>No longer walk would find more.</summary>
    Final,

    /// <summary>Collections were sampled. The result is good enough until the timer has time for a long walk.</summary>
    Sampled,

    /// <summary>The walk was cut off, or a sample would take much of the limit. A long walk is urgent.</summary>
    Doubtful,
}

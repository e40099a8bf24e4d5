namespace MemTrace;

/// <summary>A reading of watches that has not given up, and whose samples the trace has.</summary>
/// <param name="Number">A reading that begins later has a higher one. The first has 1.</param>
/// <param name="WalkedBytes">The heap bytes that it has seen.</param>
internal sealed record EndedReading(long Number, long WalkedBytes)
{
    public static EndedReading None { get; } = new(Number: 0, WalkedBytes: 0);
}

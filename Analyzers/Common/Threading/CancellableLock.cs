namespace MemTrace.Analyzers.Common;

/// <summary>A <c>lock</c> for which a cancelled caller does not wait.</summary>
internal readonly ref struct CancellableLock(object gate)
{
    private const int CancellationCheckMilliseconds = 10;

    public static CancellableLock Enter(object gate, CancellationToken cancellation)
    {
        while (!Monitor.TryEnter(gate, CancellationCheckMilliseconds))
            cancellation.ThrowIfCancellationRequested();
        return new(gate);
    }

    public void Dispose() => Monitor.Exit(gate);
}

namespace RaftStore.Tests;

internal sealed class SlowTable : KeyValueTable
{
    private volatile int _delayMilliseconds;

    /// <summary>Also applies to the write that is waiting now.</summary>
    public void SetDelay(int milliseconds) => _delayMilliseconds = milliseconds;

    public override void Apply(ReadOnlySpan<byte> command)
    {
        for (int waited = 0; waited < _delayMilliseconds; waited++)
            Thread.Sleep(1);
        base.Apply(command);
    }
}

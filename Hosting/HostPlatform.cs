namespace MemTrace.Hosting;

/// <summary>The heap and the clock of a host. Tests replace them.</summary>
internal sealed record HostPlatform(IHeap Heap, TimeProvider Time)
{
    private readonly long _startedAt = Time.GetTimestamp();

    public static HostPlatform Real { get; } = new(ManagedHeap.Instance, TimeProvider.System);

    /// <summary>The time in milliseconds.</summary>
    public long ReadClock() => (long)Time.GetElapsedTime(_startedAt).TotalMilliseconds;
}

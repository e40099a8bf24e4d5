namespace MemTrace.Hosting;

/// <summary>What the pressure checks measure.</summary>
public enum UsageSource
{
    /// <summary>The root trace, against its current <see cref="MemoryTrace.LimitBytes"/>.</summary>
    Trace,

    /// <summary>The managed heap. See <see cref="GarbageCollectorMemoryUsage"/>.</summary>
    GarbageCollector,

    /// <summary>The working set. It needs <see cref="MemTraceOptions.ProcessLimit"/> or <see cref="MemTraceOptions.LimitBytes"/>.</summary>
    Process,

    /// <summary>The Linux control group. See <see cref="CgroupMemoryUsage"/>.</summary>
    Cgroup,
}

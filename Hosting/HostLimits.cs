using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

/// <summary>The limits and the source that the validated options stand for.</summary>
internal sealed class HostLimits
{
    public HostLimits(IOptions<MemTraceOptions> accessor)
    {
        MemTraceOptions options = accessor.Value;
        TraceBytes = options.TraceLimit is { } trace ? MemorySize.Parse(trace) : options.LimitBytes;
        SourceBytes = options.ProcessLimit is { } process ? MemorySize.Parse(process) : options.LimitBytes;
        Source = options is { Source: UsageSource.Trace, ProcessLimit: not null }
            ? UsageSource.Process
            : options.Source;
    }

    public long? TraceBytes { get; }

    /// <summary>The limit for a source other than the trace.</summary>
    public long? SourceBytes { get; }

    public UsageSource Source { get; }
}

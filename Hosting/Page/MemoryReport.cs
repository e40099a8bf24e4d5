using System.Text.Json;
using System.Text.Json.Serialization;

namespace MemTrace.Hosting;

/// <summary>The JSON behind the page. docs/contributing/hosting.md describes its properties.</summary>
internal sealed record MemoryReport(
    string Name,
    MemoryPressureLevel Level,
    string Source,
    long? LimitBytes,
    long? TraceLimitBytes,
    bool IsStalled,
    MemorySample Current,
    MemorySample[] History,
    TreeNode Tree,
    LargeNode[] Largest,
    CopySite[] Copies,
    SiteList Reservations,
    SiteList Rented,
    SiteList Waiting,
    MeasureRow[] Measures,
    StallRow[] Stalls,
    CacheRow[] Caches,
    EvictionTotals Evictions,
    ProcessShares Process,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RecountSummary? Recount,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] RefusalRow? Refusals,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] NodeSample[]? NodeHistory
);

/// <param name="Count">All refusals of the host.</param>
/// <param name="Limit">The limit that has refused last.</param>
/// <param name="AgeSeconds">How long ago that was.</param>
/// <param name="IsCurrent">Whether the next request may be refused too.</param>
internal sealed record RefusalRow(long Count, MeasureRow Limit, double AgeSeconds, bool IsCurrent);

internal sealed record MeasureRow(MemoryMeasureKind Kind, long UsedBytes, long? LimitBytes);

internal sealed record StallRow(string[] Path, double AgeSeconds, int WaitingRequests, long FailedRequests);

internal sealed record EvictionTotals(long Count, long Bytes);

internal sealed record MemorySample(
    DateTimeOffset Time,
    long HeapBytes,
    long UsedBytes,
    MemoryTraceStatistics Trace,
    NodeSizes Nodes,
    [property: JsonIgnore] (string Name, long Bytes)[]? Holders
)
{
    // The history must stay small. A holder that was not among so many is taken to have been empty.
    private const int MaxHolders = 50;

    public static MemorySample Now(MemoryTrace root, MemoryPressure pressure, MemoryRecount? recount) =>
        new(
            DateTimeOffset.UtcNow,
            new GarbageCollectorMemoryUsage().Read().UsedBytes,
            pressure.UsedBytes,
            root.GetStatistics(),
            NodeSizes.Of(root),
            recount?.Holders.Take(MaxHolders).Select(holder => (holder.Name, holder.Bytes)).ToArray()
        );
}

// A struct, because most nodes of a large tree are read and then dropped.
internal readonly record struct TreeNode(
    string Name,
    long TotalBytes,
    long? LimitBytes,
    MemoryTraceStatistics Own,
    TreeNode[] Children,
    int OmittedChildren,
    long OmittedBytes,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsIncomplete,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsStalled
);

internal sealed record LargeNode(string[] Path, long OwnBytes);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(MemoryReport))]
internal sealed partial class ReportJsonContext : JsonSerializerContext;

using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace MemTrace.Hosting;

internal sealed class JsonEndpoint(
    MemoryTrace root,
    PressureMonitor monitor,
    StallMonitor stalls,
    MemoryHistory history,
    HolderReader reader,
    ProcessProbe process,
    IOptions<MemTraceOptions> options,
    MemoryCacheRegistration? memoryCache = null
)
{
    public async Task HandleAsync(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.XContentTypeOptions = "nosniff";
        try
        {
            await Read(context.Request.Query["node"]).ExecuteAsync(context);
        }
        catch (OutOfMemoryException) when (!context.Response.HasStarted)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        }
    }

    private IResult Read(IEnumerable<string?> path)
    {
        MemoryTrace node = root;
        foreach (string? name in path)
        {
            // MemoryTrace.Child would create the node.
            if (node.GetChildren().FirstOrDefault(child => child.Name == name) is not { } found)
                return Results.Text($"'{node.Name}' has no child '{name}'.", statusCode: StatusCodes.Status404NotFound);
            node = found;
        }

        HolderReading? reading = reader.ReadForPage();
        Stall[] stalled = stalls.FindLongest();
        var summary = new TreeSummary(node, [.. stalled.Select(stall => stall.Node)]);
        MemoryPressure pressure = monitor.Pressure;
        IReadOnlyList<MemoryHolder> holders = node.FindHolders();
        (MemoryPressureLevel level, IReadOnlyList<MemoryMeasure> measures) = (pressure.Level, pressure.Measures);
        var report = new MemoryReport(
            root.Name,
            level,
            monitor.SourceName,
            LimitOrNull(pressure.LimitBytes),
            root.LimitBytes,
            IsStalled: stalled.Length != 0,
            MemorySample.Now(root, pressure, recount: null),
            history.ToArray(),
            summary.Tree,
            summary.Largest,
            CopySite.LargestFirst(holders),
            SiteList.Of(HolderSite.LargestFirst(holders, MemoryHolderKind.Reservation)),
            SiteList.Of(HolderSite.LargestFirst(holders, MemoryHolderKind.RentedBuffer)),
            SiteList.Of(HolderSite.Sum(node.FindWaiters())),
            [.. measures.Select(RowOf)],
            [.. stalled.Select(RowOf)],
            [.. node.FindCaches().Select(RowOf)],
            new EvictionTotals(pressure.Evictions, pressure.EvictedBytes),
            ProcessShares.Of(process.Read(), reading),
            reading is null ? null : history.Summarize(reading),
            ReadRefusals(pressure.Admission),
            node == root ? null : [.. history.Nodes.Follow(node), NodeSample.Now(node)]
        );
        return Results.Json(report, ReportJsonContext.Default.MemoryReport);
    }

    private RefusalRow? ReadRefusals(Admission admission)
    {
        if (admission.LastRefusal is not var (limit, age))
            return null;

        Usage usage = limit.Read();

        // A full heap refuses nothing by itself, and its figure can be that of garbage.
        bool isPaced = limit.IsPaced || limit is { Kind: MemoryMeasureKind.Heap, IsEnforced: true };
        bool refusesAll = !isPaced && limit.Marks.LevelOf(usage) == MemoryPressureLevel.High;
        return new(
            admission.Refusals,
            new(limit.Kind, usage.KeptBytes, LimitOrNull(usage.LimitBytes)),
            age.TotalSeconds,
            IsCurrent: refusesAll || age < options.Value.StallAge
        );
    }

    private static long? LimitOrNull(long bytes) => bytes == long.MaxValue ? null : bytes;

    private static MeasureRow RowOf(MemoryMeasure measure) =>
        new(measure.Kind, measure.UsedBytes, LimitOrNull(measure.LimitBytes));

    private static StallRow RowOf(Stall stall) =>
        new(stall.Node.PathFromRoot(), stall.Age.TotalSeconds, stall.WaitingRequests, stall.FailedRequests);

    private CacheRow RowOf(CacheStatus cache) =>
        new(cache, cache.Node == memoryCache?.Cache?.Trace ? memoryCache.Cache.Ledger.ReadCounts() : null);
}

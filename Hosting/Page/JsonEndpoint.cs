using Microsoft.AspNetCore.Http;

namespace MemTrace.Hosting;

internal sealed class JsonEndpoint(
    MemoryTrace root,
    PressureMonitor monitor,
    StallMonitor stalls,
    MemoryHistory history,
    HolderReader reader,
    ProcessProbe process,
    MemoryCacheRegistration? memoryCache = null
)
{
    private const int MaxStalls = 10;

    public Task HandleAsync(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.XContentTypeOptions = "nosniff";
        return Read(context.Request.Query["node"]).ExecuteAsync(context);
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
        var summary = new TreeSummary(node);
        MemoryPressure pressure = monitor.Pressure;
        IReadOnlyList<MemoryHolder> holders = node.FindHolders();
        Stall[] stalled = [.. stalls.Find().Take(MaxStalls)];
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
            HolderList.Of(HolderSite.LargestFirst(holders, MemoryHolderKind.Reservation)),
            HolderList.Of(HolderSite.LargestFirst(holders, MemoryHolderKind.RentedBuffer)),
            HolderList.Of(HolderSite.Sum(node.FindWaiters())),
            [.. measures.Select(RowOf)],
            [.. stalled.Select(RowOf)],
            [.. node.FindCaches().Select(RowOf)],
            new EvictionTotals(pressure.Evictions, pressure.EvictedBytes),
            ProcessShares.Of(process.Read(), reading?.Recount),
            reading is null ? null : history.Summarize(reading)
        );
        return Results.Json(report, ReportJsonContext.Default.MemoryReport);
    }

    private static long? LimitOrNull(long bytes) => bytes == long.MaxValue ? null : bytes;

    private static MeasureRow RowOf(MemoryMeasure measure) =>
        new(measure.Kind, measure.UsedBytes, LimitOrNull(measure.LimitBytes));

    private static StallRow RowOf(Stall stall) =>
        new(stall.Node.PathFromRoot(), stall.Age.TotalSeconds, stall.WaitingRequests, stall.FailedRequests);

    private CacheRow RowOf(CacheStatus cache) =>
        new(cache, cache.Node == memoryCache?.Cache?.Trace ? memoryCache.Cache.Ledger.ReadCounts() : null);
}

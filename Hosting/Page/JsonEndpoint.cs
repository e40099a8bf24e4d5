using Microsoft.AspNetCore.Http;

namespace MemTrace.Hosting;

internal sealed class JsonEndpoint(
    MemoryTrace root,
    PressureMonitor monitor,
    StallMonitor stalls,
    MemoryHistory history
)
{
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

        var summary = new TreeSummary(node);
        MemoryPressure pressure = monitor.Pressure;
        IReadOnlyList<MemoryHolder> holders = node.FindHolders();
        var report = new MemoryReport(
            root.Name,
            pressure.Level,
            monitor.SourceName,
            pressure.LimitBytes is not long.MaxValue and long limit ? limit : null,
            root.LimitBytes,
            IsStalled: stalls.Find() is not null,
            MemorySample.Now(root, pressure),
            history.ToArray(),
            summary.Tree,
            summary.Largest,
            CopySite.LargestFirst(holders),
            HolderList.Of(holders.Where(holder => holder.Kind == MemoryHolderKind.Reservation)),
            HolderList.Of(holders.Where(holder => holder.Kind == MemoryHolderKind.RentedBuffer)),
            HolderList.Of(node.FindWaiters())
        );
        return Results.Json(report, ReportJsonContext.Default.MemoryReport);
    }
}

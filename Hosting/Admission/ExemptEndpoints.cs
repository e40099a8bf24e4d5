using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.RateLimiting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;

namespace MemTrace.Hosting;

/// <summary>The endpoints that are served without room, because they show the trouble or may end it. Thread-safe.</summary>
/// <param name="source">All endpoints, or null in an application without routing.</param>
internal sealed class ExemptEndpoints(EndpointDataSource? source)
{
    // MapHealthChecks adds no metadata. A user can replace this name, and a filter can hide its handler.
    private const string HealthCheckName = "Health checks";

    private volatile RouteTable? _table;

    public bool Include(HttpContext context) =>
        context.GetEndpoint() is { } endpoint ? IsExempt(endpoint) : MatchesARoute(context.Request);

    /// <summary>Whether the query has the address of the memory page, as that of a login has after a challenge.</summary>
    public bool ReturnsToThePage(HttpRequest request) =>
        request.QueryString.HasValue
        && Array.Find(ReadRoutes(), static route => route.IsPage) is { } page
        && request
            .Query.SelectMany(static pair => pair.Value)
            .Any(address => page.HasAddress(address, request.PathBase));

    private static bool IsExempt(Endpoint endpoint) =>
        endpoint.Metadata.GetMetadata<DisableRateLimitingAttribute>() is not null
        || endpoint.Metadata.GetMetadata<PageAccess>() is not null
        || endpoint.DisplayName == HealthCheckName
        || endpoint.RequestDelegate?.Target is HealthCheckMiddleware;

    // Before UseRouting, a request has no endpoint yet.
    private bool MatchesARoute(HttpRequest request) => ReadRoutes().Any(route => route.Matches(request));

    private Route[] ReadRoutes()
    {
        if (source?.Endpoints is not { } endpoints)
            return [];

        RouteTable? table = _table;
        if (table?.Endpoints != endpoints)
            _table = table = new(endpoints, [.. endpoints.OfType<RouteEndpoint>().Where(IsExempt).Select(Route.Of)]);
        return table.Routes;
    }

    private sealed record RouteTable(IReadOnlyList<Endpoint> Endpoints, Route[] Routes);

    private sealed record Route(TemplateMatcher Path, IReadOnlyList<string> Methods, bool IsPage)
    {
        public static Route Of(RouteEndpoint endpoint) =>
            new(
                new TemplateMatcher(new RouteTemplate(endpoint.RoutePattern), new(endpoint.RoutePattern.Defaults)),
                endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? [],
                endpoint.Metadata.GetMetadata<PageAccess>() is not null
            );

        public bool Matches(HttpRequest request) =>
            (Methods is [] || Methods.Contains(request.Method, StringComparer.OrdinalIgnoreCase))
            && Path.TryMatch(request.Path, []);

        public bool HasAddress(string? address, PathString pathBase) =>
            address is ['/', ..]
            && new PathString(address).StartsWithSegments(pathBase, out PathString path)
            && Path.TryMatch(path, []);
    }
}

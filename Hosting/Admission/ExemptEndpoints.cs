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

    private static bool IsExempt(Endpoint endpoint) =>
        endpoint.Metadata.GetMetadata<DisableRateLimitingAttribute>() is not null
        || endpoint.Metadata.GetMetadata<PageAccess>() is not null
        || endpoint.DisplayName == HealthCheckName
        || endpoint.RequestDelegate?.Target is HealthCheckMiddleware;

    // Before UseRouting, a request has no endpoint yet.
    private bool MatchesARoute(HttpRequest request)
    {
        if (source?.Endpoints is not { } endpoints)
            return false;

        RouteTable? table = _table;
        if (table?.Endpoints != endpoints)
            _table = table = new(endpoints, [.. endpoints.OfType<RouteEndpoint>().Where(IsExempt).Select(Route.Of)]);
        return table.Routes.Any(route => route.Matches(request));
    }

    private sealed record RouteTable(IReadOnlyList<Endpoint> Endpoints, Route[] Routes);

    private sealed record Route(TemplateMatcher Path, IReadOnlyList<string> Methods)
    {
        public static Route Of(RouteEndpoint endpoint) =>
            new(
                new TemplateMatcher(new RouteTemplate(endpoint.RoutePattern), new(endpoint.RoutePattern.Defaults)),
                endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
            );

        public bool Matches(HttpRequest request) =>
            (Methods is [] || Methods.Contains(request.Method, StringComparer.OrdinalIgnoreCase))
            && Path.TryMatch(request.Path, []);
    }
}

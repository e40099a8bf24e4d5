using System.Net;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace MemTrace.Hosting;

/// <summary>Shows the page only to a developer on this machine, unless its endpoints say who may see it.</summary>
/// <remarks>
/// A proxy on this machine can look like a local caller, and a fallback policy usually admits every customer. So neither opens it.
/// As metadata, it marks the page's endpoints.
/// </remarks>
internal sealed class PageAccess
{
    private const string Refusal =
        "The memory page answers only callers on this machine, and only in the environment Development. To serve others, "
        + "add RequireAuthorization() or AllowAnonymous() to MapMemTrace().";

    // The middleware for forwarded headers renames those that it has applied to X-Original-*.
    private static readonly string[] s_proxyHeaders = ["Forwarded", "X-Forwarded-", "X-Original-", "X-Real-IP", "Via"];

    public static RequestDelegate Protect(RequestDelegate handler) =>
        async context =>
        {
            // The output cache ignores 'no-store'. It would serve old figures, and to callers that are not checked here.
            context.Features.Get<IOutputCacheFeature>()?.Context.AllowCacheStorage = false;
            if (HasOwnRule(context.GetEndpoint()) || (IsDevelopment(context) && IsLocal(context)))
                await handler(context);
            else
                await Results.Text(Refusal, statusCode: StatusCodes.Status403Forbidden).ExecuteAsync(context);
        };

    private static bool HasOwnRule(Endpoint? endpoint) =>
        endpoint?.Metadata.Any(static item => item is IAuthorizeData or IAllowAnonymous) == true;

    private static bool IsDevelopment(HttpContext context) =>
        context.RequestServices.GetService<IHostEnvironment>()?.IsDevelopment() == true;

    // A web page can make its own name resolve to this machine, so the host name counts too.
    private static bool IsLocal(HttpContext context) =>
        (context.Connection.RemoteIpAddress is not { } caller || IPAddress.IsLoopback(caller))
        && IsThisMachine(context.Request.Host.Host)
        && !context.Request.Headers.Keys.Any(IsProxyHeader);

    private static bool IsThisMachine(string name) =>
        name.Length == 0
        || name.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(name, out IPAddress? address) && IPAddress.IsLoopback(address));

    private static bool IsProxyHeader(string name) =>
        s_proxyHeaders.Any(start => name.StartsWith(start, StringComparison.OrdinalIgnoreCase));
}

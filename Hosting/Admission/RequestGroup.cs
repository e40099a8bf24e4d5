using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MemTrace.Hosting;

/// <summary>The requests that the <see cref="Pacer"/> takes for one endpoint.</summary>
/// <remarks>
/// One route often serves both the producers and the consumers of a queue, as with RPC. They mostly differ in their method or
/// in the size of their body. The groups are fixed, so no sender can add one.
/// </remarks>
internal readonly record struct RequestGroup(RouteHistory Route, int Method, int Body)
{
    public static RequestGroup Of(HttpContext context, RouteHistory route) =>
        new(route, GroupOfMethod(context.Request.Method), GroupOfBody(BodyBytesOf(context)));

    /// <summary>The declared length, or the largest number for a body without one.</summary>
    public static long BodyBytesOf(HttpContext context) =>
        context.Request.ContentLength
        ?? (context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true } ? long.MaxValue : 0);

    private static int GroupOfMethod(string method) =>
        HttpMethods.IsGet(method) ? 0
        : HttpMethods.IsPost(method) ? 1
        : HttpMethods.IsDelete(method) ? 2
        : 3;

    private static int GroupOfBody(long bytes) =>
        bytes switch
        {
            <= 512 => 0,
            <= 4096 => 1,
            _ => 2,
        };
}

using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http;

namespace MemTrace.Hosting;

/// <summary>Groups the requests that the <see cref="Reserve"/> judges as one endpoint. Thread-safe.</summary>
/// <remarks>
/// One route often serves both the producers and the consumers of a queue, as with RPC. They mostly differ in their method or
/// in the size of their body. The groups are fixed, so no sender can make the table grow.
/// </remarks>
internal sealed class UsageTable
{
    private const int MethodGroups = 4;
    private const int BodyGroups = 3;

    private readonly ConditionalWeakTable<Endpoint, EndpointUsage?[]> _routed = [];

    // Before routing, a request has no endpoint yet.
    private readonly EndpointUsage?[] _unrouted = CreateGroups();

    public EndpointUsage GetOrAdd(HttpContext context)
    {
        EndpointUsage?[] groups = context.GetEndpoint() is { } endpoint
            ? _routed.GetValue(endpoint, static _ => CreateGroups())
            : _unrouted;
        int group = GroupOfMethod(context.Request.Method) * BodyGroups + GroupOfBody(RequestInput.BytesOf(context));
        return LazyInitializer.EnsureInitialized(ref groups[group], static () => new EndpointUsage());
    }

    private static EndpointUsage?[] CreateGroups() => new EndpointUsage?[MethodGroups * BodyGroups];

    private static int GroupOfMethod(string method) =>
        HttpMethods.IsGet(method) ? 0
        : HttpMethods.IsPost(method) ? 1
        : HttpMethods.IsDelete(method) ? 2
        : 3;

    private static int GroupOfBody(long? declaredBytes) =>
        declaredBytes switch
        {
            <= 512 => 0,
            <= 4096 => 1,
            _ => 2,
        };
}

using MemTrace;
using MemTrace.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Adds the guard to an application's requests.</summary>
public static class MemTraceApplicationBuilderExtensions
{
    /// <summary>Answers 503 with <c>Retry-After</c> while the heap, the container or another limit of the host lacks room.</summary>
    /// <remarks>
    /// The memory page, mapped health checks and endpoints with <c>DisableRateLimiting()</c> are always served. In a full heap or
    /// container, so are endpoints that are measured to keep no memory. Reads of a WebSocket wait for room, for up to ten seconds.
    /// </remarks>
    /// <returns>The same builder.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="app"/> is null.</exception>
    /// <exception cref="InvalidOperationException"><c>AddMemTrace</c> was not called.</exception>
    public static IApplicationBuilder UseMemTrace(this IApplicationBuilder app)
    {
        ArgumentNullException.ThrowIfNull(app);
        MemoryPressure pressure = app.ApplicationServices.GetService<MemoryPressure>()
            ?? throw new InvalidOperationException("Call 'services.AddMemTrace()' before 'UseMemTrace'.");
        var exempt = new ExemptEndpoints(app.ApplicationServices.GetService<EndpointDataSource>());
        HostPlatform platform = app.ApplicationServices.GetRequiredService<HostPlatform>();
        return app.Use(next =>
        {
            app.ApplicationServices.GetRequiredService<PlainCaches>().Include(next);
            return new AdmissionMiddleware(next, pressure.Admission, exempt, platform).InvokeAsync;
        });
    }
}

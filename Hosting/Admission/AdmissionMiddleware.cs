using Microsoft.AspNetCore.Http;

namespace MemTrace.Hosting;

/// <summary>Refuses requests while a limit lacks room. It takes no size from a request, since its sender may declare any.</summary>
internal sealed class AdmissionMiddleware(RequestDelegate next, MemoryPressure pressure, ExemptEndpoints exempt)
{
    private const string RetryAfterSeconds = "1";

    public Task InvokeAsync(HttpContext context)
    {
        if (pressure.HasKnownRoom || exempt.Include(context) || !pressure.MustReject(0))
            return next(context);

        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        return Task.CompletedTask;
    }
}

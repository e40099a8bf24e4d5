using Microsoft.AspNetCore.Http;

namespace MemTrace.Hosting;

/// <summary>Refuses requests while a limit lacks room, but for those that the <see cref="Reserve"/> admits.</summary>
/// <remarks>A size that a request declares can get only that request refused, since its sender may declare any.</remarks>
internal sealed class AdmissionMiddleware(
    RequestDelegate next,
    Admission admission,
    ExemptEndpoints exempt,
    HostPlatform platform
)
{
    private const string RetryAfterSeconds = "1";

    private readonly UsageTable _usages = new();
    private readonly DeferredRequests _deferred = new(admission, platform);

    public Task InvokeAsync(HttpContext context) =>
        admission.IsKnownToBeFar && !RequestInput.IsWebSocket(context) ? next(context) : Decide(context);

    private static Task Refuse(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        return Task.CompletedTask;
    }

    private Task Decide(HttpContext context)
    {
        bool isWebSocket = RequestInput.IsWebSocket(context);
        if ((isWebSocket || !admission.HasKnownRoom) && exempt.Include(context))
            return next(context);
        if (isWebSocket)
            return Admit(new PacedContext(context, admission, platform.Time), inputBytes: null);

        long? inputBytes = RequestInput.BytesOf(context);
        return inputBytes is null && admission.NeedsInputBytes
            ? AdmitAfterBodyAsync(context)
            : Admit(context, inputBytes);
    }

    private async Task AdmitAfterBodyAsync(HttpContext context)
    {
        long? inputBytes = await RequestInput.MeasureShortBodyAsync(context, platform.Time).ConfigureAwait(false);
        await Admit(context, inputBytes).ConfigureAwait(false);
    }

    private Task Admit(HttpContext context, long? inputBytes)
    {
        EndpointUsage usage = _usages.GetOrAdd(context);
        AdmissionResult result = admission.Decide(usage, inputBytes, mayWait: true, out Loan? loan);
        return result == AdmissionResult.Deferred
            ? AnswerLaterAsync(context, usage, inputBytes!.Value)
            : Answer(context, usage, result, loan);
    }

    private async Task AnswerLaterAsync(HttpContext context, EndpointUsage usage, long inputBytes)
    {
        (AdmissionResult result, Loan? loan) = await _deferred.WaitAsync(usage, inputBytes).ConfigureAwait(false);
        await Answer(context, usage, result, loan).ConfigureAwait(false);
    }

    private Task Answer(HttpContext context, EndpointUsage usage, AdmissionResult result, Loan? loan)
    {
        if (result == AdmissionResult.Refused)
            return Refuse(context);

        bool isMeasured = loan is not null || (context is not PacedContext && admission.IsNear());
        return isMeasured ? MeasureAsync(context, usage, loan) : next(context);
    }

    private async Task MeasureAsync(HttpContext context, EndpointUsage usage, Loan? loan)
    {
        // Even the meter can run out of memory, and a loan must still be returned.
        AllocationMeter? meter = null;
        try
        {
            meter = AllocationMeter.Start(platform.Heap);
            await next(context).ConfigureAwait(false);
        }
        finally
        {
            RequestCost cost = meter?.Stop() ?? new(AllocatedBytes: 0, HasFailed: true);
            usage.Note(cost);
            loan?.Return(cost);
        }
    }
}

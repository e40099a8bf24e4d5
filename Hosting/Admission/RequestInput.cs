using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MemTrace.Hosting;

/// <summary>How much a request can send.</summary>
internal static class RequestInput
{
    private const int ShortBodyBytes = 16_384;

    private static readonly TimeSpan s_shortBodyTime = TimeSpan.FromSeconds(1);

    /// <summary>Every handshake has this header, in each version of HTTP. It also works before <c>UseWebSockets</c>.</summary>
    public static bool IsWebSocket(HttpContext context) => context.Request.Headers.SecWebSocketVersion.Count != 0;

    /// <summary>Null for a body without a length, and for a request that takes over its connection.</summary>
    public static long? BytesOf(HttpContext context) =>
        TakesConnection(context) ? null
        : context.Request.ContentLength is { } length ? length
        : context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true } ? null
        : 0;

    /// <summary>Waits a moment for the end of a body without a length, as JSON and gRPC clients send. It consumes nothing.</summary>
    /// <returns>Its size, or null if it is long or slow.</returns>
    public static async Task<long?> MeasureShortBodyAsync(HttpContext context, TimeProvider time)
    {
        if (TakesConnection(context))
            return null;

        // If a middleware has replaced the body, only this reader has the bytes that it has read ahead.
        PipeReader reader = context.Request.BodyReader;
        context.Request.Body = reader.AsStream(leaveOpen: true);
        using var deadline = new CancellationTokenSource(s_shortBodyTime, time);
        try
        {
            ReadResult result = await reader.ReadAtLeastAsync(ShortBodyBytes, deadline.Token).ConfigureAwait(false);
            ReadOnlySequence<byte> body = result.Buffer;
            long? bytes = result.IsCompleted ? body.Length : null;
            reader.AdvanceTo(body.Start);
            return bytes;
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException)
        {
            return null;
        }
    }

    private static bool TakesConnection(HttpContext context) =>
        context.Features.Get<IHttpUpgradeFeature>() is { IsUpgradableRequest: true }
        || HttpMethods.IsConnect(context.Request.Method);
}

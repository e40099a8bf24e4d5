namespace MemTrace.Hosting;

/// <summary>Lets requests wait while they are <see cref="AdmissionResult.Deferred"/>. Thread-safe.</summary>
/// <remarks>A waiting request holds its connection and its body, so both the time and the bytes have a bound.</remarks>
internal sealed class DeferredRequests(Admission admission, HostPlatform platform)
{
    private const int LimitToWaitingBytesRatio = 256;

    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(10);

    private long _leftBytes = platform.Heap.Read().LimitBytes / LimitToWaitingBytesRatio;

    /// <summary>Asks again until the request is admitted or refused.</summary>
    public async Task<(AdmissionResult Result, Loan? Loan)> WaitAsync(EndpointUsage endpoint, long inputBytes)
    {
        (long bytes, long startedAt) = (Reserve.MinConcurrentBytes + inputBytes, platform.Time.GetTimestamp());
        bool hasPlace = TryTakePlace(bytes);
        try
        {
            while (true)
            {
                if (hasPlace)
                    await Task.Delay(s_pollInterval, platform.Time).ConfigureAwait(false);

                bool mayWait = hasPlace && platform.Time.GetElapsedTime(startedAt) < s_maxWait;
                AdmissionResult result = admission.Decide(endpoint, inputBytes, mayWait, out Loan? loan);
                if (result != AdmissionResult.Deferred)
                    return (result, loan);
            }
        }
        finally
        {
            if (hasPlace)
                Interlocked.Add(ref _leftBytes, bytes);
        }
    }

    private bool TryTakePlace(long bytes)
    {
        // A declared length can be any number. One that is too large must not take the others' places, even for a moment.
        if (bytes < 0 || bytes > Volatile.Read(ref _leftBytes))
            return false;
        if (Interlocked.Add(ref _leftBytes, -bytes) >= 0)
            return true;

        Interlocked.Add(ref _leftBytes, bytes);
        return false;
    }
}

namespace MemTrace.Hosting;

/// <summary>Admits each read of one WebSocket as a request of its endpoint. One read at a time calls it.</summary>
internal sealed class ReadAdmission(RequestGuard guard, RequestGroup group, AllocationMeter meter, OutageMonitor outage)
{
    /// <param name="isLastTry">Whether a refusal counts.</param>
    public bool TryAdmit(bool isLastTry)
    {
        // Reads of buffered messages never leave their thread.
        meter.Flush();
        PacedRequest? read = null;
        if (!guard.HasKnownRoom && !guard.TryAdmit(group, isLastTry, out read))
        {
            if (isLastTry)
                outage.CountRefused();
            return false;
        }

        // A read can wait long for its message, so it keeps no other socket out.
        read?.End();
        meter.Endpoint = read?.Endpoint;
        outage.CountServed();
        return true;
    }
}

using MemTrace.Tests.Support;

namespace MemTrace.Tests.Pressure;

/// <summary>The guard of a host, on a simulated heap and a manual clock.</summary>
internal sealed class SimulatedHost
{
    public const long LimitBytes = 128_000_000;

    public SimulatedHost(MemoryPressureOptions? options = null) =>
        Pressure = new MemoryPressure(new TraceMemoryUsage(Root), options, Heap, () => Now);

    public SimulatedHeap Heap { get; } = new(LimitBytes);

    public MemoryTrace Root { get; } = new("app");

    public MemoryPressure Pressure { get; }

    public long Now { get; set; }

    public void Fill(int percent)
    {
        Heap.Keep(LimitBytes * percent / 100 - Heap.LiveBytes);
        Heap.CollectByItself(isFull: true);
        Pressure.Check();
    }

    /// <summary>Returns what ends the request, or null if it is refused. It does not wait.</summary>
    public Request? Begin(SimulatedEndpoint endpoint, long? inputBytes = 0) =>
        Ask(endpoint, mayWait: false, inputBytes).Request;

    /// <returns>The decision, and what ends the request if it is admitted.</returns>
    public (AdmissionResult Result, Request? Request) Ask(
        SimulatedEndpoint endpoint,
        bool mayWait = true,
        long? inputBytes = 0
    )
    {
        Admission admission = Pressure.Admission;
        Loan? loan = null;
        AdmissionResult result = admission.IsKnownToBeFar
            ? AdmissionResult.Admitted
            : admission.Decide(endpoint.Usage, inputBytes, mayWait, out loan);
        return result == AdmissionResult.Admitted
            ? (result, new(this, endpoint, loan, IsMeasured: loan is not null || admission.IsNear()))
            : (result, null);
    }

    /// <summary>Sends requests one after another, 10 ms apart.</summary>
    /// <returns>How many were served.</returns>
    public int Send(SimulatedEndpoint endpoint, int count = 1)
    {
        int served = 0;
        for (; count > 0; count--, Now += 10)
        {
            if (Begin(endpoint) is not { } request)
                continue;

            request.Allocate();
            request.End();
            served++;
        }

        return served;
    }

    internal sealed record Request(SimulatedHost Host, SimulatedEndpoint Endpoint, Loan? Loan, bool IsMeasured)
    {
        public void Allocate()
        {
            Host.Heap.AddGarbage(Endpoint.GarbageBytes);
            if (Endpoint.Kind == EndpointKind.Keeps)
                Host.Heap.Keep(Endpoint.StoredBytes);
            else if (Endpoint.Kind == EndpointKind.Frees)
                Host.Heap.Drop(Endpoint.StoredBytes);
        }

        public void End(bool hasFailed = false)
        {
            var cost = new RequestCost(Endpoint.AllocatedBytes, hasFailed);
            if (IsMeasured)
                Endpoint.Usage.Note(cost);
            Loan?.Return(cost);
        }
    }
}

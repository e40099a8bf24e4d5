namespace MemTrace.Hosting;

/// <summary>A limit that holds up requests, with the place of one of them. It has either waiting or failed requests.</summary>
internal sealed record Stall(MemoryTrace Node, TimeSpan Age, string FilePath, int LineNumber)
{
    public int WaitingRequests { get; private init; }

    public long FailedRequests { get; private init; }

    public static Stall OfWaiters(MemoryTrace node, MemoryHolder[] oldestFirst) =>
        new(node, oldestFirst[0].Age, oldestFirst[0].FilePath, oldestFirst[0].LineNumber)
        {
            WaitingRequests = oldestFirst.Sum(waiter => waiter.Count),
        };

    public static Stall OfFailures(MemoryStall stall) =>
        new(stall.Node, stall.Age, stall.FilePath, stall.LineNumber) { FailedRequests = stall.FailedRequests };

    public string Describe() =>
        WaitingRequests > 0
            ? $"Requests have waited up to {Age.TotalSeconds:F0} s for the limit of '{Node.FullName()}'. Count: {WaitingRequests}."
            : $"Requests have kept failing under the limit of '{Node.FullName()}' for {Age.TotalSeconds:F0} s. Refused or canceled: {FailedRequests}.";
}

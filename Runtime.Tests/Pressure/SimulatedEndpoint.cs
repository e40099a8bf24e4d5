namespace MemTrace.Tests.Pressure;

public enum EndpointKind
{
    OnlyAllocates,
    Keeps,
    Frees,
}

/// <summary>An endpoint of a <see cref="ReserveSimulation"/>.</summary>
/// <param name="Kind">What it does with the store.</param>
/// <param name="GarbageBytes">What each request allocates and drops.</param>
/// <param name="StoredBytes">What each request adds to the store, or takes from it.</param>
internal sealed record SimulatedEndpoint(EndpointKind Kind, long GarbageBytes, long StoredBytes = 0)
{
    public EndpointUsage Usage { get; } = new();

    public long AllocatedBytes => GarbageBytes + (Kind == EndpointKind.Keeps ? StoredBytes : 0);
}

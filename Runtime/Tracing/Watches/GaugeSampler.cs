namespace MemTrace;

/// <summary>Reads the gauges of one tree.</summary>
internal sealed class GaugeSampler(MemoryTrace root, ReadingClock clock) : Sampler<long>(root, clock)
{
    protected override Sample[] TakeSamples(Reading<long> reading) =>
        Array.ConvertAll(reading.Registrations, gauge => reading.Call(gauge, out _, out long bytes) is { } failure
                ? gauge.Failed(failure)
            : bytes < 0 ? gauge.Failed("The gauge is negative.")
            : new Sample(bytes));
}

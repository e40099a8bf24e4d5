using MemTrace.Sanitizer.Tracking;

namespace MemTrace.Sanitizer.Reporting;

/// <summary>Rentals of one site that came the same way, with the test and stack of one of them.</summary>
internal sealed record Sample(string? Test, IReadOnlyList<string> Stack, long Count);

/// <summary>A bounded number of samples for each site that leaks. Thread-safe.</summary>
internal sealed class LeakLog
{
    // One frequent cause comes with many stacks, and must leave room for the rare ones.
    private const int MaxSamplesPerSite = 128;

    private readonly Dictionary<Site, Dictionary<string, Sample>> _samples = [];

    public void Add(Rental rental)
    {
        string[] stack = ShortStack.Of(rental.Stack);

        // The outermost frame is usually the test. Without it, one cause in many tests is one sample.
        string key = string.Join("\n", stack.Take(Math.Max(1, stack.Length - 1)));
        lock (_samples)
        {
            if (!_samples.TryGetValue(rental.Site, out Dictionary<string, Sample>? samples))
                _samples.Add(rental.Site, samples = []);

            if (samples.TryGetValue(key, out Sample? known))
                samples[key] = known with { Count = known.Count + 1 };
            else if (samples.Count < MaxSamplesPerSite)
                samples.Add(key, new Sample(rental.Test, stack, 1));
        }
    }

    /// <summary>The most frequent sample with a stack is first.</summary>
    public Sample[] SamplesOf(Site site)
    {
        lock (_samples)
        {
            return _samples.TryGetValue(site, out Dictionary<string, Sample>? samples)
                ?
                [
                    .. samples
                        .Values.OrderBy(sample => sample.Stack.Count == 0)
                        .ThenByDescending(sample => sample.Count),
                ]
                : [];
        }
    }
}

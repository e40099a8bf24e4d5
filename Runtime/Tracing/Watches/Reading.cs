namespace MemTrace;

/// <summary>One pass over the gauges or the watched fields of a tree. One thread runs it.</summary>
/// <param name="registrations">Those that the tree had when it began.</param>
/// <param name="number">A reading that begins later has a higher one.</param>
internal sealed class Reading<TValue>(SampledRegistration<TValue>[] registrations, long number)
{
    private volatile bool _isInFunction;

    public SampledRegistration<TValue>[] Registrations => registrations;

    public long Number => number;

    /// <summary>Whether it is a part of a recount, and so never gives up.</summary>
    public bool IsExact { get; set; }

    /// <summary>The heap bytes that its walks have seen. Null until they have ended, and if one has given up.</summary>
    public long? WalkedBytes { get; set; }

    /// <summary>Whether the heap had no garbage when it began.</summary>
    public bool FollowsFullCollection { get; set; }

    /// <summary>The heap before its walks. Null for gauges.</summary>
    public HeapMark? Start { get; set; }

    /// <inheritdoc cref="SampledRegistration{TValue}.Read"/>
    public string? Call(SampledRegistration<TValue> registration, out object? owner, out TValue? value)
    {
        _isInFunction = true;
        string? failure = registration.Read(out owner, out value);
        _isInFunction = false;
        return failure;
    }

    /// <summary>Marks all figures as incomplete if a user's function holds the reading up. Any thread may call it.</summary>
    public void MarkIfHeldUp()
    {
        if (!_isInFunction)
            return;

        foreach (SampledRegistration<TValue> registration in registrations)
            registration.MarkOverdue(number);
    }

    /// <summary>Charges one sample for each registration.</summary>
    public void Publish(Sample[] samples)
    {
        // Bytes can move between registrations. Decreases come first, so they set no peak, and waiters last, so they see no false room.
        for (int at = 0; at < samples.Length; at++)
        {
            if (samples[at].Bytes < registrations[at].Bytes)
                registrations[at].Publish(samples[at], number);
        }

        for (int at = 0; at < samples.Length; at++)
            registrations[at].Publish(samples[at], number);
        foreach (SampledRegistration<TValue> registration in registrations)
            registration.WakeWaiters();
    }
}

namespace MemTrace;

/// <summary>What a <see cref="ReadingTimer"/> runs.</summary>
internal interface ITimedSampler
{
    bool HasRegistrations { get; }

    /// <summary>How much of one core the timer's readings may take. It must not throw, even on a full heap.</summary>
    int CorePercent { get; }

    /// <summary>How much they may take while the heap grows fast.</summary>
    int CorePercentInABurst { get; }

    /// <summary>Runs a reading, and throws nothing. One timer never runs two at once.</summary>
    void ReadOnTimer();

    /// <summary>Called on another thread, every few seconds while that reading lasts.</summary>
    void NoteOverdue();
}

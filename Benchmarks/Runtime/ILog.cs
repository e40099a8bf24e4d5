namespace MemTrace.Benchmarks;

/// <summary>The three calls of an apply loop.</summary>
internal interface ILog
{
    void Append(ReadOnlySpan<LogEntry> entries);

    /// <summary>Copies the entries, reports the copy and releases it.</summary>
    void Apply(long first, long end);

    void CompactTo(long index);
}

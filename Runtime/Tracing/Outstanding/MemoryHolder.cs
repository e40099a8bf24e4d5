using System.Globalization;

namespace MemTrace;

/// <summary>What one place in the source holds, or waits for, at one trace node. Immutable.</summary>
public sealed class MemoryHolder
{
    internal MemoryHolder(in HoldingRecord first) =>
        (Kind, Node, FilePath, LineNumber) = (first.Kind, first.Node, first.Origin.FilePath, first.Origin.LineNumber);

    /// <summary>What is held.</summary>
    public MemoryHolderKind Kind { get; }

    /// <summary>Where the bytes count. For copies that are not reported, it is the node of their cache.</summary>
    public MemoryTrace Node { get; }

    /// <summary>The source file of the call. It is empty if the caller was compiled against MemTrace 0.2.</summary>
    public string FilePath { get; }

    /// <summary>The line of the call.</summary>
    public int LineNumber { get; }

    /// <summary>How many copies, reservations, buffers or requests there are.</summary>
    public int Count { get; private set; }

    /// <summary>
    /// Their sizes together, in bytes. A copy counts with its records and its payload, even if the cache or another
    /// copy holds that payload too. So the sum over all holders can exceed the trace.
    /// </summary>
    public long Bytes { get; private set; }

    /// <summary>The age of the oldest one. The clock is <see cref="Environment.TickCount64"/>.</summary>
    public TimeSpan Age { get; private set; } = TimeSpan.MinValue;

    /// <summary>The stack of the calls that took them, if their cache or pool captures stacks.</summary>
    public string? Stack { get; private set; }

    /// <summary>How many entries the copies have together. Zero for other kinds.</summary>
    public long Entries { get; private set; }

    /// <summary>How many of the copies are not reported. Zero for other kinds.</summary>
    public int UnreportedCopies { get; private set; }

    /// <summary>How many of the buffers were garbage collected without a return. Zero for other kinds.</summary>
    public long CollectedBuffers { get; private set; }

    /// <summary>The bytes of those buffers. They are part of <see cref="Bytes"/>, but have left the trace.</summary>
    public long CollectedBytes { get; private set; }

    /// <summary>The node whose limit the oldest request waits for. Null for other kinds.</summary>
    public MemoryTrace? LimitedBy { get; private set; }

    /// <summary>One line with the count, the bytes, the node, the place and the age.</summary>
    public override string ToString()
    {
        (string one, string many) = Kind switch
        {
            MemoryHolderKind.Copy => ("copy", "copies"),
            MemoryHolderKind.Reservation => ("reservation", "reservations"),
            MemoryHolderKind.RentedBuffer => ("rented buffer", "rented buffers"),
            _ => ("waiting request", "waiting requests"),
        };
        string place = FilePath.Length == 0 ? "an unknown place" : $"{FilePath}:{LineNumber}";
        string collected = CollectedBuffers == 0 ? "" : $", {CollectedBuffers} of them garbage collected";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Count} {(Count == 1 ? one : many)} of {Bytes} bytes at '{Node.Path}', from {place}, for {Age.TotalSeconds:F1} s{collected}"
        );
    }

    internal void Include(in HoldingRecord record, TimeSpan age)
    {
        Count = int.CreateSaturating(Count + Math.Max(1, record.CollectedBuffers));
        CollectedBuffers += record.CollectedBuffers;
        CollectedBytes += record.CollectedBuffers == 0 ? 0 : record.Bytes;
        Bytes = Saturating.Add(Bytes, record.Bytes);
        Entries += record.Entries;
        UnreportedCopies += record.IsUnreportedCopy ? 1 : 0;
        if (age > Age)
            (Age, Stack, LimitedBy) = (age, record.Origin.Stack, record.LimitedBy);
    }
}

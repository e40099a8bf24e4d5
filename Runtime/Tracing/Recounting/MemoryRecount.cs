using static MemTrace.MismatchMessage;

namespace MemTrace;

/// <summary>What some roots keep alive, beside what a trace counts. Immutable, and it refers to none of their objects.</summary>
public sealed class MemoryRecount
{
    private readonly HeldMemory _held;
    private readonly TraceCount _counted;
    private readonly GaugeFindings _gauges;
    private readonly AcceptedHolders _accepted;

    internal MemoryRecount(
        HeldMemory held,
        TraceCount counted,
        GaugeFindings? gauges = null,
        AcceptedHolders? accepted = null
    )
    {
        (_held, _counted) = (held, counted);
        (_gauges, _accepted) = (gauges ?? GaugeFindings.None, accepted ?? AcceptedHolders.None);
        Holders = Array.AsReadOnly(held.Holders);
        HeldBytes = held.Bytes;
    }

    /// <summary>The heap bytes that the roots keep alive.</summary>
    public long HeldBytes { get; }

    /// <summary>The node's total bytes, without those of <see cref="MemoryTrace.WatchAll"/>.</summary>
    public long CountedBytes => _counted.TotalBytes;

    /// <summary>Whether the walk has missed a part, or the readings since this one have failed. <see cref="ToString"/> gives the reason.</summary>
    public bool IsIncomplete => _held.Failure is not null;

    /// <summary>How many roots were walked. A root of <see cref="MemoryTrace.WatchAll"/> leaves when it is collected.</summary>
    public int RootCount => _held.Roots;

    /// <summary>How many objects were left out because the runtime cannot tell their type. They make the result incomplete.</summary>
    public int SkippedObjects => _held.SkippedObjects;

    /// <summary>Whether this reading of a service provider has no static fields, because the runtime does not tell which classes are initialized.</summary>
    public bool LacksStaticFields => _held.LacksStaticFields;

    /// <summary>When the walk began.</summary>
    public DateTimeOffset ReadAt => _held.ReadAt;

    /// <summary>The bytes that survived the last full garbage collection before this reading of <see cref="MemoryTrace.WatchAll"/>.</summary>
    /// <remarks>It is null before the first such collection, and in the result of <see cref="MemoryTrace.Recount"/>.</remarks>
    public long? LiveHeapBytes => _held.LiveHeap?.Bytes;

    /// <summary>The part of <see cref="LiveHeapBytes"/> that the roots held neither at the reading before that collection nor at the one after it.</summary>
    public long? OutsideBytes => _held.LiveHeap?.OutsideBytes;

    /// <summary>The rows, largest first. Their bytes add up to <see cref="HeldBytes"/>.</summary>
    public IReadOnlyList<RecountedHolder> Holders { get; }

    /// <summary>Accepts holders that nothing counts yet: <see cref="ThrowIfUncounted"/> of the result leaves their buffers out.</summary>
    /// <remarks>Name no holder that is counted, or its count can hide another holder. A name may match nothing.</remarks>
    /// <param name="holders">Names of rows, as in <c>Server.History</c>, or of classes, which stand for all their rows.</param>
    /// <returns>A result with the same figures, which also accepts what this one does.</returns>
    /// <exception cref="ArgumentNullException">The array or a name is null.</exception>
    /// <exception cref="ArgumentException">A name is empty.</exception>
    public MemoryRecount Without(params string[] holders) => new(_held, _counted, _gauges, _accepted.With(holders));

    /// <summary>Asserts that the trace counts at least the roots' buffers.</summary>
    /// <remarks>Both sums leave out entry caches, their copies, and what the node's watches read. Test doubles have no buffers.</remarks>
    /// <param name="toleranceBytes">By how many bytes the buffers may exceed the count.</param>
    /// <exception cref="MemoryMismatchException">
    /// The buffers exceed the count, an <see cref="EntryCache"/> behind the roots has an unreported copy, one of their gauges is
    /// negative or cannot be read, or the walk is incomplete.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The tolerance is negative.</exception>
    public void ThrowIfUncounted(long toleranceBytes = 4096)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(toleranceBytes);
        RecountedHolder[] rows = Array.FindAll(_held.Holders, row =>
            !row.IsExact && !_accepted.Includes(row.Name, row.Fields)
        );
        long covering = Saturating.Add(_counted.CoveringBytes, _gauges.Cover(rows));
        bool isUncounted = rows.Sum(row => row.Buffers.Unwatched) - covering > toleranceBytes;
        ThrowIf(isUncounted || _held.UnreportedCopies > 0, () => ForUncounted(_held, rows, covering, isUncounted));
    }

    /// <summary>Asserts that the roots hold at least the bytes from <see cref="MemoryTrace.Add"/>, and those of each gauge of a field.</summary>
    /// <remarks>Such a gauge is on a node that is named for its owner's field, as in <c>Server._tiles</c>. Reservations and other gauges are left out.</remarks>
    /// <param name="toleranceBytes">By how many bytes the count may exceed what the roots hold.</param>
    /// <exception cref="MemoryMismatchException">
    /// A count exceeds what the roots hold, one of their gauges is negative or cannot be read, or the walk is incomplete.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The tolerance is negative.</exception>
    public void ThrowIfOvercounted(long toleranceBytes = 4096)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(toleranceBytes);
        if (_gauges.Largest is var (path, bytes) && bytes - HeldBytes > toleranceBytes)
            ThrowIf(isMismatch: true, () => ForOvercountedGauge(_held, path, bytes));

        bool isOvercounted = _counted.AddedBytes - _held.BytesBesideEntryCaches > toleranceBytes;
        ThrowIf(isOvercounted, () => ForOvercounted(_held, _counted.AddedBytes));
    }

    /// <summary>A table of all holders.</summary>
    public override string ToString()
    {
        int width = Math.Max("Buffers".Length, Format(HeldBytes).Length);
        string[] lines =
        [
            $"The roots hold {Format(HeldBytes)} bytes, and the trace counts {Format(CountedBytes)}.",
            Line("Bytes", "Buffers", "Holder"),
            .. Holders.Select(holder => Line(Format(holder.Bytes), Format(holder.BufferBytes), holder.Name)),
            .. ListGaps(_held),
        ];
        return string.Join('\n', lines);

        string Line(string bytes, string buffers, string name) =>
            $"  {bytes.PadLeft(width)}  {buffers.PadLeft(width)}  {name}";
    }

    private void ThrowIf(bool isMismatch, Func<string> describe)
    {
        string[] lines = isMismatch || IsIncomplete ? [.. _gauges.Faults, describe()] : _gauges.Faults;
        if (lines.Length > 0)
            throw new MemoryMismatchException(string.Join('\n', lines));
    }
}

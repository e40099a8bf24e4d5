using System.Globalization;

namespace MemTrace;

/// <summary>What some roots keep alive, beside what a trace counts. Immutable, and it refers to none of their objects.</summary>
public sealed class MemoryRecount
{
    private const int HoldersInMessage = 10;

    private const string UncountedAdvice =
        "Count or watch the holder that the trace lacks. Unused capacity is a possible cause: a slice, a list and a stream keep their whole array.";
    private const string UnreportedAdvice =
        "Report or dispose each copy. MemoryTrace.FindLeaks() tells where it was taken.";
    private const string OvercountedAdvice =
        "Look for a missing Subtract, or for a holder that no root reaches. Sharing is a possible cause: a buffer that two holders add is held only once.";

    private readonly HeldMemory _held;
    private readonly TraceCount _counted;

    internal MemoryRecount(HeldMemory held, TraceCount counted)
    {
        (_held, _counted) = (held, counted);
        Holders = Array.AsReadOnly(held.Holders);
        HeldBytes = held.Holders.Sum(holder => holder.Bytes);
    }

    /// <summary>The heap bytes that the roots keep alive.</summary>
    public long HeldBytes { get; }

    /// <summary>The node's total bytes, without those of <see cref="MemoryTrace.WatchAll"/>.</summary>
    public long CountedBytes => _counted.TotalBytes;

    /// <summary>Whether the walk has missed a part. <see cref="ToString"/> gives the reason.</summary>
    public bool IsIncomplete => _held.Failure is not null;

    /// <summary>How many roots were walked. A root of <see cref="MemoryTrace.WatchAll"/> leaves when it is collected.</summary>
    public int RootCount => _held.Roots;

    /// <summary>The rows, largest first. Their bytes add up to <see cref="HeldBytes"/>.</summary>
    public IReadOnlyList<RecountedHolder> Holders { get; }

    /// <summary>Asserts that the trace counts at least the roots' buffers. Entry caches and their copies are left out of both sums.</summary>
    /// <param name="toleranceBytes">By how many bytes the buffers may exceed the count.</param>
    /// <exception cref="MemoryMismatchException">
    /// The buffers exceed the count, an <see cref="EntryCache"/> behind the roots has an unreported copy, or the walk is incomplete.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The tolerance is negative.</exception>
    public void ThrowIfUncounted(long toleranceBytes = 4096)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(toleranceBytes);
        long buffers = Holders.Sum(InexactBuffers);
        List<string> advice = [];
        if (_held.UnreportedCopies > 0)
            advice.Add(
                $"Copies of an EntryCache that are not reported: {Format(_held.UnreportedCopies)}. {UnreportedAdvice}"
            );
        if (buffers - _counted.BytesBesideEntryCaches > toleranceBytes)
            advice.Add(UncountedAdvice);

        ThrowIfFaulty(
            $"The roots hold {Format(buffers)} bytes in buffers, and the trace counts {Format(_counted.BytesBesideEntryCaches)}.",
            InexactBuffers,
            advice
        );

        static long InexactBuffers(RecountedHolder holder) => IsExact(holder) ? 0 : holder.BufferBytes;
    }

    /// <summary>Asserts that the roots hold at least the bytes from <see cref="MemoryTrace.Add"/>. Reservations and gauges are left out.</summary>
    /// <param name="toleranceBytes">By how many bytes the count may exceed what the roots hold.</param>
    /// <exception cref="MemoryMismatchException">The count exceeds what the roots hold, or the walk is incomplete.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The tolerance is negative.</exception>
    public void ThrowIfOvercounted(long toleranceBytes = 4096)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(toleranceBytes);
        long held = _held.BytesBesideEntryCaches;
        ThrowIfFaulty(
            $"The trace counts {Format(_counted.AddedBytes)} bytes from Add, and the roots hold {Format(held)}.",
            static holder => IsExact(holder) ? 0 : holder.Bytes,
            _counted.AddedBytes - held > toleranceBytes ? [OvercountedAdvice] : []
        );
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
            .. DescribeFailure(),
        ];
        return string.Join('\n', lines);

        string Line(string bytes, string buffers, string name) =>
            $"  {bytes.PadLeft(width)}  {buffers.PadLeft(width)}  {name}";
    }

    private static bool IsExact(RecountedHolder holder) => holder.Name is HolderNames.EntryCaches or HolderNames.Copies;

    private static string Format(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private string[] DescribeFailure() => IsIncomplete ? [$"The walk is incomplete. {_held.Failure}"] : [];

    private void ThrowIfFaulty(string sums, Func<RecountedHolder, long> bytesOf, List<string> advice)
    {
        if (advice.Count == 0 && !IsIncomplete)
            return;

        RecountedHolder[] rows = [.. Holders.Where(holder => bytesOf(holder) > 0).OrderByDescending(bytesOf)];
        int width = rows is [var largest, ..] ? Format(bytesOf(largest)).Length : 0;
        List<string> lines =
        [
            sums,
            .. rows.Take(HoldersInMessage).Select(row => $"  {Format(bytesOf(row)).PadLeft(width)}  {row.Name}"),
        ];
        if (rows.Length > HoldersInMessage)
            lines.Add($"  and {rows.Length - HoldersInMessage} more, which {nameof(Holders)} lists");

        if (Holders.Any(IsExact))
            lines.Add("Both sums leave out entry caches and their copies, which are exact.");

        // The sums of an incomplete walk support no advice.
        lines.AddRange(IsIncomplete ? DescribeFailure() : advice);
        throw new MemoryMismatchException(string.Join('\n', lines));
    }
}

using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging;

namespace MemTrace.Hosting;

/// <summary>Finds the cost of an entry: its value, its key and its overhead. Thread-safe.</summary>
internal sealed class EntrySizer(TypeShapes shapes, MemoryTrace trace, IEntryAccess access, ILogger logger)
{
    /// <summary>
    /// In a 64-bit process: 168 bytes for the real entry and its place in the dictionary, 156 for the
    /// <see cref="TracedEntry"/>, its row and its subscription, and a part of the 12 that an entry with an expiry has in an
    /// <see cref="ExpiryHeap"/>. A test compares these constants with the heap.
    /// </summary>
    public const int OverheadBytes = 328;

    /// <summary>More than any machine has, and small enough that sums do not overflow.</summary>
    public const long MaxBytes = 1L << 56;

    private const int ListBytes = 88;
    private const int CallbackBytes = 32;
    private const int TokenBytes = 200;
    private const int BoxedSliceBytes = 32;

    // To find out whether a smaller value is shared would cost more than to count it twice.
    private const int MaxBytesOfSmallValue = 128;

    private readonly SharedObjects _sharedObjects = new(trace, logger);
    private readonly Sightings _sightings = new();
    private readonly ObjectWalk?[] _idleWalks = new ObjectWalk[Environment.ProcessorCount];

    /// <summary>Measures a watched entry. If the user has declared the value's bytes, the value is not read.</summary>
    public Measurement Measure(TracedEntry traced, ICacheEntry entry, object? value, long? declaredBytes)
    {
        long overhead = OverheadOf(entry);
        long? valueBytes = declaredBytes ?? BytesOfLeaf(value);
        bool isValueKnown = declaredBytes is not null || valueBytes <= MaxBytesOfSmallValue;
        if (!isValueKnown || BytesOfLeaf(entry.Key) is not { } keyBytes)
            return MeasureByWalk(traced, entry, value, declaredBytes, overhead);

        SizeSource source = declaredBytes is null ? SizeSource.Measured : SizeSource.Declared;
        return new Measurement(new EntryCost(overhead + keyBytes + valueBytes!.Value, null, source));
    }

    private Measurement MeasureByWalk(
        TracedEntry traced,
        ICacheEntry entry,
        object? value,
        long? declaredBytes,
        long overhead
    )
    {
        if (declaredBytes is { } declared)
        {
            Measurement key = Walk(traced, entry.Key, value: null);
            EntryCost cost = key.Cost with { Source = SizeSource.Declared };
            return Plus(new Measurement(cost, Overcharged: key.Overcharged), overhead + declared);
        }

        if (value is ValueType && Slices.Unwrap(value) is var (owner, sliceBytes))
        {
            // A memory manager may keep its bytes outside of the heap.
            Measurement slice = Walk(traced, entry.Key, owner);
            long nativeBytes = owner is Array or string ? 0 : Math.Max(0, sliceBytes - slice.Cost.ExclusiveBytes);
            return Plus(slice, overhead + BoxedSliceBytes + nativeBytes);
        }

        Measurement content = Walk(traced, entry.Key, value);
        ReportOnce(content.Cost, entry.Key, value);
        if (content.Cost.Source != SizeSource.Incomplete)
            return Plus(content, overhead);

        // Size has no fixed unit, but it is the only clue that is left, and HybridCache sets it in bytes.
        return Plus(content, overhead + Math.Clamp((entry.Size ?? 0) - content.Cost.ExclusiveBytes, 0, MaxBytes));
    }

    private void ReportOnce(in EntryCost cost, object key, object? value)
    {
        bool isTooLarge = cost.Source == SizeSource.Estimated && cost.ExclusiveBytes > trace.LowestLimit();
        if (!isTooLarge && cost.Source != SizeSource.Incomplete)
            return;

        object cause = IsLeaf(value) ? key : value!;
        if (!shapes.Of(cause).TryClaimReport())
            return;

        if (isTooLarge)
            logger.ValueTooLarge(cause.GetType(), cost.ExclusiveBytes);
        else
            logger.SizeUnknown(cause.GetType());
    }

    private static Measurement Plus(in Measurement measurement, long bytes) =>
        measurement with
        {
            Cost = measurement.Cost with { Bytes = measurement.Cost.Bytes + bytes },
        };

    private static long BytesOfList(int count, int itemBytes) => count == 0 ? 0 : ListBytes + (long)count * itemBytes;

    private long OverheadOf(ICacheEntry entry)
    {
        (int tokens, int callbacks) = access.CountSubscriptions(entry);
        return OverheadBytes + BytesOfList(tokens, TokenBytes) + BytesOfList(callbacks, CallbackBytes);
    }

    private Measurement Walk(TracedEntry traced, object key, object? value)
    {
        ref ObjectWalk? idle = ref _idleWalks[Thread.GetCurrentProcessorId() % _idleWalks.Length];
        ObjectWalk walk = Interlocked.Exchange(ref idle, null) ?? new ObjectWalk(shapes, _sharedObjects, _sightings);
        Measurement measurement = walk.Measure(
            traced,
            key,
            value,
            IsLeaf(value) ? SizeSource.Measured : SizeSource.Estimated
        );
        if (walk.IsWorthReusing)
            Volatile.Write(ref idle, walk);
        return measurement;
    }

    private bool IsLeaf(object? value) => BytesOfLeaf(value) is not null;

    private long? BytesOfLeaf(object? value) =>
        value is null ? 0
        : value is string text ? HeapLayout.OfString(text)
        : shapes.Of(value) is { IsLeaf: true } shape ? shape.BytesOf(value)
        : null;
}

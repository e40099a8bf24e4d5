namespace MemTrace.Hosting;

/// <summary>The memory of the whole process, in parts that do not overlap.</summary>
/// <param name="HeldBytes">What the holders have, or null if they cannot be read.</param>
/// <param name="OtherLiveBytes">The rest of the live heap, or null before a full collection has shown it.</param>
/// <param name="GarbageBytes">The other objects. They include the live ones that the first two parts lack because they are null.</param>
/// <param name="FreeBytes">The free space that the collector keeps.</param>
/// <param name="NativeBytes">The rest of the working set.</param>
internal sealed record ProcessShares(
    long? HeldBytes,
    long? OtherLiveBytes,
    long GarbageBytes,
    long FreeBytes,
    long NativeBytes
)
{
    /// <remarks>The figures are of different moments. The heap's is the newest, so the others are cut to fit it.</remarks>
    public static ProcessShares Of(ProcessFigures process, HolderReading? reading)
    {
        long? held = reading?.Recount is { Holders: [_, ..] } recount
            ? Math.Min(recount.HeldBytes, process.HeapBytes)
            : null;
        long rest = process.HeapBytes - (held ?? 0);
        long? measured =
            held is not null ? reading!.LiveHeap?.OutsideBytes
            : process.Collection > 0 ? process.LiveBytes
            : null;
        long? otherLive = measured > rest ? rest : measured;
        return new(
            held,
            otherLive,
            rest - (otherLive ?? 0),
            process.ManagedBytes - process.HeapBytes,
            process.NativeBytes
        );
    }
}

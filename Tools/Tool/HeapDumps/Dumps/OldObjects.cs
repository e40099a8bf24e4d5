using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Walks the heap outside generation 0, object by object. The last collection has kept those objects, apart from new large ones.</summary>
internal static class OldObjects
{
    /// <summary>The bytes of those that no root leads to. They have died since, or their roots are missing from the dump.</summary>
    public static long UnreachedBytes(
        ClrHeap heap,
        DumpMemory memory,
        ReferenceLayouts layouts,
        Func<ulong, bool> isLive
    ) => heap.Segments.SelectMany(OldPartsOf).Sum(part => UnreachedBytesIn(part, memory, layouts, isLive));

    private static MemoryRange[] OldPartsOf(ClrSegment segment) =>
        segment.Kind switch
        {
            GCSegmentKind.Frozen or GCSegmentKind.Generation0 => [],
            GCSegmentKind.Ephemeral => [segment.Generation2, segment.Generation1],
            _ => [segment.ObjectRange],
        };

    private static long UnreachedBytesIn(
        MemoryRange part,
        DumpMemory memory,
        ReferenceLayouts layouts,
        Func<ulong, bool> isLive
    )
    {
        long unreached = 0;

        // A thread that was allocating has not written the type of its object yet. The walk cannot go on there.
        for (var address = part.Start; address < part.End && layouts.At(address) is { } layout; )
        {
            var size = layout.SizeAt(address, memory);
            if (!layout.Source.IsFree && !isLive(address))
                unreached += size;

            address += (ulong)size;
        }

        return unreached;
    }
}

namespace MemTrace;

/// <content>What an eviction would free.</content>
internal sealed partial class PayloadLedger
{
    /// <summary>
    /// The exact effect on payload and tables of dropping the entries before an index. It visits the entries that stay, and
    /// the holds if a copy is reported outside of the node. It allocates nothing. No copy may hold by index.
    /// </summary>
    public EvictionForecast Forecast(in EntryRing ring, long firstKept, MemoryTrace? node)
    {
        long resident = charges.Home[MemoryPart.Resident];
        if (firstKept == ring.First)
            return new EvictionForecast(SpareStorage(_buffers.Count), resident + charges.Home[MemoryPart.Shared]);

        KeptPayload kept = FlagKept(ring, firstKept, isFlagged: true);
        long leaving = node is not null && charges.HasCopiesOutside(node) ? SharedBytesThatLeave(node) : 0;
        FlagKept(ring, firstKept, isFlagged: false);
        long tables = SpareStorage(_heldBuffers + kept.ResidentSlots);
        return new EvictionForecast(resident - kept.Resident + leaving + tables, kept.Resident + kept.Shared);
    }

    // The flag is a negative CacheReferences. With it, a buffer that several entries slice is summed once.
    private KeptPayload FlagKept(in EntryRing ring, long firstKept, bool isFlagged)
    {
        KeptPayload kept = default;
        for (long index = firstKept; index < ring.End; index++)
        {
            ref readonly LogEntry entry = ref ring[index];
            if (ring.MarkOf(index).IsOwned)
            {
                kept.Resident += entry.WholeBytes;
                continue;
            }

            if (entry.DataBuffer is { } data)
                Flag(ref _buffers[Find(data, ring.MarkOf(index))], isFlagged, ref kept);
            if (SecondBuffer(entry) is { } context)
                Flag(ref _buffers[_buffers.Find(context)], isFlagged, ref kept);
        }

        return kept;
    }

    private static void Flag(ref BufferSlot slot, bool isFlagged, ref KeptPayload kept)
    {
        if (int.IsNegative(slot.CacheReferences) == isFlagged)
            return;

        slot.CacheReferences = -slot.CacheReferences;
        if (slot.OldestHold != 0)
        {
            kept.Shared += slot.Bytes;
            return;
        }

        kept.Resident += slot.Bytes;
        kept.ResidentSlots++;
    }

    // Dropped payload that a copy holds moves to the node of the copy that was reported first.
    private long SharedBytesThatLeave(MemoryTrace node)
    {
        long bytes = 0;
        for (int hold = 1; hold <= _holds.All.Length; hold++)
        {
            if (_holds[hold].Copy is not { } copy)
                continue;

            ref BufferSlot slot = ref _buffers[_holds[hold].Slot];
            bool willPay = slot.OldestHold == hold && slot.CacheReferences > 0;
            if (willPay && !node.Contains(copy.Charges!.Node))
                bytes += slot.Bytes;
        }

        return bytes;
    }

    private record struct KeptPayload(long Resident, long Shared, int ResidentSlots);
}

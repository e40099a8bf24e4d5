namespace MemTrace;

/// <summary>Makes room for the reservations of a tree that the growth of the heap holds up. Thread-safe.</summary>
/// <param name="room">Collects and evicts.</param>
/// <param name="limit">The root under its own limit.</param>
internal sealed class ReservationRoom(Room room, TraceLimit limit)
{
    /// <summary>Lets the tree use the room for as long as the caller keeps the result, unless a later call replaces it.</summary>
    public static ReservationRoom Attach(MemoryTrace root, Room room, Marks marks, IHeap heap)
    {
        var reservations = new ReservationRoom(room, new TraceLimit(root, budgetBytes: null, heap) { Marks = marks });
        root.EnsureTree().ReservationRoom = reservations;
        return reservations;
    }

    public void Make(long bytes) => room.TryMakeRoom(limit, bytes);

    /// <summary>No release announces that garbage is gone.</summary>
    public void MakeForOldestWaiter()
    {
        if (limit.Node.Own.Quotas is not [{ OldestRequest: { } request } quota])
            return;

        if (!quota.HeapHasRoomFor(request.Bytes))
            Make(request.Bytes);
        Quota.WakeAll(quota);
    }
}

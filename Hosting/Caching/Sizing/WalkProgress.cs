namespace MemTrace.Hosting;

/// <summary>What the present run of an <see cref="ObjectWalk"/> has counted, and whether it may go on.</summary>
internal sealed class WalkProgress(IHeap heap)
{
    private const int MaxObjects = 1_000_000;

    // A smaller walk needs little memory, and does not ask how much is left.
    private const int ObjectsInAnyHeap = 16_384;

    // An object costs the walk up to half of this, which leaves the rest of the room to the application.
    private const int RoomBytesPerObject = 128;

    private int _maxObjects;

    public SizeSource Source { get; set; }

    /// <summary>The bytes of the entry, and of the shared objects that are being measured.</summary>
    public long Bytes { get; set; }

    public int Objects { get; private set; }

    /// <summary>The objects, and the elements of arrays.</summary>
    public long Steps { get; set; }

    /// <summary>How many arrays are being read, one inside the other.</summary>
    public int ArrayDepth { get; set; }

    public void Restart(SizeSource source) =>
        (Source, Bytes, Objects, Steps, _maxObjects) = (source, 0, 0, 0, MaxObjects);

    public void CountObject()
    {
        Steps++;
        if (++Objects == ObjectsInAnyHeap)
            _maxObjects = (int)Math.Min(ProcessRoom.ReadBytes(heap) / RoomBytesPerObject, MaxObjects);
    }

    /// <summary>If the walk may read nothing more, its result is incomplete.</summary>
    public bool TryGoOn()
    {
        if (Objects >= _maxObjects)
            Source = SizeSource.Incomplete;
        return Objects < _maxObjects;
    }
}

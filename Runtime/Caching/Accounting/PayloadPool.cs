using System.Numerics;

namespace MemTrace;

/// <summary>
/// Buffers for payload that are kept for reuse, by length. Lengths come in steps of at most a quarter, so at most a fifth of a buffer
/// is unused. A mutable struct: keep it in a field.
/// </summary>
internal struct PayloadPool
{
    private const int SmallestLength = 16;
    private const int StepsOfADoubling = 4;
    private const int SmallestShelf = 4;

    // Beyond this, the next step might be longer than an array can be; such a buffer is rented as it is asked for, and not kept.
    private const int LargestKept = 1 << 30;

    private Shelf[]? _shelves;
    private int _clock;

    /// <summary>What the pool's own arrays cost, without the buffers, in bytes.</summary>
    public long StorageBytes { get; private set; }

    /// <summary>How long the buffer is that is rented for so many bytes.</summary>
    public static int LengthFor(int bytes)
    {
        if (bytes <= SmallestLength) return SmallestLength;
        var step = 1u << StepBitsFor(bytes);
        return bytes > LargestKept ? bytes : (int)(((uint)bytes + step - 1) & ~(step - 1));
    }

    /// <summary>A buffer of exactly this length that was kept; null if there is none.</summary>
    public byte[]? Take(int length)
    {
        if (length > LargestKept) return null;
        var number = ShelfFor(length);
        if (_shelves is null || number >= _shelves.Length) return null;
        ref var shelf = ref _shelves[number];
        shelf.LastTaken = ++_clock;
        if (shelf.Count == 0) return null;
        ref var kept = ref shelf.Buffers![--shelf.Count];
        var buffer = kept.Buffer;
        kept = default;
        return buffer;
    }

    /// <summary>Whether buffers of this length are kept at all.</summary>
    public static bool Keeps(int length) => length <= LargestKept;

    /// <summary>
    /// Keeps a buffer of this length, which is one that <see cref="LengthFor"/> gave. Answers by how much <see cref="StorageBytes"/> grew.
    /// </summary>
    public long Put(byte[] buffer, int length)
    {
        var number = ShelfFor(length);
        var before = StorageBytes;
        if (_shelves is null || number >= _shelves.Length) StorageBytes += Grow(ref _shelves, number + 1);
        ref var shelf = ref _shelves![number];
        if (shelf.Count == (shelf.Buffers?.Length ?? 0)) StorageBytes += Grow(ref shelf.Buffers, Math.Max(SmallestShelf, shelf.Count * 2));
        shelf.Buffers![shelf.Count++] = new Kept(buffer);
        return StorageBytes - before;
    }

    /// <summary>
    /// Gives up the buffers of the length that was not asked for the longest time, unless it is this one. Answers what they cost; zero
    /// if there are none.
    /// </summary>
    public long DropOldestExcept(int length)
    {
        var kept = ShelfFor(length);
        var oldest = -1;
        for (var number = 0; number < (_shelves?.Length ?? 0); number++)
            if (number != kept && _shelves![number].Count > 0 && (oldest < 0 || _shelves[number].LastTaken < _shelves[oldest].LastTaken)) oldest = number;
        if (oldest < 0) return 0;
        ref var shelf = ref _shelves![oldest];
        var bytes = shelf.Count * HeapSize.OfBytes(shelf.Buffers![0].Buffer.Length);
        StorageBytes -= HeapSize.OfArray(shelf.Buffers);
        shelf = default;
        return bytes;
    }

    private static long Grow<T>(ref T[]? array, int length)
    {
        var before = HeapSize.OfArray(array);
        Array.Resize(ref array, length);
        return HeapSize.OfArray(array) - before;
    }

    // A step is a quarter of the power of two below the length, which is above the smallest.
    private static int StepBitsFor(int length) => BitOperations.Log2((uint)length - 1) - BitOperations.Log2(StepsOfADoubling);

    // 16, then 20, 24, 28, 32, then 40, 48, 56, 64, and so on.
    private static int ShelfFor(int length)
    {
        if (length <= SmallestLength) return 0;
        var doubling = BitOperations.Log2((uint)length - 1);
        return (doubling - BitOperations.Log2(SmallestLength)) * StepsOfADoubling + (int)(((uint)length - (1u << doubling)) >> StepBitsFor(length));
    }

    private struct Shelf
    {
        public Kept[]? Buffers;
        public int Count;
        public int LastTaken;
    }

    // An array of references looks at each object that is stored into it, to see whether its type fits; one of structures does not.
    private readonly record struct Kept(byte[] Buffer);
}

using Microsoft.Diagnostics.Runtime;

namespace MemTrace.Tool.HeapDumps.Dumps;

/// <summary>Finds the array that keeps all thread-static fields of a thread alive, from .NET 9 on.</summary>
/// <remarks>
/// No handle refers to it, and ClrMD lists no field of a generic class. So it misses the buffers that <c>ArrayPool</c> keeps for each
/// thread. The array is in a native record that points back to its thread, which tells that record from any other.
/// </remarks>
internal static class ThreadStatics
{
    /// <summary>The runtime's record of a thread is smaller.</summary>
    private const int WordsOfThread = 512;

    /// <summary>Two 32-bit lengths come first. A pointer to other arrays is between this one and the thread.</summary>
    private const ulong ArrayOffset = 8;

    /// <summary>Zero if the thread has none.</summary>
    public static ulong ArrayOf(ClrThread thread, DumpMemory memory)
    {
        var word = (ulong)memory.PointerSize;
        var arrays =
            from index in Enumerable.Range(0, WordsOfThread)
            let record = memory.PointerAt(thread.Address + (ulong)index * word)
            where record != 0 && memory.PointerAt(record + ArrayOffset + 2 * word) == thread.Address
            let array = memory.PointerAt(record + ArrayOffset)
            where
                thread.Runtime.Heap.GetSegmentByAddress(array) is not null
                && thread.Runtime.Heap.GetObject(array).IsArray
            select array;
        return arrays.FirstOrDefault();
    }
}

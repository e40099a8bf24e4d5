using System.Runtime.InteropServices;

namespace MemTrace;

/// <summary>Tells how far an array is filled whose owner is unknown, such as that of an event's subscribers.</summary>
/// <remarks>It only compares the bytes of the elements with zero.</remarks>
internal static class ArrayTail
{
    /// <summary>The bytes of the zeros at its end. Zero if the array has over 2 GB.</summary>
    public static long EmptyBytesOf(Array array, int elementBytes)
    {
        long bytes = array.LongLength * elementBytes;
        int length = bytes <= int.MaxValue ? (int)bytes : 0;
        ReadOnlySpan<byte> content = MemoryMarshal.CreateReadOnlySpan(
            ref MemoryMarshal.GetArrayDataReference(array),
            length
        );
        return length - 1 - content.LastIndexOfAnyExcept((byte)0);
    }
}

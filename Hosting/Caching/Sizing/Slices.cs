using System.Buffers;
using System.Runtime.InteropServices;

namespace MemTrace.Hosting;

/// <summary>Finds the buffer behind a memory or a segment, without reflection or a call to a memory manager.</summary>
internal static class Slices
{
    /// <summary>The array, string or manager that a slice keeps, and the slice's length in bytes. Null for other values.</summary>
    public static (object? Owner, long Bytes)? Unwrap(object? value) =>
        value switch
        {
            Memory<byte> bytes => Of(bytes),
            ReadOnlyMemory<byte> bytes => Of(bytes),
            ArraySegment<byte> bytes => Of(bytes),
            Memory<char> text => Of(text),
            ReadOnlyMemory<char> text => Of(text),
            ArraySegment<char> text => Of(text),
            _ => null,
        };

    private static (object?, long) Of(ReadOnlyMemory<byte> bytes) => (OwnerOf(bytes), bytes.Length);

    private static (object?, long) Of(ReadOnlyMemory<char> text) =>
        (
            MemoryMarshal.TryGetString(text, out string? whole, out _, out _) ? whole : OwnerOf(text),
            (long)text.Length * sizeof(char)
        );

    private static object? OwnerOf<T>(ReadOnlyMemory<T> memory) =>
        MemoryMarshal.TryGetMemoryManager(memory, out MemoryManager<T>? manager) ? manager
        : MemoryMarshal.TryGetArray(memory, out ArraySegment<T> segment) ? segment.Array
        : null;
}

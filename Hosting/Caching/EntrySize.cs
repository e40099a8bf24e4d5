using System.Runtime.CompilerServices;

namespace MemTrace.Hosting;

internal static class EntrySize
{
    /// <summary>The bytes of a cache entry, or null if they are unknown.</summary>
    /// <exception cref="InvalidOperationException">The callback returned a negative number.</exception>
    public static long? Of(object key, object? value, Func<object, object?, long?>? callback) =>
        callback?.Invoke(key, value) switch
        {
            null => OfContent(value),
            >= 0 and long bytes => bytes,
            long bytes => throw new InvalidOperationException(
                $"TracedMemoryCacheOptions.SizeOf returned {bytes} for a value of type '{value?.GetType()}'. Return zero or more, or null."
            ),
        };

    private static long? OfContent(object? value) =>
        value switch
        {
            null => 0,
            string text => (long)text.Length * sizeof(char),
            Array array when array.GetType().GetElementType() is { IsValueType: true } element => array.LongLength
                * RuntimeHelpers.SizeOf(element.TypeHandle),
            _ => LengthOf<byte>(value) ?? LengthOf<char>(value) * sizeof(char),
        };

    private static long? LengthOf<T>(object value) =>
        value switch
        {
            Memory<T> memory => memory.Length,
            ReadOnlyMemory<T> memory => memory.Length,
            ArraySegment<T> segment => segment.Count,
            _ => null,
        };
}

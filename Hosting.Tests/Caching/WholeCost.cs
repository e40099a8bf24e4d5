namespace MemTrace.Hosting.Tests;

internal static class WholeCost
{
    /// <summary>Gives tests round numbers: an array's entry costs the array's length, with its key and its overhead.</summary>
    public static void IsArrayLength(TracedMemoryCacheOptions options) =>
        options.SizeOf = (key, value) =>
            value is byte[] array ? Math.Max(0, array.Length - EntrySizer.OverheadBytes - BytesOf(key)) : null;

    private static long BytesOf(object key) =>
        key is string text ? HeapLayout.OfString(text) : HeapLayout.OfObject(sizeof(int));
}

namespace MemTrace.Analyzers.Common;

internal static class CancellableSequence
{
    /// <summary>The same items. It throws in place of the first one that is asked for after a cancellation.</summary>
    public static IEnumerable<T> Until<T>(this IEnumerable<T> items, CancellationToken cancellation)
    {
        foreach (var item in items)
        {
            cancellation.ThrowIfCancellationRequested();
            yield return item;
        }
    }
}

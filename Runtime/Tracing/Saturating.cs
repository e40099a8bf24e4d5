namespace MemTrace;

internal static class Saturating
{
    /// <summary>The sum, or the nearest long. Each node's number fits a long, but those of several nodes may not.</summary>
    public static long Add(long left, long right) => long.CreateSaturating((Int128)left + right);
}

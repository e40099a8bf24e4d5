namespace MemTrace;

internal static class Hashing
{
    /// <summary>Fibonacci hashing: the high bits of the result depend on all bits of the hash.</summary>
    public static uint Scatter(int hash) => unchecked((uint)hash * 0x9E3779B9);
}

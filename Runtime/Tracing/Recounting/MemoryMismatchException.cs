namespace MemTrace;

/// <summary>Thrown by the assertions of a <see cref="MemoryRecount"/>. The message has both sums and the largest holders.</summary>
public sealed class MemoryMismatchException : Exception
{
    internal MemoryMismatchException(string message)
        : base(message) { }
}

namespace MemTrace;

/// <summary>Thrown by the assertions of a <see cref="MemoryRecount"/> or a <see cref="MemoryGrowth"/>. The message begins with the fault.</summary>
public sealed class MemoryMismatchException : Exception
{
    internal MemoryMismatchException(string message)
        : base(message) { }
}

namespace MemTrace.Hosting;

/// <summary>What <see cref="TracedMemoryCacheOptions.SizeOf"/> has said about a value.</summary>
/// <param name="Value">The value.</param>
/// <param name="Bytes">Null if the value must be measured.</param>
/// <param name="IsPremature">Whether it was asked about a task or <see cref="Lazy{T}"/> that had no result yet.</param>
internal readonly record struct Declaration(object? Value, long? Bytes = null, bool IsPremature = false);

namespace MemTrace;

/// <summary>What one reading found for one gauge or watched field.</summary>
internal readonly record struct Sample(long Bytes, bool IsIncomplete = false);

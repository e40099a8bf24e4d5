namespace MemTrace;

/// <summary>The two totals by which a usage can rise. Only differences have a meaning.</summary>
/// <param name="AllocatedBytes">What the process has allocated.</param>
/// <param name="DeclaredBytes">The sizes of the admitted requests.</param>
internal readonly record struct Spending(long AllocatedBytes, long DeclaredBytes);

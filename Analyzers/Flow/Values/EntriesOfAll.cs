namespace MemTrace.Analyzers.Flow;

/// <summary>The data of a <see cref="TermKind.Derived"/> number that counts the entries of all its copies: where it is zero, each of them is empty.</summary>
/// <param name="Origin">Where it was summed.</param>
internal sealed record EntriesOfAll(int Origin);

namespace MemTrace.Analyzers.Paths.Ir;

/// <summary>What the members of a class do with the byte counts of one type of copy.</summary>
[Flags]
internal enum SizeUses
{
    None = 0,
    Reports = 1,

    /// <summary>It releases a count, perhaps one that it stored earlier.</summary>
    Releases = 2,

    /// <summary>It releases a count that it reads from the copy at that time.</summary>
    ReleasesCurrent = 4,

    /// <summary>It releases the count of a copy that other code passes to it.</summary>
    ReleasesForCallers = 8,

    /// <summary>It releases a count that it stored in a field or collection.</summary>
    ReleasesStored = 16,

    /// <summary>It releases a number that other code passes to it, which may be the length of any plain copy.</summary>
    ReleasesAnyNumber = 32,
}

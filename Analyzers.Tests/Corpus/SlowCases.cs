namespace MemTrace.Analyzers.Tests.Corpus;

/// <summary>The few programs that take three fifths of the corpus' time. Their tests bear a trait, by which a run may leave them out.</summary>
internal static class SlowCases
{
    /// <summary>Their display names.</summary>
    public static IReadOnlySet<string> Names { get; } =
        File.ReadLines(Path.Combine(CorpusFile.Folder, "Slow.txt")).Where(line => !line.StartsWith("//", StringComparison.Ordinal)).ToHashSet(StringComparer.Ordinal);

    public static bool Include(CorpusCase @case) => Names.Contains(@case.DisplayName);
}

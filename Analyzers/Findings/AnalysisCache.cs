using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Common;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Findings;

/// <summary>Finds the <see cref="SharedAnalysis"/> of a compilation, which lives as long as that compilation. Thread-safe.</summary>
internal static class AnalysisCache
{
    // The values refer to their keys. A table of this kind lets both go together.
    private static readonly ConditionalWeakTable<Compilation, List<Entry>> s_entries = new();

    // An analysis keeps tens of megabytes alive, and a user works in few projects at a time.
    private static readonly SnapshotAnalyses s_snapshots = new(capacity: 4);

    public static Entry Of(Compilation compilation, AnalyzerOptions options)
    {
        var entries = s_entries.GetValue(compilation, static _ => []);
        lock (entries)
        {
            if (entries.Find(entry => AreAlike(entry.Own.Options, options)) is { } known)
                return known;
            var analysis = new SharedAnalysis(compilation, options);
            entries.Add(new(analysis, new(() => s_snapshots.GetOrAdd(analysis))));
            return entries[^1];
        }
    }

    public static bool AreAlike(AnalyzerOptions one, AnalyzerOptions other) =>
        one == other
        || (SettingsOf(one).Equals(SettingsOf(other)) && one.AdditionalFiles.SequenceEqual(other.AdditionalFiles));

    private static object SettingsOf(AnalyzerOptions options) =>
        (
            BuildProperties.ChecksPools(options),
            BuildProperties.FollowsReferences(options),
            BuildProperties.IsTestProject(options),
            BuildProperties.IsForNativeAot(options),
            BuildProperties.ChecksLibraryCaches(options),
            BuildProperties.ChecksBufferCollections(options),
            BuildProperties.ListsAllUndecided(options)
        );

    /// <param name="Own">The analysis with the compilation's own symbols.</param>
    /// <param name="OfSnapshot">The one that it shares with its clones.</param>
    public sealed record Entry(SharedAnalysis Own, Lazy<SharedAnalysis> OfSnapshot);
}

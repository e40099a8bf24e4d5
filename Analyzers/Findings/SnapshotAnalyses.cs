using System.Runtime.CompilerServices;
using MemTrace.Analyzers.Holders.Reuse;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings;

/// <summary>
/// An editor clones the compilation for each request. This keeps the analysis of a project's latest snapshot, so that the requests
/// for its other documents find it, and the next snapshot can reuse its holders or its findings. Thread-safe.
/// </summary>
/// <param name="capacity">The number of projects with holders whose analysis is kept. As many others are kept beside them.</param>
internal sealed class SnapshotAnalyses(int capacity)
{
    /// <summary>
    /// The keys are a project's first and last file. Clones share both. An edit leaves at least one, and its snapshot then replaces the
    /// analysis. Nothing else keeps a slot alive, so a compiler server keeps nothing after a build.
    /// </summary>
    private readonly ConditionalWeakTable<SyntaxTree, StrongBox<SharedAnalysis?>> _slots = new();

    /// <summary>The slots that have an analysis, the least recently used first.</summary>
    private readonly List<WeakReference<StrongBox<SharedAnalysis?>>> _filled = [];

    /// <summary>The kept analysis of the same snapshot. If there is none, this one is kept.</summary>
    public SharedAnalysis GetOrAdd(SharedAnalysis analysis)
    {
        if (analysis.Compilation.SyntaxTrees.FirstOrDefault() is not { } first)
            return analysis;
        lock (_filled)
        {
            var slot = SlotOf(first, analysis.Compilation.SyntaxTrees.Last());
            MarkAsUsed(slot);
            if (slot.Value is { } kept && AreOfOneSnapshot(kept, analysis))
                return kept;
            if (slot.Value is { } earlier && earlier.Compilation.AssemblyName == analysis.Compilation.AssemblyName)
                analysis.Succeed(earlier);
            return slot.Value = analysis;
        }
    }

    private static bool AreOfOneSnapshot(SharedAnalysis left, SharedAnalysis right) =>
        Snapshot.HaveSameOptions(left.Compilation, right.Compilation)
        && left.Compilation.SyntaxTrees.SequenceEqual(right.Compilation.SyntaxTrees)
        && left.Compilation.References.SequenceEqual(right.Compilation.References)
        && left.Options.AdditionalFiles.SequenceEqual(right.Options.AdditionalFiles)
        && left.Options.AnalyzerConfigOptionsProvider == right.Options.AnalyzerConfigOptionsProvider;

    private StrongBox<SharedAnalysis?> SlotOf(SyntaxTree first, SyntaxTree last)
    {
        var slot = _slots.GetValue(first, _ => _slots.GetOrCreateValue(last));
        _slots.GetValue(last, _ => slot);
        return slot;
    }

    private void MarkAsUsed(StrongBox<SharedAnalysis?> slot)
    {
        _filled.RemoveAll(entry => !entry.TryGetTarget(out var other) || other == slot || other.Value is null);
        _filled.Add(new(slot));

        // A project without holders has little to reuse, so it never takes the place of one that has some.
        var surplus = _filled
            .Select(entry => entry.TryGetTarget(out var filled) ? filled : null)
            .OfType<StrongBox<SharedAnalysis?>>()
            .GroupBy(filled => filled.Value?.Reuse.HasHolders == true)
            .SelectMany(alike => alike.Reverse().Skip(capacity));
        foreach (var oldest in surplus)
            oldest.Value = null;
    }
}

using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Rules;

/// <summary>
/// An editor clones the compilation for each request. This keeps the analysis of a project's latest snapshot, so that the requests
/// for its other documents find it. Thread-safe.
/// </summary>
/// <param name="capacity">The number of projects whose analysis is kept.</param>
internal sealed class SnapshotAnalyses(int capacity)
{
    /// <summary>
    /// The key is a project's first file. Clones share it, and so do most later snapshots, which then replace the analysis. Nothing
    /// else keeps a slot alive, so a compiler server keeps nothing after a build.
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
            var slot = _slots.GetOrCreateValue(first);
            MarkAsUsed(slot);
            return slot.Value is { } kept && AreOfOneSnapshot(kept, analysis) ? kept : slot.Value = analysis;
        }
    }

    private static bool AreOfOneSnapshot(SharedAnalysis left, SharedAnalysis right) =>
        left.Compilation.AssemblyName == right.Compilation.AssemblyName
        && left.Compilation.SyntaxTrees.SequenceEqual(right.Compilation.SyntaxTrees)
        && left.Compilation.References.SequenceEqual(right.Compilation.References)
        && ProjectOptions(left.Compilation).Equals(ProjectOptions(right.Compilation))
        && left.Options.AdditionalFiles.SequenceEqual(right.Options.AdditionalFiles)
        && left.Options.AnalyzerConfigOptionsProvider == right.Options.AnalyzerConfigOptionsProvider;

    /// <summary>Without the one option that each request chooses for itself.</summary>
    private static CompilationOptions ProjectOptions(Compilation compilation) =>
        compilation.Options.WithReportSuppressedDiagnostics(false);

    private void MarkAsUsed(StrongBox<SharedAnalysis?> slot)
    {
        _filled.RemoveAll(entry => !entry.TryGetTarget(out var other) || other == slot);
        _filled.Add(new(slot));
        if (_filled.Count <= capacity)
            return;
        if (_filled[0].TryGetTarget(out var oldest))
            oldest.Value = null;
        _filled.RemoveAt(0);
    }
}

using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Tool.Projects;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Tool.Checking;

/// <summary>
/// Keeps two analyses of a solution that is being edited. The next edit starts from the last one if that edit is accepted, and otherwise
/// from the one before.
/// </summary>
internal sealed class RecentHolders
{
    private Analysis? _last;
    private Analysis? _beforeEdits;

    /// <summary>How often a solution was not one of the two.</summary>
    public int Runs { get; private set; }

    /// <inheritdoc cref="SolutionHolders.Analyze"/>
    public HolderFindings Of(IReadOnlyList<LoadedProject> targets)
    {
        List<(Compilation, AnalyzerOptions)> inputs =
        [
            .. targets.DistinctBy(project => project.Path).Select(project => (project.Compilation, project.Options)),
        ];
        _last = Array.Find([_last, _beforeEdits], known => known?.Inputs.SequenceEqual(inputs) == true);
        if (_last is null)
        {
            Runs++;
            _last = new(inputs, SolutionHolders.Analyze(targets));
        }

        return _last.Holders;
    }

    /// <summary>Keeps the last analysis while edits of its solution are tried.</summary>
    public void StartEdits() => _beforeEdits = _last;

    private sealed record Analysis(List<(Compilation, AnalyzerOptions)> Inputs, HolderFindings Holders);
}

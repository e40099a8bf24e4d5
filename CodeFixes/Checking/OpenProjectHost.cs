using MemTrace.Analyzers.Rules;
using MemTrace.Analyzers.Rules.Holding;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Checking;

/// <summary>The project that shows a <see cref="ReferencedHolder"/>. The fix edits the holder's file, and this project checks it.</summary>
internal sealed class OpenProjectHost(ProjectId open) : FixHost
{
    /// <summary>The holder's file, and the finding there. Null if the finding is out of date, or the file cannot be edited.</summary>
    public async Task<(AnalyzedDocument File, Diagnostic Finding)?> HolderOfAsync(
        Diagnostic atCall,
        Solution solution,
        CancellationToken cancellationToken
    )
    {
        var analysis = await AnalysisAsync(solution, cancellationToken).ConfigureAwait(false);
        var holder = analysis.ReferencedHolders(cancellationToken).FirstOrDefault(one => one.IsShownBy(atCall));
        return
            holder is { AtHolder: var finding }
            && solution.GetDocument(finding.Location.SourceTree) is { } document and not SourceGeneratedDocument
            && await AnalyzedDocument.OfAsync(document, this, cancellationToken).ConfigureAwait(false) is { } file
            ? (file, finding)
            : null;
    }

    public override async Task<HolderFindings?> HoldersAsync(Solution solution, CancellationToken cancellationToken) =>
        (await AnalysisAsync(solution, cancellationToken).ConfigureAwait(false)).Holders(cancellationToken);

    private async Task<SharedAnalysis> AnalysisAsync(Solution solution, CancellationToken cancellationToken)
    {
        var project = solution.GetProject(open)!;
        var compilation = await project.GetCompilationAsync(cancellationToken).ConfigureAwait(false);
        return SharedAnalysis.OfSnapshot(compilation!, project.AnalyzerOptions);
    }
}

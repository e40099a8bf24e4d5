using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Findings.Holding;
using MemTrace.Analyzers.Rules;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes.Checking;

/// <summary>The project that shows one of the <see cref="ReferencedHolders"/>. The fix edits the holder's file, and this project checks it.</summary>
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

        // One call can lead to several holders.
        var holder = analysis
            .Findings.AtCalls(cancellationToken)
            .FirstOrDefault(one => one.Rule.Id == atCall.Id && HolderFacts.Of(one).Place == atCall.HolderFacts.Place);
        return
            holder is not null
            && solution.GetDocument(holder.Location.SourceTree) is { } document and not SourceGeneratedDocument
            && await AnalyzedDocument.OfAsync(document, this, cancellationToken).ConfigureAwait(false) is { } file
            ? (file, FindingDiagnostic.Create(holder with { Call = null }))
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

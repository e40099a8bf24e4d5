using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Findings;
using MemTrace.Analyzers.Rules;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Counting;
using Microsoft.CodeAnalysis;

namespace MemTrace.CodeFixes;

/// <summary>
/// One run of Fix All. It changes code only in files that have a selected finding, because the user may have excluded the
/// others. <see cref="Ownership"/> and a run that edits only attributes may also annotate other files, and
/// <see cref="FallbackWatches"/> may register a field there.
/// </summary>
/// <param name="fix">The fix.</param>
/// <param name="key">The action to apply. Null for the first one that works at each finding.</param>
/// <param name="cancellationToken">Cancels the work.</param>
internal sealed class FixAllRun(MemTraceFix fix, string? key, CancellationToken cancellationToken)
{
    /// <summary>An attribute reveals findings one call or field further. No real chain of owners is longer than this.</summary>
    private const int MaximumPasses = 10;

    /// <inheritdoc cref="DocumentFixer.WaitsForOtherFile"/>
    public bool WaitsForOtherFile { get; private set; }

    /// <summary>A fixer with the proposals of this run.</summary>
    public DocumentFixer NewFixer(bool mayEditOtherFiles) => new(Proposals, mayEditOtherFiles, cancellationToken);

    /// <summary>Fixes the selected findings.</summary>
    public async Task<Solution> FixAsync(Solution solution, IReadOnlyList<SelectedFindings> selection)
    {
        var annotated = key is null or Ownership.Key ? AddOwners(solution, selection) : solution;

        // New owners change what the other findings mean.
        if (annotated != solution)
            return annotated;
        foreach (var (source, findings) in selection)
        {
            // An attribute that was added to this file has moved its findings. They wait for the next pass.
            var document = solution.GetDocument(source.Document.Id)!;
            if (!source.Text.ContentEquals(await document.GetTextAsync(cancellationToken).ConfigureAwait(false)))
                continue;
            var mayEditOtherFiles = BuildProperties.FixesOnlyAttributes(document.Project.AnalyzerOptions);
            var current = await source.EditedAsync(solution, cancellationToken).ConfigureAwait(false);
            var fixer = NewFixer(mayEditOtherFiles);
            solution = (await fixer.FixAsync(current, findings).ConfigureAwait(false)).Solution;
            WaitsForOtherFile |= fixer.WaitsForOtherFile;
        }

        return solution;
    }

    /// <summary>Fixes the selected findings, and then watches the fields that have no exact fix.</summary>
    public async Task<Solution> FixOrWatchAsync(Solution solution, IReadOnlyList<SelectedFindings> selection)
    {
        var edited = await (
            key is null ? FixRepeatedlyAsync(solution, selection) : FixAsync(solution, selection)
        ).ConfigureAwait(false);
        List<Fault> left = [];
        foreach (var file in key == Acceptance.Key ? [] : selection.Where(file => file.Findings.Any(HasWatch)))
            left.AddRange(await LeftInAsync(file, edited).ConfigureAwait(false));
        return await new FallbackWatches(new(cancellationToken), cancellationToken)
            .ApplyAsync(edited, left)
            .ConfigureAwait(false);

        static bool HasWatch(Diagnostic finding) =>
            finding.Id == Descriptors.MT1010UncountedHolder.Id
            || finding.Id == Descriptors.MT1011UncountedCollection.Id;
    }

    /// <summary>The findings of the selected rules that still need a fix. One that the host left out, or that another action can count, needs none.</summary>
    private async Task<IEnumerable<Fault>> LeftInAsync(SelectedFindings file, Solution edited)
    {
        var source = await file.Source.EditedAsync(edited, cancellationToken).ConfigureAwait(false);
        var before = await file.Source.ShownAsync(cancellationToken).ConfigureAwait(false);
        return from finding in await source.ShownAsync(cancellationToken).ConfigureAwait(false)
            where file.Findings.Any(selected => selected.Id == finding.Id)
            where
                file.Findings.Any(selected => Fault.HaveSameHolder(selected, finding))
                || (key is null && !before.Any(old => old.Id == finding.Id && Fault.HaveSameHolder(old, finding)))
            where
                key is null or HolderWatch.Key
                || !fix.ProposalsFor(source, finding, cancellationToken).Any(IsOtherCount)
            select Fault.TryCreate(source, finding, cancellationToken)!;

        bool IsOtherCount(FixProposal proposal) =>
            !proposal.NeedsReview && proposal.Key != HolderWatch.Key && proposal.Key != key;
    }

    /// <summary>Also fixes the findings of the same rules that those fixes reveal in the selected files.</summary>
    private async Task<Solution> FixRepeatedlyAsync(Solution solution, IReadOnlyList<SelectedFindings> selection)
    {
        var rules = new HashSet<string>(selection.SelectMany(file => file.Findings).Select(finding => finding.Id));

        // Where the host left out a finding, a later pass could not tell that one from a new one.
        var files = new List<SelectedFindings>();
        foreach (var file in selection)
        {
            if ((await FindAsync(file.Source).ConfigureAwait(false)).Findings.Count <= file.Findings.Count)
                files.Add(file);
        }

        for (var pass = 0; pass < MaximumPasses && selection.Count > 0; pass++)
        {
            var before = solution;
            solution = await FixAsync(solution, selection).ConfigureAwait(false);
            if (solution == before)
                break;
            var next = new List<SelectedFindings>();
            foreach (var file in files)
            {
                var edited = await file.Source.EditedAsync(solution, cancellationToken).ConfigureAwait(false);
                next.Add(await FindAsync(edited).ConfigureAwait(false));
            }
            selection = next.FindAll(file => file.Findings.Count > 0);
        }

        return solution;

        async Task<SelectedFindings> FindAsync(AnalyzedDocument source)
        {
            var findings = await source.FindingsAsync(cancellationToken).ConfigureAwait(false);
            return new(source, [.. findings.Where(finding => rules.Contains(finding.Id))]);
        }
    }

    private IEnumerable<FixProposal> Proposals(AnalyzedDocument source, Diagnostic diagnostic)
    {
        var proposals = fix.ProposalsFor(source, diagnostic, cancellationToken)
            .Where(proposal => !proposal.NeedsReview);

        // If a field's content cannot be counted after all, [OwnsMemory] would only move the finding to that field.
        if (IsCountedInstead(source, diagnostic))
            proposals = proposals.Where(proposal => proposal.Key != Ownership.Key);

        // The key of an ambiguous proposal names its trace, so it never equals this key.
        return key is null
            ? proposals.TakeWhile(proposal => !proposal.IsAmbiguous)
            : proposals.Where(proposal => proposal.Key == key);
    }

    private Solution AddOwners(Solution solution, IReadOnlyList<SelectedFindings> selection) =>
        Ownership.Apply(
            solution,
            from file in selection
            from finding in file.Findings
            let fault = Fault.TryCreate(file.Source, finding, cancellationToken)
            where fault is not null && !Ownership.NeedsReview(fault) && !IsCountedInstead(file.Source, finding)
            select fault
        );

    /// <summary>A field whose content is counted needs no attribute.</summary>
    private bool IsCountedInstead(AnalyzedDocument source, Diagnostic finding) =>
        key is null
        && finding.CopyFacts.Keeper is not null
        && fix.ProposalsFor(source, finding, cancellationToken).FirstOrDefault() is { } best
        && FixProposal.KeyWithoutTrace(best.Key) is FieldFix.Key or FieldFix.OwnCounterKey;
}

/// <summary>The findings to fix in one file.</summary>
internal sealed record SelectedFindings(AnalyzedDocument Source, IReadOnlyList<Diagnostic> Findings);

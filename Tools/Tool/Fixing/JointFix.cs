using MemTrace.CodeFixes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace MemTrace.Tool.Fixing;

/// <summary>Fixes the holders of several files at once, so that one analysis of the solution checks all their edits.</summary>
/// <remarks>
/// Each file gets the same check as alone, and edits are kept only if all of them pass in the very solution that is kept.
/// A file that fails is left for a fix of its own, which tries its other edits and gives the reason.
/// </remarks>
/// <param name="host">Its refusals must not be shown, because another file's edit may have caused them.</param>
/// <param name="refused">The jobs that need no second try.</param>
/// <param name="edits">Gives each framework the edited text.</param>
internal sealed class JointFix(SolutionFixHost host, RefusedJobs refused, SolutionEdits edits)
{
    /// <summary>Returns the edited solution, and the jobs that may have warnings left.</summary>
    public async Task<(Solution Solution, FixJob[] Left)> RunAsync(Solution solution, FixJob[] jobs)
    {
        var (open, left) = (jobs.DistinctBy(job => job.Path).ToList(), jobs.ToList());
        while (open.Count > 1 && await TryAsync(solution, open) is var (edited, passed))
        {
            // Edits in one file can overlap. Those that had to wait are in the next iteration.
            left.RemoveAll(job => passed.Exists(draft => draft.Job == job && draft.IsComplete));
            (solution, open) = (edited, [.. passed.Where(draft => !draft.IsComplete).Select(draft => draft.Job)]);
        }

        return (solution, [.. left]);
    }

    /// <summary>Null if no two files pass together.</summary>
    private async Task<(Solution Edited, List<Draft> Passed)?> TryAsync(Solution solution, List<FixJob> jobs)
    {
        try
        {
            var drafts = await DraftsAsync(solution, jobs);
            while (drafts.Count > 1)
            {
                var drafted = drafts.Aggregate(solution, (all, one) =>
                    all.WithDocumentText(one.Job.Document, one.Text)
                );
                drafted = await edits.CompleteAsync(solution, drafted);
                var passed = await PassingAsync(drafts, drafted);
                if (passed.Count == drafts.Count)
                    return await NewErrors.FirstNewAsync(solution, drafted) is null ? (drafted, passed) : null;
                drafts = passed;
            }
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // The file that has caused it fails again in its own fix, which reports that.
        }

        return null;
    }

    private async Task<List<Draft>> DraftsAsync(Solution solution, List<FixJob> jobs)
    {
        List<Draft> drafts = [];
        foreach (var job in jobs)
        {
            // The fix of a holder adds no contract that the check of another file could rest on.
            var warnings = await host.StartAsync(job, solution);
            if (!warnings.Findings.All(Fault.IsHolderFinding) || await refused.FindAsync(job, warnings) is not null)
                continue;
            if (job.NewFixer().Draft(warnings.Source, warnings.Findings) is { } text)
                drafts.Add(new(job, warnings, text));
        }

        // A count on the way to another holder may end that warning too. A second count would then pass, and be wrong.
        return drafts.FindAll(draft => !drafts.Exists(other => other != draft && other.PassesThrough(draft.Job.Path)));
    }

    private static async Task<List<Draft>> PassingAsync(List<Draft> drafts, Solution drafted)
    {
        List<Draft> passed = [];
        foreach (var draft in drafts)
        {
            var (source, warnings) = draft.Warnings;
            if (await draft.Job.NewFixer().CheckDraftAsync(source, warnings, drafted) is > 0 and var count)
                passed.Add(draft with { IsComplete = count == warnings.Count });
        }

        return passed;
    }

    /// <summary>The first edits of a job.</summary>
    private sealed record Draft(FixJob Job, SelectedFindings Warnings, SourceText Text)
    {
        /// <summary>A check has shown that it fixes all warnings of the job.</summary>
        public bool IsComplete { get; init; }

        public bool PassesThrough(string file) =>
            Warnings
                .Findings.SelectMany(warning => warning.AdditionalLocations)
                .Any(step => step.GetLineSpan().Path == file);
    }
}

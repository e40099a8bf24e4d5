using System.Globalization;
using MemTrace.CodeFixes;

namespace MemTrace.Tool.Fixing;

/// <summary>Remembers the jobs that changed nothing, because each edit that a later pass tried again would cost an analysis.</summary>
/// <remarks>A job is tried again if its file has another text or other findings, or if its fix now writes something else.</remarks>
internal sealed class RefusedJobs
{
    private readonly Dictionary<FixJob, (List<string?> Inputs, UnfixedReasons Reasons)> _attempts = [];

    public async Task AddAsync(FixJob job, SelectedFindings warnings, UnfixedReasons reasons) =>
        _attempts[job] = (await InputsOfAsync(job, warnings), reasons);

    /// <summary>The refusals of the pass that has tried the same. Null if there was none.</summary>
    public async Task<UnfixedReasons?> FindAsync(FixJob job, SelectedFindings warnings) =>
        _attempts.TryGetValue(job, out var attempt) && attempt.Inputs.SequenceEqual(await InputsOfAsync(job, warnings))
            ? attempt.Reasons
            : null;

    private static async Task<List<string?>> InputsOfAsync(FixJob job, SelectedFindings warnings) =>
        [
            warnings.Source.Text.ToString(),
            job.NewFixer().Draft(warnings.Source, warnings.Findings)?.ToString(),
            .. from finding in await warnings.Source.FindingsAsync(default)
            select $"{finding.Id} {finding.Location.SourceSpan} {finding.GetMessage(CultureInfo.InvariantCulture)}",
        ];
}

using MemTrace.CodeFixes;
using MemTrace.CodeFixes.Checking;
using MemTrace.CodeFixes.Counting;
using MemTrace.Tool.Checking;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Watches the fields of the warnings that one pass has left. Those are up to date only if it has changed nothing.</summary>
internal sealed class WatchPass(FallbackWatches watches)
{
    private readonly Dictionary<(string Rule, SourceRange? Place), Fault> _warnings = [];

    public void Add(AnalyzedDocument source, Diagnostic warning)
    {
        if (Fault.TryCreate(source, warning, default) is { IsAtHolder: true } fault)
            _warnings.TryAdd((warning.Id, SourceRange.Of(warning.Location)), fault);
    }

    /// <summary>Returns the same solution if no field could be watched.</summary>
    public Task<Solution> RunAsync(Solution solution) => watches.ApplyAsync(solution, _warnings.Values);

    /// <summary>The line that follows the reason why a warning has no exact fix, after a line break. Empty if it is about no field.</summary>
    public async Task<string> RemarkOnAsync(ReportedFinding warning) =>
        _warnings.TryGetValue((warning.Rule.Id, warning.Place), out var fault)
        && await watches.RefusalAsync(fault) is { } refusal
            ? $"\n{refusal}"
            : "";
}

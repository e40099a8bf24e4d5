using MemTrace.Tool.Checking;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing;

/// <summary>Why the warnings of one pass were not fixed. A warning keeps its first reason.</summary>
/// <remarks>An edit moves warnings, so only a pass that has changed nothing has a reason at each place.</remarks>
internal sealed class UnfixedReasons
{
    private readonly Dictionary<(string Rule, SourceRange? Place), string> _ofWarnings = [];
    private readonly Dictionary<(string Rule, string? File), string> _ofFiles = [];

    public void Add(Diagnostic warning, string reason) =>
        _ofWarnings.TryAdd((warning.Id, SourceRange.Of(warning.Location)), reason);

    /// <summary>For all warnings of a rule in a file. It wins, because it holds whatever their fixes do.</summary>
    public void Add(string rule, string? file, string reason) => _ofFiles.TryAdd((rule, file), reason);

    /// <summary>Takes over an earlier pass's reason for a warning that has not moved.</summary>
    public void Repeat(Diagnostic warning, UnfixedReasons earlier)
    {
        if (earlier._ofWarnings.TryGetValue((warning.Id, SourceRange.Of(warning.Location)), out var reason))
            Add(warning, reason);
    }

    public string Of(ReportedFinding warning) =>
        _ofFiles.GetValueOrDefault((warning.Rule.Id, warning.Place?.Path))
        ?? _ofWarnings.GetValueOrDefault((warning.Rule.Id, warning.Place))
        ?? "No fix applies to this code.";
}

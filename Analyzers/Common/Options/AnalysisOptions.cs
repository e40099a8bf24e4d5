using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Common;

/// <summary>
/// What <c>.editorconfig</c> and global configuration files say. A value that is none of those listed counts as the default.
/// </summary>
internal static class AnalysisOptions
{
    /// <summary><c>explicit</c> (default): only what surely throws is an exceptional path; <c>all</c>: any call may throw.</summary>
    public const string Exceptions = "memtrace.exceptions";

    /// <summary>The options of a file.</summary>
    public static FlowOptions For(AnalyzerConfigOptionsProvider provider, SyntaxTree tree) =>
        new(
            provider.GetOptions(tree).TryGetValue(Exceptions, out var value)
                && value.Trim().Equals("all", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>The value of <see cref="Exceptions"/> if it is invalid. EditorConfig allows <c>unset</c> for every option.</summary>
    public static string? InvalidExceptionsValue(AnalyzerConfigOptions options) =>
        options.TryGetValue(Exceptions, out var value)
        && value.Trim().ToLowerInvariant() is not ("explicit" or "all" or "unset")
            ? value.Trim()
            : null;
}

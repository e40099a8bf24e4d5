using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace MemTrace.Analyzers.Rules.Configuration;

/// <summary>
/// Applies the <c>dotnet_analyzer_diagnostic</c> settings to diagnostics outside C# files, where the compiler does not.
/// The compiler still applies a setting for the rule itself afterwards, so that one wins.
/// </summary>
internal static class BulkSeverity
{
    public static Diagnostic Create(
        DiagnosticDescriptor rule,
        Location location,
        AnalyzerConfigOptions options,
        params object[] arguments
    )
    {
        var severity = Read(options, $"dotnet_analyzer_diagnostic.category-{rule.Category}.severity", rule)
            ?? Read(options, "dotnet_analyzer_diagnostic.severity", rule)
            ?? rule.DefaultSeverity;
        return Diagnostic.Create(rule, location, severity, additionalLocations: null, properties: null, arguments);
    }

    private static DiagnosticSeverity? Read(AnalyzerConfigOptions options, string key, DiagnosticDescriptor rule) =>
        (options.TryGetValue(key, out var value) ? value.ToLowerInvariant() : null) switch
        {
            "error" => DiagnosticSeverity.Error,
            "warning" => DiagnosticSeverity.Warning,
            "suggestion" => DiagnosticSeverity.Info,
            "silent" or "none" => DiagnosticSeverity.Hidden,
            "default" => rule.DefaultSeverity,
            _ => null,
        };
}

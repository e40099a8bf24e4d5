using System.Collections.Immutable;
using System.Text;
using MemTrace.Analyzers.Tests.Support;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Meta;

/// <summary>The content of the preset file of an analysis mode, made from the rules themselves.</summary>
internal static class PresetFile
{
    public static readonly ImmutableArray<string> Modes = ["None", "Enforce", "Strict", "All"];

    public static string PathOf(string mode) =>
        Path.Combine(Repository.Folder, "CodeFixes", "buildTransitive", "presets", mode + ".globalconfig");

    public static string Render(string mode)
    {
        StringBuilder file = new();
        file.Append("# MemTraceAnalysisMode = ").Append(mode).Append(": ").Append(Meaning(mode)).Append('\n');
        file.Append("# Made from the rules; CONTRIBUTING.md says how to make it again.\n");
        file.Append("is_global = true\n");
        // Below what a project's own .globalconfig has, so that its settings win without a conflict.
        file.Append("global_level = -1\n");
        foreach (DiagnosticDescriptor rule in AnalyzerRules.All)
        {
            // Its severity in these modes depends on MemTracePools, and is set in the folder 'pools'.
            if (rule.Id == "MT2007" && mode is "Enforce" or "Strict")
                continue;
            // Its severity depends on where the mode is set.
            if (rule.Id == "MT4004" && mode != "None")
                continue;
            file.Append('\n');
            file.Append("# ").Append(rule.Title.ToString(null)).Append('\n');
            file.Append("dotnet_diagnostic.").Append(rule.Id).Append(".severity = ").Append(Severity(mode, rule)).Append('\n');
        }

        return file.ToString();
    }

    private static string Meaning(string mode) => mode switch
    {
        "None" => "no rule runs.",
        "Enforce" => "every warning is an error, for builds that must not let one pass.",
        "Strict" => "every warning is an error, and so are MT1008, MT2002 and a copy that could not be checked.",
        "All" => "every rule except MT3006 and MT5001 is at least a warning.",
        _ => throw new ArgumentOutOfRangeException(nameof(mode), mode, "Not a mode."),
    };

    private static string Severity(string mode, DiagnosticDescriptor rule) => (mode, rule.DefaultSeverity) switch
    {
        ("None", _) => "none",
        // Correct code can be undecided, so only Strict raises this rule.
        _ when rule.Id == "MT5001" => mode == "Strict" ? "error" : "suggestion",
        ("Strict", _) when rule.Id is "MT1008" or "MT2002" => "error",
        // Something else may count the buffer, so no mode raises this rule.
        _ when rule.Id == "MT3006" => "suggestion",
        ("Enforce" or "Strict", DiagnosticSeverity.Warning) => "error",
        ("All", DiagnosticSeverity.Info) => "warning",
        (_, DiagnosticSeverity.Error) => "error",
        (_, DiagnosticSeverity.Warning) => "warning",
        (_, DiagnosticSeverity.Info) => "suggestion",
        _ => "silent",
    };
}

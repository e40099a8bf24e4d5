using System.Text;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Tests.Meta;

/// <summary>
/// The page of a rule: its head is made from the rule, and the rest is written by hand.
/// </summary>
internal static class RulePage
{
    private const string FirstSection = "## Cause";

    public static string Folder { get; } = Path.Combine(Repository.Folder, "docs", "rules");

    /// <summary>Headings that every page has, in this order, in its hand-written part.</summary>
    public static IReadOnlyList<string> Sections { get; } = [FirstSection, "## Why it matters", "## Example", "## Corrected"];

    public static string PathOf(string id) => Path.Combine(Folder, id + ".md");

    /// <summary>The whole page, with the hand-written part of <paramref name="stored"/>.</summary>
    public static string Render(DiagnosticDescriptor rule, string stored)
    {
        var page = new StringBuilder();
        page.Append("# ").Append(rule.Id).Append(": ").Append(rule.Title).Append("\n\n");
        page.Append(rule.Category).Append(", ").Append(SeverityOf(rule)).Append(". [Suppress it](../reference/configuration.md#suppress-a-finding).\n\n");
        page.Append(Written(stored));
        return page.ToString();
    }

    /// <summary>The table of all rules.</summary>
    public static string RenderIndex(IEnumerable<DiagnosticDescriptor> rules)
    {
        var index = new StringBuilder("# Rules\n");
        foreach (var band in rules.GroupBy(rule => rule.Category))
        {
            index.Append("\n## ").Append(band.Key).Append("\n\n| Id | Title | Default severity |\n|---|---|---|\n");
            foreach (var rule in band)
                index.Append("| [").Append(rule.Id).Append("](").Append(rule.Id).Append(".md) | ").Append(rule.Title).Append(" | ").Append(SeverityOf(rule)).Append(" |\n");
        }

        return index.ToString();
    }

    private static string SeverityOf(DiagnosticDescriptor rule) => rule.DefaultSeverity.ToString().ToLowerInvariant();

    private static string Written(string stored)
    {
        var start = stored.IndexOf(FirstSection, StringComparison.Ordinal);
        return start < 0 ? FirstSection + "\n" : stored[start..].TrimEnd() + "\n";
    }
}

using System.Text.RegularExpressions;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Explain;

/// <summary>The manual's page of each rule. They are part of the tool, because no rule has a help link.</summary>
internal static partial class RulePages
{
    private const string Folder = "rules/";

    /// <summary>Whether the word has the form of a rule's id, in any letter case.</summary>
    public static bool IsId(string word) => Id().IsMatch(word);

    /// <summary>The page as Markdown. A link becomes its text, since its target is not on the user's machine.</summary>
    /// <exception cref="BadInputException">There is no such rule.</exception>
    public static string Of(string id)
    {
        var tool = typeof(RulePages).Assembly;
        using var page = tool.GetManifestResourceStream(Folder + id.ToUpperInvariant());
        if (page is null)
        {
            var known = tool.GetManifestResourceNames()
                .Where(name => name.StartsWith(Folder, StringComparison.Ordinal));
            throw new BadInputException(
                $"There is no rule {id}. The rules: {string.Join(", ", known.Select(name => name[Folder.Length..]).Order(StringComparer.Ordinal))}."
            );
        }

        using var reader = new StreamReader(page);
        return Link().Replace(reader.ReadToEnd(), "${text}");
    }

    [GeneratedRegex("^MT[0-9]{4}$", RegexOptions.IgnoreCase)]
    private static partial Regex Id();

    [GeneratedRegex(@"\[(?<text>(`[^`\n]*`|[^\[\]`\n])+)\]\(([^\s()]*\.md(#[\w-]+)?|#[\w-]+)\)")]
    private static partial Regex Link();
}

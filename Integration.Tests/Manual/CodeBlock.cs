using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace MemTrace.Manual.Tests;

/// <summary>A fenced block of code in the manual.</summary>
/// <param name="Page">The page's path from the repository root.</param>
/// <param name="Line">The one-based line of the opening fence.</param>
/// <param name="Heading">The nearest heading above the block.</param>
/// <param name="Language">The word after the opening fence.</param>
/// <param name="Text">The code.</param>
internal sealed partial record CodeBlock(string Page, int Line, string Heading, string Language, string Text)
{
    public static ImmutableArray<string> Pages { get; } =
    [
        .. Directory
            .GetFiles(Repository.Folder, "*.md")
            .Concat(Directory.GetFiles(Path.Combine(Repository.Folder, "docs"), "*.md", SearchOption.AllDirectories))
            .Select(path => Path.GetRelativePath(Repository.Folder, path).Replace('\\', '/'))
            .Order(StringComparer.Ordinal),
    ];

    public static ImmutableArray<CodeBlock> All { get; } = [.. Pages.SelectMany(Read)];

    public string Name => $"{Page}:{Line}";

    public static CodeBlock Named(string name) => All.Single(block => block.Name == name);

    /// <summary>The code of the blocks under a heading, in order.</summary>
    public static string[] Under(string page, string heading) =>
        [.. All.Where(block => block.Page == page && block.Heading == heading).Select(block => block.Text)];

    private static IEnumerable<CodeBlock> Read(string page)
    {
        string text = File.ReadAllText(Path.Combine(Repository.Folder, page));
        string heading = "";
        string example = "";
        foreach (Match match in BlockOrHeading().Matches(text))
        {
            if (match.Groups["heading"].Success)
            {
                heading = match.Groups["heading"].Value;
                continue;
            }

            int line = text.AsSpan(0, match.Index).Count('\n') + 1;
            var block = new CodeBlock(page, line, heading, match.Groups["language"].Value, match.Groups["code"].Value);
            if (heading == "Example")
                example = FindingComment().Replace(block.Text, "");

            // A rule's page shows a small correction as a change to its example.
            yield return block is { Heading: "Corrected", Language: "diff" }
                ? block with
                {
                    Language = "csharp",
                    Text = Diff.Apply(block.Text, example),
                }
                : block;
        }
    }

    [GeneratedRegex(
        @"^ *```(?<language>\w*)\n(?<code>.*?)^ *```|^#+ (?<heading>[^\n]*)",
        RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex BlockOrHeading();

    [GeneratedRegex(@" // MT\d+.*")]
    private static partial Regex FindingComment();
}

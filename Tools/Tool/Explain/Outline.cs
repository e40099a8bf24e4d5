namespace MemTrace.Tool.Explain;

/// <summary>Lays out lines under headings. A heading without lines is left out.</summary>
internal static class Outline
{
    public static void WriteSection(this TextWriter output, string title, IEnumerable<string> lines)
    {
        if (Under(title + ":", lines) is [_, ..] section)
            output.WriteLine(string.Join('\n', section) + "\n");
    }

    public static List<string> Under(string heading, IEnumerable<string> lines) =>
        lines.ToList() is [_, ..] body ? [heading, .. body.Select(line => "  " + line)] : [];
}

namespace MemTrace.Tool.Reports;

/// <summary>The escape sequences of a terminal.</summary>
internal static class TextStyle
{
    public const string Bold = "1",
        Faint = "2",
        Red = "1;31",
        Green = "1;32",
        Yellow = "1;33",
        Cyan = "1;36";

    public static string Apply(string style, string text) => $"\e[{style}m{text}\e[0m";
}

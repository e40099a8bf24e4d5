using System.Reflection;

namespace MemTrace.Tool;

/// <summary>Writes the commands that the tool suggests, so that a shell can run them.</summary>
internal static class ToolCommand
{
    /// <summary>The command of an installed tool.</summary>
    public const string Name = "memtrace";

    /// <summary>
    /// What starts this tool again. After <c>dotnet dnx</c> there is no command, and the tool does not know its source.
    /// Without that source, <c>dnx</c> could take a package of the same name from a public one.
    /// </summary>
    public static string Start { get; } =
        typeof(ToolCommand).Assembly is var tool
        && Assembly.GetEntryAssembly() == tool
        && Path.GetFileNameWithoutExtension(Environment.ProcessPath) != Name
            ? $"dotnet {Quoted(tool.Location)}"
            : Name;

    /// <summary>The words as a shell takes them, each after a space.</summary>
    public static string Arguments(IEnumerable<string> words) =>
        string.Concat(words.Select(word => $" {Quoted(word)}"));

    /// <summary>Double quotes work in every shell. Only single quotes keep a variable or a command from being expanded.</summary>
    private static string Quoted(string word) =>
        word.All(letter => char.IsLetterOrDigit(letter) || @"-_./\:=".Contains(letter)) ? word
        : word.Any("$`\"!".Contains) ? $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'"
        : $"\"{word}\"";
}

using System.CommandLine;
using MemTrace.Tool.Projects;

namespace MemTrace.Tool.Commands;

/// <summary><c>--source-root</c></summary>
internal sealed class SourceRootOption : Option<string>
{
    public SourceRootOption()
        : base("--source-root")
    {
        Description = "The folder that paths in reports are relative to. The default is that of the solution.";
        HelpName = "FOLDER";
    }

    /// <summary>The full path. Null if the option is not given.</summary>
    /// <exception cref="BadInputException">There is no such folder.</exception>
    public string? Read(ParseResult parsed) =>
        parsed.GetValue(this) switch
        {
            null => null,
            var folder when Directory.Exists(folder) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)),
            var other => throw new BadInputException($"--source-root needs a folder, and '{other}' is not one."),
        };
}
